package io.kq.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.DeleteGroupRequest;
import io.kq.v1.DeleteGroupResponse;
import io.kq.v1.GroupServiceGrpc.GroupServiceImplBase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group that is deleted while its coordinator changes. */
class GroupDeletionIT {

    private final Queue<RejectedException> refusals = new ArrayDeque<>();
    private Server node;
    private KqAdmin admin;

    @BeforeEach
    void start() throws IOException {
        node =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .directExecutor()
                        .addService(
                                new GroupServiceImplBase() {
                                    @Override
                                    public void deleteGroup(
                                            DeleteGroupRequest request,
                                            StreamObserver<DeleteGroupResponse> observer) {
                                        observer.onError(
                                                RejectionCodec.toStatus(refusals.remove()));
                                    }
                                })
                        .build()
                        .start();
        admin =
                KqAdmin.open(
                        new ClientConfig(
                                List.of("127.0.0.1:" + node.getPort()),
                                "test",
                                Duration.ofSeconds(10)));
    }

    @AfterEach
    void stop() {
        admin.close();
        node.shutdownNow();
    }

    @Test
    void groupThatAnUnansweredTryDeletedIsDeleted() {
        refusals.add(new RejectedException(ErrorCode.NOT_COORDINATOR, "not any more").indefinite());
        refusals.add(new RejectedException(ErrorCode.GROUP_NOT_FOUND, "no such group"));
        assertThat(admin.deleteGroup("g")).succeedsWithin(Duration.ofSeconds(10));
        assertThat(refusals).isEmpty();
    }

    @Test
    void groupThatNobodyDeletedIsNotFound() {
        refusals.add(new RejectedException(ErrorCode.NOT_COORDINATOR, "ask another one"));
        refusals.add(new RejectedException(ErrorCode.GROUP_NOT_FOUND, "no such group"));
        assertThatThrownBy(() -> admin.deleteGroup("g").join())
                .hasMessageContaining("no such group");
    }
}
