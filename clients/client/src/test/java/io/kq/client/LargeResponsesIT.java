package io.kq.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Rules;
import io.kq.v1.ClusterServiceGrpc.ClusterServiceImplBase;
import io.kq.v1.ExportMetadataRequest;
import io.kq.v1.ExportMetadataResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Responses that describe a whole large cluster. */
class LargeResponsesIT {

    private static final ClusterBackup BACKUP =
            new ClusterBackup("cluster", 1, Rules.NONE, List.of(), List.of());

    private static ClusterBackup export(Consumer<StreamObserver<ExportMetadataResponse>> respond)
            throws IOException {
        Server node =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .directExecutor()
                        .addService(
                                new ClusterServiceImplBase() {
                                    @Override
                                    public void exportMetadata(
                                            ExportMetadataRequest request,
                                            StreamObserver<ExportMetadataResponse> observer) {
                                        respond.accept(observer);
                                    }
                                })
                        .build()
                        .start();
        List<String> address = List.of("127.0.0.1:" + node.getPort());
        try (KqAdmin admin =
                KqAdmin.open(new ClientConfig(address, "test", Duration.ofSeconds(60)))) {
            return admin.exportMetadata().join();
        } finally {
            node.shutdownNow();
        }
    }

    @Test
    void aBackupMayBeLargerThanOtherResponses() throws IOException {
        // An unknown field makes the message large without the cost of parsing millions of lines.
        ByteString padding = UnsafeByteOperations.unsafeWrap(new byte[65 << 20]);
        UnknownFieldSet.Field field =
                UnknownFieldSet.Field.newBuilder().addLengthDelimited(padding).build();
        ExportMetadataResponse response =
                ExportMetadataResponse.newBuilder()
                        .setBackup(BackupText.of(BACKUP))
                        .setUnknownFields(UnknownFieldSet.newBuilder().addField(999, field).build())
                        .build();

        assertThat(
                        export(observer -> {
                            observer.onNext(response);
                            observer.onCompleted();
                        }))
                .isEqualTo(BACKUP);
    }

    @Test
    void aBackupOverTheLimitIsRefusedWithTheLimitAndTheAlternative() {
        // What gRPC reports to a client that receives too much.
        Status tooLarge =
                Status.RESOURCE_EXHAUSTED.withDescription(
                        "gRPC message exceeds maximum size 268435456: 300000000");

        assertThatThrownBy(() -> export(observer -> observer.onError(tooLarge.asException())))
                .cause()
                .hasMessageContaining("256 MiB")
                .hasMessageContaining("kq server backup")
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        error -> assertThat(error.code()).isEqualTo(ErrorCode.LIMIT_EXCEEDED));
    }
}
