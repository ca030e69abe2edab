package io.kq.broker.listener;

import static io.kq.broker.listener.ListenerClients.basic;
import static io.kq.broker.listener.ListenerClients.kafka;
import static io.kq.broker.listener.TestStores.PASSWORD;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.kq.broker.InJvmNode;
import io.kq.broker.access.TokenIssuer;
import io.kq.broker.rest.RestClient;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.runtime.FreePorts;
import io.kq.v1.ClusterImage;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.Topic;
import io.kq.v1.WatchMetadataRequest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * One node without a node certificate, with a listener of each protocol. Each principal may see
 * only the topic of its name, so a list of topics tells who a client is.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ListenerSecurityIT {

    /** Its subject is {@code CN=kq test}, and it has the URI of node 0. */
    private static final String CERTIFICATE = "secp384r1.pem";

    private final int plaintext = FreePorts.next();
    private final int ssl = FreePorts.next();
    private final int saslPlaintext = FreePorts.next();
    private final int saslSsl = FreePorts.next();
    private final int registry = FreePorts.next();
    private final RestClient adminPort = new RestClient(FreePorts.next());
    private final TokenIssuer issuer = TokenIssuer.make();
    private final ListenerClients clients = new ListenerClients();

    private InJvmNode node;
    private Path clientStore;
    private Optional<TlsCredentials> withoutCertificate;
    private Optional<TlsCredentials> withCertificate;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        clientStore = TestStores.keyStore(directory.resolve("client.jks"), CERTIFICATE);
        withoutCertificate = Optional.of(TestStores.client(Optional.empty()));
        withCertificate = Optional.of(TestStores.client(Optional.of(CERTIFICATE)));
        node = InJvmNode.start(directory.resolve("data"), settings(directory));
        // The first users must be there when the node is ready: this client does not retry a login.
        try (Admin admin = Admin.create(kafka(saslSsl, "SASL_SSL", "SCRAM-SHA-512", "admin"))) {
            for (String name : List.of("ANONYMOUS", "alice", "TEST")) {
                admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
                admin.createAcls(List.of(describeOwnTopic(name))).all().get();
            }
        }
    }

    private List<String> settings(Path directory) throws Exception {
        Path users = directory.resolve("users");
        Files.writeString(users, "admin=admin-secret\nalice=alice-secret\n");
        return List.of(
                "coordination.shards=1",
                "listeners=127.0.0.1:" + plaintext,
                "default.listener.name=INTERNAL",
                "named.listeners=MTLS://127.0.0.1:%d,VPN://127.0.0.1:%d,EXTERNAL://127.0.0.1:%d"
                        .formatted(ssl, saslPlaintext, saslSsl),
                "schema.registry.listener=127.0.0.1:" + registry,
                "admin.listener=127.0.0.1:" + adminPort.port(),
                "listener.security.protocol.map=INTERNAL:PLAINTEXT,MTLS:SSL,VPN:SASL_PLAINTEXT,"
                        + "EXTERNAL:SASL_SSL,SCHEMA_REGISTRY:SASL_SSL",
                "ssl.keystore.location="
                        + TestStores.keyStore(directory.resolve("broker.p12"), "public.pem"),
                "ssl.keystore.password=" + PASSWORD,
                "ssl.truststore.location="
                        + TestStores.trustStore(directory.resolve("trust.jks"), "ca.pem"),
                "ssl.client.auth=required",
                "ssl.principal.mapping.rules=RULE:^CN=kq (.*)$/$1/U",
                "sasl.enabled.mechanisms=SCRAM-SHA-512",
                "listener.name.external.ssl.client.auth=requested",
                "listener.name.external.ssl.key.password=" + PASSWORD,
                "listener.name.schema_registry.ssl.enabled.protocols=TLSv1.2,TLSv1.3",
                "listener.name.vpn.sasl.enabled.mechanisms=PLAIN,OAUTHBEARER",
                "listener.name.vpn.connections.max.reauth.ms=2000",
                "auth.jwks.file=" + issuer.publish(directory.resolve("jwks.json")),
                "auth.jwt.issuer=" + TokenIssuer.ISSUER,
                "auth.jwt.audience=" + TokenIssuer.AUDIENCE,
                "auth.bootstrap.users.file=" + users,
                "authorization.enabled=true",
                "super.users=User:admin");
    }

    private static AclBinding describeOwnTopic(String name) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name, PatternType.LITERAL),
                new AccessControlEntry(
                        "User:" + name, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }

    @AfterAll
    void stop() {
        clients.close();
        node.close();
        assertThat(node.faults()).isEmpty();
    }

    private static void assertKafkaClient(Map<String, Object> settings, int port, String user)
            throws Exception {
        try (Admin admin = Admin.create(settings)) {
            assertThat(admin.listTopics().names().get()).containsExactly(user);
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(Node::port)
                    .containsExactly(port);
        }
    }

    private static void assertKafkaFails(Map<String, Object> settings, Class<?> cause) {
        try (Admin admin = Admin.create(settings)) {
            assertThatThrownBy(admin.listTopics().names()::get).cause().isInstanceOf(cause);
        }
    }

    private static ClusterImage metadata(Channel channel) {
        return ClusterServiceGrpc.newBlockingStub(channel)
                .getMetadata(GetMetadataRequest.getDefaultInstance())
                .getCluster();
    }

    private void assertGrpcClient(
            int port, Optional<TlsCredentials> tls, String authorization, String user)
            throws Exception {
        ClusterImage cluster = metadata(clients.grpc(port, tls, authorization));
        assertThat(cluster.getTopicsList()).extracting(Topic::getName).containsExactly(user);
        assertThat(cluster.getBrokers(0).getEndpoints(0).getPort()).isEqualTo(port);
    }

    private void assertGrpcFails(
            int port, Optional<TlsCredentials> tls, String authorization, String status) {
        assertThatThrownBy(() -> metadata(clients.grpc(port, tls, authorization)))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageStartingWith(status);
    }

    private String bearer(String user) {
        return CallHeaders.BEARER + issuer.token(user, System.currentTimeMillis() + 3_600_000);
    }

    @Test
    void plaintextClientsAreAnonymousWhateverTheySend() throws Exception {
        assertKafkaClient(kafka(plaintext, "PLAINTEXT"), plaintext, "ANONYMOUS");
        assertKafkaFails(
                kafka(plaintext, "SASL_PLAINTEXT", "PLAIN", "admin"),
                UnsupportedSaslMechanismException.class);
        assertGrpcClient(plaintext, Optional.empty(), "", "ANONYMOUS");
        assertGrpcClient(plaintext, Optional.empty(), basic("admin"), "ANONYMOUS");
        assertGrpcClient(plaintext, Optional.empty(), bearer("admin"), "ANONYMOUS");
    }

    @Test
    void sslClientsAreNamedByTheMappingRules() throws Exception {
        Map<String, Object> settings = kafka(ssl, "SSL");
        assertKafkaFails(settings, SslAuthenticationException.class);
        settings.put("ssl.keystore.location", clientStore.toString());
        settings.put("ssl.keystore.password", PASSWORD);
        assertKafkaClient(settings, ssl, "TEST");
        assertGrpcClient(ssl, withCertificate, basic("admin"), "TEST");
        assertGrpcFails(ssl, withoutCertificate, basic("admin"), "UNAVAILABLE");
    }

    @Test
    void saslSslClientsMustLogInWithTheListenersMechanism() throws Exception {
        assertKafkaClient(kafka(saslSsl, "SASL_SSL", "SCRAM-SHA-512", "alice"), saslSsl, "alice");
        assertKafkaFails(
                kafka(saslSsl, "SASL_SSL", "PLAIN", "alice"),
                UnsupportedSaslMechanismException.class);
        assertGrpcClient(saslSsl, withoutCertificate, basic("alice"), "alice");
        assertGrpcClient(saslSsl, withCertificate, basic("alice"), "alice");
        assertGrpcFails(saslSsl, withCertificate, "", "UNAUTHENTICATED");
        assertGrpcFails(saslSsl, withoutCertificate, bearer("alice"), "UNAUTHENTICATED");
        assertGrpcFails(saslSsl, Optional.empty(), basic("alice"), "UNAVAILABLE");
    }

    @Test
    void saslPlaintextClientsMustLogInToo() throws Exception {
        assertKafkaFails(
                kafka(saslPlaintext, "SASL_PLAINTEXT", "SCRAM-SHA-512", "alice"),
                UnsupportedSaslMechanismException.class);
        assertGrpcClient(saslPlaintext, Optional.empty(), bearer("alice"), "alice");
        assertGrpcFails(saslPlaintext, Optional.empty(), "", "UNAUTHENTICATED");
    }

    @Test
    void afterTheLoginLifetimeAStreamEndsAndAKafkaClientReauthenticates() throws Exception {
        try (Admin admin = Admin.create(kafka(saslPlaintext, "SASL_PLAINTEXT", "PLAIN", "alice"))) {
            assertThat(admin.listTopics().names().get()).containsExactly("alice");
            var updates =
                    ClusterServiceGrpc.newBlockingStub(
                                    clients.grpc(saslPlaintext, Optional.empty(), basic("alice")))
                            .withDeadlineAfter(1, TimeUnit.MINUTES)
                            .watchMetadata(WatchMetadataRequest.getDefaultInstance());
            assertThatThrownBy(() -> updates.forEachRemaining(update -> {}))
                    .hasMessageContaining("connections.max.reauth.ms");

            assertThat(admin.listTopics().names().get()).containsExactly("alice");
            eventually("a re-authentication is counted", () -> reauthentications(admin) > 0);
        }
    }

    private static double reauthentications(Admin admin) {
        return admin.metrics().values().stream()
                .filter(one -> one.metricName().name().equals("successful-reauthentication-total"))
                .mapToDouble(one -> (Double) one.metricValue())
                .sum();
    }

    @Test
    void theRegistryListenerHasItsOwnTlsVersionsAndLogin() throws Exception {
        HttpClient http =
                HttpClient.newBuilder()
                        .sslContext(withoutCertificate.orElseThrow().toHttp())
                        .sslParameters(new SSLParameters(null, new String[] {"TLSv1.2"}))
                        .build();
        for (var expected : Map.of(basic("alice"), 200, bearer("alice"), 401).entrySet()) {
            HttpRequest request =
                    HttpRequest.newBuilder(
                                    URI.create("https://localhost:" + registry + "/subjects"))
                            .header("Authorization", expected.getKey())
                            .build();
            assertThat(http.send(request, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(expected.getValue());
        }
    }

    @Test
    void theAdminPortRequiresALoginAlthoughTheDefaultListenerIsOpen() {
        for (String path : Set.of("/api/v1/topics", "/subjects")) {
            assertThat(adminPort.get(path).status()).isEqualTo(401);
            assertThat(adminPort.with("Authorization", basic("alice")).get(path).status())
                    .isEqualTo(200);
        }
    }

    @Test
    void describeConfigsListsAListenersSettingsWithoutSecrets() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "0");
        try (Admin admin = Admin.create(kafka(saslSsl, "SASL_SSL", "SCRAM-SHA-512", "admin"))) {
            Config config =
                    admin.describeConfigs(List.of(broker)).all().get().values().iterator().next();
            assertThat(config.get("listener.name.external.ssl.client.auth").value())
                    .isEqualTo("requested");
            for (String name :
                    List.of("ssl.keystore.password", "listener.name.external.ssl.key.password")) {
                assertThat(config.get(name).isSensitive()).isTrue();
                assertThat(config.get(name).value()).isNull();
            }
        }
    }
}
