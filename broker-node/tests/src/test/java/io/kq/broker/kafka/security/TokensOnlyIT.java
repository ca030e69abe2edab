package io.kq.broker.kafka.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.kq.broker.access.TokenIssuer;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.SaslAuthenticateRequestData;
import io.kq.kafka.shaded.common.message.SaslAuthenticateResponseData;
import io.kq.kafka.shaded.common.message.SaslHandshakeResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetMetadataRequest;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose settings predate the Kafka protocol: tokens, no passwords and no ACLs. */
class TokensOnlyIT {

    @Test
    void onlyATokenAdmitsAKafkaClient(@TempDir Path directory) throws Exception {
        TokenIssuer issuer = TokenIssuer.make();
        String token = issuer.tokenWithGroups("alice", System.currentTimeMillis() + 3_600_000);
        try (KafkaCluster cluster =
                KafkaCluster.start(
                        directory,
                        1,
                        "auth.jwks.file=" + issuer.publish(directory.resolve("jwks.json")),
                        "auth.jwt.issuer=" + TokenIssuer.ISSUER,
                        "auth.jwt.audience=" + TokenIssuer.AUDIENCE)) {
            try (Admin admin = cluster.admin(SecuredCluster.login("PLAIN", "any", token))) {
                var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
                var user = new UserScramCredentialUpsertion("bob", credential, "secret");
                admin.alterUserScramCredentials(List.of(user)).all().get();
            }

            try (RawKafkaClient anonymous = cluster.connect()) {
                anonymous.send(new MetadataRequestData(), 1);
                assertThat(anonymous.isClosedByNode()).isTrue();
            }
            assertAStoredUserCannotLogIn(cluster);
            assertGrpcAccepts(cluster, token);
        }
    }

    private static void assertAStoredUserCannotLogIn(KafkaCluster cluster) {
        try (RawKafkaClient client = cluster.connect()) {
            SaslHandshakeResponseData scram = SecuredCluster.handshake(client, "SCRAM-SHA-256", 1);
            assertThat(scram.errorCode()).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM.code());
            assertThat(scram.mechanisms()).containsExactly("OAUTHBEARER", "PLAIN");
            assertThat(client.isClosedByNode()).isTrue();
        }
        try (RawKafkaClient client = cluster.connect()) {
            assertThat(SecuredCluster.handshake(client, "PLAIN", 1).errorCode()).isZero();
            var plain =
                    new SaslAuthenticateRequestData().setAuthBytes("\0bob\0secret".getBytes(UTF_8));
            assertThat(client.call(plain, 2, SaslAuthenticateResponseData.class).errorCode())
                    .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
            assertThat(client.isClosedByNode()).isTrue();
        }
    }

    private static void assertGrpcAccepts(KafkaCluster cluster, String token) {
        Metadata headers = new Metadata();
        headers.put(CallHeaders.AUTHORIZATION, CallHeaders.BEARER + token);
        var stub =
                ClusterServiceGrpc.newBlockingStub(cluster.channel(0))
                        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
        assertThat(stub.getMetadata(GetMetadataRequest.getDefaultInstance()).hasCluster()).isTrue();
    }
}
