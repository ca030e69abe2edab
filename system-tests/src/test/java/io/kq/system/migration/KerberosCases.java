package io.kq.system.migration;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.migration.Credentials.succeed;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.FreePorts;
import io.kq.system.harness.Kdc;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.system.harness.Window;
import io.kq.system.migration.GssapiConnection.Exchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.Subject;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * What Kafka clients see of a broker with Kerberos. The same assertions run on a node and on Kafka,
 * with one settings file and one JAAS file. A user may use only the topic of its name, so the
 * topics that a client sees show the name that it got.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class KerberosCases {

    /** Of the tests that wait for something to grow old, which the others give time to. */
    static final int LAST = Order.DEFAULT + 1;

    /** Short, so that a test can wait until a token is too old. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(20);

    private static final Duration REAUTHENTICATION = Duration.ofSeconds(20);

    final int port = FreePorts.row(4);
    final int httpPort = port + 3;
    final String address = "localhost:" + port;
    final Deque<AutoCloseable> open = new ArrayDeque<>();

    Path directory;
    Path brokerKeytab;
    Path usersKeytab;
    Kdc kdc;
    Window broker;

    private Admin admin;
    private GssapiConnection oldConnection;
    private Exchange oldExchange;
    private Instant createdAt;

    /** Starts a broker from {@code server.properties}, and waits for it. */
    abstract Window startBroker(Shell withKafkaOpts) throws IOException;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
        directory = temporary;
        brokerKeytab = directory.resolve("broker.keytab");
        usersKeytab = directory.resolve("users.keytab");
        kdc = new Kdc(directory, CLOCK_SKEW);
        open.push(kdc);
        kdc.create(brokerKeytab, "other/localhost", "kafka/localhost", "HTTP/localhost");
        kdc.create(usersKeytab, "admin", "alice", "alice/laptop", "alice/cron");
        kdc.create(usersKeytab, "Bob@" + kdc.partner, "alice@" + kdc.partner);
        Subject alice = kdc.logIn(usersKeytab, "alice");
        oldExchange = Exchange.of(alice, "kafka", null);
        write(
                "server.properties",
                Files.readString(Path.of("src/test/resources/kafka/kerberos.properties"))
                        .replace("CLIENT_PORT", String.valueOf(port))
                        .replace("CONTROLLER_PORT", String.valueOf(port + 1)));
        write(
                "jaas.conf",
                "KafkaServer { %s };\nKafkaClient { %s };\n"
                        .formatted(
                                kdc.jaas(brokerKeytab, "kafka/localhost"),
                                kdc.jaas(usersKeytab, "alice")));
        write(
                "client.properties",
                "security.protocol=SASL_PLAINTEXT\nsasl.kerberos.service.name=kafka\n");
        broker = startBroker(withKafkaOpts());
        open.push(broker);

        admin = Admin.create(client("admin"));
        open.push(admin);
        for (String user : List.of("alice", "bob")) {
            admin.createTopics(List.of(new NewTopic(user, 1, (short) 1))).all().get();
            admin.createAcls(List.of(ownTopic(user))).all().get();
        }
        eventually("the ACLs apply", () -> topicsOf("alice/cron").equals(List.of("bob")));
        oldConnection = new GssapiConnection(port, 1);
        open.push(oldConnection);
        assertThat(
                        oldConnection
                                .logIn(Exchange.of(alice, "kafka", null))
                                .orElseThrow()
                                .sessionLifetimeMs())
                .isBetween(1L, REAUTHENTICATION.toMillis());
        createdAt = Instant.now();
    }

    @AfterAll
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private static AclBinding ownTopic(String user) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, user, PatternType.LITERAL),
                new AccessControlEntry(
                        "User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    Shell withKafkaOpts() {
        return kdc.shell()
                .with(
                        "KAFKA_OPTS",
                        "-Djava.security.auth.login.config="
                                + directory.resolve("jaas.conf")
                                + " -Djava.security.krb5.conf="
                                + kdc.configuration());
    }

    /** Does what the translation says, and starts a node. */
    Window startNode(Shell withKafkaOpts) throws IOException {
        Ran translation = withKafkaOpts.run("kq server check-config server.properties");
        assertThat(translation.out())
                .as("%s", translation)
                .contains("GSSAPI")
                .doesNotContain("unresolved.");
        succeed(kdc.shell().embeddingCommands(), "kq certs dev --dir nodes");
        write(
                "kq.properties",
                translation
                        .out()
                        .replace("/etc/kq/ca.pem", "nodes/ca.pem")
                        .replace("/etc/kq/node.", "nodes/node-0."));
        Window node =
                kdc.shell()
                        .with("KQ_CONF_NODE_LISTENER", "127.0.0.1:" + (port + 2))
                        .with("KQ_CONF_METADATA_PEERS", "0@127.0.0.1:" + (port + 2))
                        .with("KQ_CONF_ADMIN_LISTENER", "127.0.0.1:" + httpPort)
                        .open("exec kq server start --config kq.properties");
        open.push(node);
        eventually(
                "the node is ready",
                Duration.ofMinutes(2),
                () -> node.out().contains("ready") || !node.isAlive());
        assertThat(node.out()).as("%s", node.err()).contains("ready");
        return node;
    }

    Map<String, Object> client(String principal) {
        return Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.kerberos.service.name",
                "kafka",
                "sasl.jaas.config",
                kdc.jaas(usersKeytab, principal));
    }

    Exchange exchange(String principal) throws Exception {
        return Exchange.of(kdc.logIn(usersKeytab, principal), "kafka", null);
    }

    /** None if the login fails. */
    List<String> topicsOf(Exchange exchange) throws IOException {
        try (GssapiConnection connection = new GssapiConnection(port, 1)) {
            return connection.logIn(exchange).filter(last -> last.errorCode() == 0).isPresent()
                    ? connection.topics().orElseThrow()
                    : List.of();
        }
    }

    List<String> topicsOf(String principal) throws Exception {
        return topicsOf(exchange(principal));
    }

    /** Empty if the broker only closes the connection. */
    Optional<SaslAuthenticateResponseData> logIn(Exchange exchange) throws IOException {
        try (GssapiConnection connection = new GssapiConnection(port, 1)) {
            return connection.logIn(exchange);
        }
    }

    /** Asserts that the login fails, and that no request is served after it. */
    private void assertRefused(Exchange exchange) throws IOException {
        try (GssapiConnection connection = new GssapiConnection(port, 1)) {
            if (connection.logIn(exchange).filter(last -> last.errorCode() == 0).isPresent()) {
                assertThat(connection.topics()).isEmpty();
            }
        }
    }

    static void awaitAge(Instant since, Duration age) {
        Instant then = since.plus(age).plusSeconds(1);
        eventually("it is " + age + " old", age.plusMinutes(1), () -> Instant.now().isAfter(then));
    }

    /**
     * Waits until a token from before the broker's start is older than the permitted clock skew.
     */
    Exchange tooOldExchange() {
        awaitAge(createdAt, CLOCK_SKEW);
        return oldExchange;
    }

    @Test
    void theRulesOfTheSettingsFileNameTheUser() throws Exception {
        assertThat(topicsOf("Bob@" + kdc.partner)).containsExactly("bob");
        assertThat(topicsOf("alice/cron")).containsExactly("bob");
    }

    @Test
    void defaultDropsTheInstanceAndMapsNoOtherRealm() throws Exception {
        assertThat(topicsOf("alice/laptop")).containsExactly("alice");
        assertRefused(exchange("alice@" + kdc.partner));
    }

    @Test
    void aClientCannotChooseItsAuthorizationId() throws Exception {
        Subject alice = kdc.logIn(usersKeytab, "alice");
        for (String id : List.of("admin", kdc.qualified("admin"), kdc.qualified("alice"))) {
            assertThat(topicsOf(Exchange.of(alice, "kafka", id))).containsExactly("alice");
        }
    }

    @Test
    void aTicketForAnotherServiceInTheKeytabIsRefusedUnderAnyLabel() throws Exception {
        Subject alice = kdc.logIn(usersKeytab, "alice");
        for (String host : List.of("localhost", "elsewhere")) {
            for (String service : List.of("other", "kafka")) {
                Exchange other = Exchange.of(alice, "other", null);
                String ticket = new String(other.ticket(), ISO_8859_1);
                assertThat(ticket).contains("other", "localhost");
                byte[] labelled =
                        ticket.replace("other", service)
                                .replace("localhost", host)
                                .getBytes(ISO_8859_1);
                assertThat(logIn(new Exchange(other.client(), labelled)).orElseThrow().errorCode())
                        .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
            }
        }
    }

    @Test
    void afterHandshakeV0TheLastTokenGetsNoResponse() throws Exception {
        try (GssapiConnection connection = new GssapiConnection(port, 0)) {
            assertThat(connection.topicsAfterBareTokens(exchange("alice")))
                    .contains(List.of("alice"));
        }
    }

    @Test
    void aReplayClosesTheConnectionWithoutAnErrorCode() throws Exception {
        Exchange exchange = exchange("alice");
        assertThat(topicsOf(exchange)).containsExactly("alice");
        assertThat(logIn(exchange)).isEmpty();
    }

    @Test
    void aNewKeyWorksWithoutARestartAndOldTicketsStillDo() throws Exception {
        Subject withOldTicket = kdc.logIn(usersKeytab, "alice");
        assertThat(topicsOf(Exchange.of(withOldTicket, "kafka", null))).containsExactly("alice");
        kdc.addNewKey(brokerKeytab, "kafka/localhost");
        eventually("the new key works", () -> topicsOf("alice").equals(List.of("alice")));
        assertThat(topicsOf(Exchange.of(withOldTicket, "kafka", null))).containsExactly("alice");
    }

    @Test
    void kcatReadsWhatKafkasProducerWrote() throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(
                        client("Bob@" + kdc.partner),
                        new StringSerializer(),
                        new StringSerializer())) {
            producer.send(new ProducerRecord<>("bob", "from Java")).get();
        }
        String kcat =
                "kcat -b "
                        + address
                        + " -t bob -X security.protocol=SASL_PLAINTEXT -X broker.address.family=v4"
                        + " -X sasl.kerberos.keytab=users.keytab -X"
                        + " sasl.kerberos.principal=alice/cron";
        Shell shell = kdc.shell().with("KRB5CCNAME", "FILE:" + directory.resolve("kcat-tickets"));
        succeed(shell, "echo 'from kcat' | " + kcat + " -P");
        assertThat(succeed(shell, kcat + " -C -e -o beginning").out().lines())
                .containsExactly("from Java", "from kcat");
    }

    @Test
    @Order(LAST)
    void aLoginEndsAfterConnectionsMaxReauthMsUnlessItIsRepeated() throws Exception {
        awaitAge(createdAt, REAUTHENTICATION);
        assertThat(oldConnection.topics()).isEmpty();
        assertThat(admin.listTopics().names().get()).contains("alice", "bob");
    }

    @Test
    @Order(LAST)
    void aTokenFromOutsideTheClockSkewIsRefused() throws Exception {
        assertRefused(tooOldExchange());
    }
}
