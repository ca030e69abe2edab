package io.kq.client;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.Subscription;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The parts of a client's configuration that a coordinator sees when a member joins. */
class GroupJoinIT {

    private static final String SPAN = "00-" + "1a".repeat(16) + "-" + "2b".repeat(8) + "-01";

    private record Join(@Nullable String traceParent, String assignor) {}

    private final CompletableFuture<Join> join = new CompletableFuture<>();

    @Test
    void joinCarriesTheTraceParentAndTheAssignor() throws IOException {
        Server coordinator = startCoordinator();
        ClientConfig client =
                ClientConfig.of("127.0.0.1:" + coordinator.getPort()).withTraceParent(SPAN);
        GroupConfig group = GroupConfig.of("billing").withAssignor("range");
        try (KqGroupConsumer member =
                KqGroupConsumer.open(client, ConsumerConfig.defaults(), group)) {
            member.subscribe(Subscription.topics("orders"));

            eventually(
                    "joined", () -> member.poll(Duration.ofMillis(10)).isEmpty() && join.isDone());

            assertThat(join).isCompletedWithValue(new Join(SPAN, "range"));
        } finally {
            coordinator.shutdownNow();
        }
    }

    @Test
    void malformedTraceParentIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClientConfig.of("127.0.0.1:1").withTraceParent("00-1a-2b-01"))
                .withMessageContaining("traceParent '00-1a-2b-01'");
    }

    private Server startCoordinator() throws IOException {
        ServerCallHandler<SessionRequest, SessionResponse> session = this::recordJoin;
        return NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .directExecutor()
                .addService(
                        ServerServiceDefinition.builder(GroupServiceGrpc.SERVICE_NAME)
                                .addMethod(GroupServiceGrpc.getSessionMethod(), session)
                                .build())
                .build()
                .start();
    }

    private ServerCall.Listener<SessionRequest> recordJoin(
            ServerCall<SessionRequest, SessionResponse> call, Metadata headers) {
        call.request(1);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(SessionRequest first) {
                join.complete(
                        new Join(
                                headers.get(CallHeaders.TRACE_PARENT),
                                first.getJoin().getAssignor()));
            }
        };
    }
}
