package io.kq.broker.kafka.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.access.TokenIssuer;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.message.SaslAuthenticateRequestData;
import io.kq.kafka.shaded.common.message.SaslAuthenticateResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.TopicServiceGrpc;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each SASL mechanism with Kafka's own client, and the corners of the protocol with a raw one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("smoke")
class KafkaSaslIT {

    private static final String PASSWORD = "correct horse";

    private SecuredCluster cluster;
    private Admin root;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = new SecuredCluster(directory, 1);
        root = cluster.rootAdmin();
        cluster.createTopic("visible");
        cluster.createTopic("hidden");
        cluster.add(
                List.of(TestPolicy.acl("alice", AclOperation.DESCRIBE, Resource.topic("visible"))));
        setPassword("alice", ScramMechanism.SCRAM_SHA_256, PASSWORD);
        setPassword("alice", ScramMechanism.SCRAM_SHA_512, PASSWORD);
    }

    @AfterAll
    void stop() {
        root.close();
        cluster.close();
    }

    private void setPassword(String user, ScramMechanism mechanism, String password)
            throws Exception {
        root.alterUserScramCredentials(
                        List.of(
                                new UserScramCredentialUpsertion(
                                        user, new ScramCredentialInfo(mechanism, 4096), password)))
                .all()
                .get();
    }

    private Set<String> topics(Map<String, ?> login) throws Exception {
        try (Admin admin = cluster.nodes().admin(login)) {
            return admin.listTopics().names().get();
        }
    }

    private static List<String> topics(RawKafkaClient client) {
        return client
                .call(new MetadataRequestData().setTopics(null), 12, MetadataResponseData.class)
                .topics()
                .stream()
                .map(topic -> topic.name())
                .toList();
    }

    private List<String> grpcTopics(String user, String password) {
        String pair = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
        return TopicServiceGrpc.newBlockingStub(cluster.grpc(0, CallHeaders.BASIC + pair))
                .listTopics(ListTopicsRequest.getDefaultInstance())
                .getTopicsList()
                .stream()
                .map(topic -> topic.getName())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN"})
    void aPasswordNamesItsUserAndAWrongOneIsRejectedAndAudited(String mechanism) throws Exception {
        assertThat(topics(SecuredCluster.login(mechanism, "alice", PASSWORD)))
                .containsExactly("visible");
        for (String user : List.of("alice", "nobody")) {
            assertThatThrownBy(() -> topics(SecuredCluster.login(mechanism, user, "a wrong guess")))
                    .cause()
                    .isInstanceOf(SaslAuthenticationException.class)
                    .hasMessage("The user name or the password is wrong.");
        }
        assertThat(cluster.audited("unauthenticated", "kafka/SaslAuthenticate")).isNotEmpty();
        assertThat(cluster.audited("a wrong guess")).isEmpty();
    }

    @Test
    void theSamePasswordGetsTheSameOverGrpc() {
        assertThat(grpcTopics("alice", PASSWORD)).containsExactly("visible");
        assertThatThrownBy(() -> grpcTopics("alice", "a wrong guess"))
                .hasMessageContaining("UNAUTHENTICATED");
    }

    @Test
    void aTokenNamesItsSubjectWithOauthBearerAndPlain() throws Exception {
        String token = cluster.token("alice");
        assertThat(topics(SecuredCluster.login("PLAIN", SecuredCluster.ROOT, token)))
                .containsExactly("visible");
        assertThat(topics(oauthBearer(token))).containsExactly("visible");
        String foreign = TokenIssuer.make().token("alice", System.currentTimeMillis() + 60_000);
        assertThatThrownBy(() -> topics(oauthBearer(foreign)))
                .cause()
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("The token is invalid");
    }

    private static Map<String, ?> oauthBearer(String token) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.login.callback.handler.class",
                FixedToken.class,
                "sasl.jaas.config",
                OAuthBearerLoginModule.class.getName() + " required token=\"" + token + "\";");
    }

    /** Logs in with the token in the JAAS options. */
    public static final class FixedToken implements AuthenticateCallbackHandler {

        private String token = "";

        @Override
        public void configure(
                Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
            token = String.valueOf(entries.get(0).getOptions().get("token"));
        }

        @Override
        public void handle(Callback[] callbacks) {
            if (callbacks[0] instanceof OAuthBearerTokenCallback callback) {
                callback.token(
                        new BasicOAuthBearerToken(
                                token,
                                Set.of(),
                                System.currentTimeMillis() + 3_600_000,
                                "unused",
                                null));
            }
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void everyVersionOfSaslAuthenticateLogsIn(int version) {
        try (RawKafkaClient client = cluster.nodes().connect()) {
            assertThat(SecuredCluster.handshake(client, "OAUTHBEARER", 1).mechanisms())
                    .containsExactly("SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "PLAIN");
            SaslAuthenticateResponseData response =
                    client.call(
                            new SaslAuthenticateRequestData()
                                    .setAuthBytes(SecuredCluster.bearer(cluster.token("alice"))),
                            version,
                            SaslAuthenticateResponseData.class);
            assertThat(response.sessionLifetimeMs() > 0).isEqualTo(version >= 1);
            assertThat(topics(client)).containsExactly("visible");
        }
    }

    @Test
    void bareTokensFollowAVersionZeroHandshake() {
        try (RawKafkaClient good = cluster.nodes().connect();
                RawKafkaClient bad = cluster.nodes().connect()) {
            sendBare(good, "\0alice\0" + PASSWORD);
            assertThat(good.receiveFrame()).isEmpty();
            assertThat(topics(good)).containsExactly("visible");

            sendBare(bad, "\0alice\0wrong");
            assertThat(bad.isClosedByNode()).isTrue();
        }
    }

    private static void sendBare(RawKafkaClient client, String message) {
        assertThat(SecuredCluster.handshake(client, "PLAIN", 0).errorCode()).isZero();
        byte[] bytes = message.getBytes(UTF_8);
        client.sendBytes(
                ByteBuffer.allocate(Integer.BYTES + bytes.length)
                        .putInt(bytes.length)
                        .put(bytes)
                        .array());
    }

    @Test
    void aRequestOutOfOrderClosesTheConnection() {
        try (RawKafkaClient unknown = cluster.nodes().connect();
                RawKafkaClient early = cluster.nodes().connect();
                RawKafkaClient unfinished = cluster.nodes().connect()) {
            assertThat(SecuredCluster.handshake(unknown, "GSSAPI", 1).errorCode())
                    .isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM.code());
            assertThat(unknown.isClosedByNode()).isTrue();

            assertThat(
                            early.call(
                                            new SaslAuthenticateRequestData(),
                                            2,
                                            SaslAuthenticateResponseData.class)
                                    .errorCode())
                    .isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
            assertThat(early.isClosedByNode()).isTrue();

            SecuredCluster.handshake(unfinished, "PLAIN", 1);
            unfinished.send(new MetadataRequestData(), 12);
            assertThat(unfinished.isClosedByNode()).isTrue();
        }
    }

    @Test
    void aRequestBehindAFailedLoginIsNotServed() {
        try (RawKafkaClient client = cluster.nodes().connect()) {
            SecuredCluster.handshake(client, "OAUTHBEARER", 1);
            int login =
                    client.send(
                            new SaslAuthenticateRequestData()
                                    .setAuthBytes(SecuredCluster.bearer("x")),
                            2);
            client.send(new MetadataRequestData(), 12);
            assertThat(client.receive(login, 2, SaslAuthenticateResponseData.class).errorCode())
                    .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
            assertThat(client.isClosedByNode()).isTrue();
        }
    }

    @Test
    @Tag("heavy")
    void anIdleConnectionEndsWithItsTokenAndARenewedOneDoesNot() {
        try (RawKafkaClient renewed = cluster.nodes().connect();
                RawKafkaClient idle = cluster.nodes().connect()) {
            String expiring = cluster.token("alice", Duration.ofSeconds(-25));
            assertThat(SecuredCluster.logIn(renewed, expiring).errorCode()).isZero();
            assertThat(SecuredCluster.logIn(idle, expiring).errorCode()).isZero();
            assertThat(SecuredCluster.logIn(renewed, cluster.token("alice")).errorCode()).isZero();

            assertThat(idle.isClosedByNode()).isTrue();
            assertThat(topics(renewed)).containsExactly("visible");
        }
    }

    @Test
    void aChangedPasswordEndsTheConnectionsOfTheOldOne() throws Exception {
        setPassword("bob", ScramMechanism.SCRAM_SHA_256, "old");
        try (RawKafkaClient client = cluster.nodes().connect()) {
            sendBare(client, "\0bob\0old");
            assertThat(client.receiveFrame()).isEmpty();
            assertThat(grpcTopics("bob", "old")).isEmpty();

            setPassword("bob", ScramMechanism.SCRAM_SHA_256, "new");
            assertThat(client.isClosedByNode()).isTrue();
            assertThatThrownBy(() -> grpcTopics("bob", "old"))
                    .hasMessageContaining("UNAUTHENTICATED");
            assertThat(grpcTopics("bob", "new")).isEmpty();
        }
    }
}
