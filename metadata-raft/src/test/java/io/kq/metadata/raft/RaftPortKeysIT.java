package io.kq.metadata.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.runtime.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every key that a node accepts works at both ends of the Raft port. Ratis brings a TLS stack of
 * its own, whose default provider lacks EdDSA.
 */
class RaftPortKeysIT {

    private static final Path PEM = Path.of("../protocol/src/test/resources/pem");
    private static final UUID DISK = new UUID(1, 1);

    @ParameterizedTest
    @CsvSource({
        "rsa.pem, rsa-pkcs1.key",
        "rsa.pem, rsa-pkcs8.key",
        "ec.pem, ec-sec1.key",
        "ec-pkcs7.pem, ec-pkcs8.key",
        "ec-bag-attributes.pem, ec-bag-attributes.pem",
        "secp384r1.pem, secp384r1.pem",
        "secp521r1.pem, secp521r1.pem",
        "ed25519-node-0.pem, ed25519-node-0.pem",
        "ed448.pem, ed448.pem"
    })
    void heartbeatIsAccepted(String certificate, String key, @TempDir Path directory)
            throws Exception {
        TlsFiles.Own own = new TlsFiles.Own(PEM.resolve(certificate), PEM.resolve(key));
        TlsCredentials credentials =
                TlsCredentials.ofNode(new TlsFiles(PEM.resolve("ca.pem"), Optional.of(own)), 0);
        int port = FreePorts.next();
        RatisQuorum voter =
                RatisQuorum.start(
                        "cluster",
                        0,
                        DISK,
                        RaftConfig.of(List.of(), directory, "127.0.0.1", port)
                                .withTls(Optional.of(credentials)),
                        new RatisQuorumIT.NoEvents(),
                        shard -> {
                            throw new IllegalStateException("no shard");
                        },
                        (where, cause) -> {
                            throw new IllegalStateException(where, cause);
                        });
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .sslContext(
                                GrpcUtil.buildSslContextForClient(
                                        new RaftPortTls(credentials).forRatis()))
                        .build();
        try {
            AppendEntriesReplyProto reply = heartbeat(channel).get(30, TimeUnit.SECONDS);
            assertThat(reply.getServerReply().getSuccess()).isTrue();
        } finally {
            channel.shutdownNow();
            voter.abandon();
        }
    }

    /** The certificates are all node 0's, so the leader is node 0 on another disk. */
    private static CompletableFuture<AppendEntriesReplyProto> heartbeat(ManagedChannel channel) {
        RaftRpcRequestProto header =
                RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RaftNames.peerId(0, new UUID(2, 2)).toByteString())
                        .setReplyId(RaftNames.peerId(0, DISK).toByteString())
                        .setRaftGroupId(
                                RaftGroupIdProto.newBuilder()
                                        .setId(RaftNames.groupId("cluster").toByteString()))
                        .build();
        CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
        StreamObserver<AppendEntriesReplyProto> replies =
                new StreamObserver<>() {
                    @Override
                    public void onNext(AppendEntriesReplyProto value) {
                        reply.complete(value);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        reply.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {}
                };
        RaftServerProtocolServiceGrpc.newStub(channel)
                .appendEntries(replies)
                .onNext(
                        AppendEntriesRequestProto.newBuilder()
                                .setServerRequest(header)
                                .setLeaderTerm(1)
                                .setInitializing(true)
                                .build());
        return reply;
    }
}
