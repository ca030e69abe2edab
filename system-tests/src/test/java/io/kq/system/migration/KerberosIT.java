package io.kq.system.migration;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.migration.Credentials.succeed;
import static io.kq.system.migration.Negotiate.withHost;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.HealthReport;
import io.kq.protocol.RejectedException;
import io.kq.protocol.kerberos.KerberosLogin;
import io.kq.protocol.kerberos.KerberosTokens;
import io.kq.protocol.rpc.CallHeaders;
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
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.security.auth.Subject;
import org.ietf.jgss.Oid;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The {@link KerberosCases} on a node, and what Kafka lacks: gRPC, HTTP, health and reasons. */
@Tag("slow")
class KerberosIT extends KerberosCases {

    private static final Duration SHORT_TICKET = Duration.ofSeconds(25);

    private KqAdmin withShortKeytabLogin;
    private KqAdmin withShortCachedTicket;
    private KqProducer producer;
    private Instant loggedInAt;

    @Override
    Window startBroker(Shell withKafkaOpts) throws IOException {
        return startNode(withKafkaOpts);
    }

    @BeforeAll
    void logInWithShortTickets() {
        kdc.create(usersKeytab, "alice/brief");
        kdc.administer(
                kdc.realm, "modprinc -maxlife " + SHORT_TICKET.toSeconds() + "s alice/brief");
        withShortKeytabLogin = admin(keytab("alice/brief"));
        Path cache = directory.resolve("brief-tickets");
        succeed(kdc.shell(), "kinit -r 1h -k -t users.keytab -c " + cache + " alice/brief");
        withShortCachedTicket =
                admin(
                        new KerberosLogin(
                                "kafka",
                                Optional.empty(),
                                Optional.empty(),
                                true,
                                Optional.of(cache)));
        producer = KqProducer.open(client("alice/brief"));
        open.push(producer);
        producer.send(ProducerRecord.of("alice", "hello".getBytes(UTF_8))).join();
        loggedInAt = Instant.now();
        // Another user's kinit must not change who a running client is.
        succeed(kdc.shell(), "kinit -k -t users.keytab -c " + cache + " admin");
    }

    private KerberosLogin keytab(String principal) {
        return KerberosLogin.ofKeytab(kdc.qualified(principal), usersKeytab);
    }

    private KqAdmin admin(KerberosLogin login) {
        KqAdmin admin = KqAdmin.open(ClientConfig.of(address).withKerberos(login));
        open.push(admin);
        return admin;
    }

    private static List<String> topics(KqAdmin admin) {
        return admin.listTopicNames(false).join();
    }

    private String kq(String command, String settingsFile) {
        return "kq "
                + command
                + " --bootstrap-server "
                + address
                + " --command-config "
                + settingsFile;
    }

    private Ran asAdmin(String command) throws IOException {
        write(
                "admin.properties",
                "security.protocol=SASL_PLAINTEXT\nsasl.jaas.config="
                        + kdc.jaas(usersKeytab, "admin"));
        return kdc.shell().embeddingCommands().run(kq(command, "admin.properties"));
    }

    private String curl(String options, String path) {
        return succeed(
                        kdc.shell(),
                        "curl -4 -si --noproxy '*' "
                                + options
                                + " http://localhost:"
                                + httpPort
                                + path)
                .out();
    }

    private String token(String service, Oid mechanism, boolean hasBinding) throws Exception {
        Subject alice = kdc.logIn(usersKeytab, "alice");
        return Negotiate.header(Negotiate.token(alice, service, mechanism, hasBinding));
    }

    private boolean callOverGrpc(String authorization) {
        return Negotiate.callOverGrpc(port, authorization);
    }

    @Test
    void kqLogsInWithTheFilesOfKafkasTools() {
        Shell shell = withKafkaOpts().embeddingCommands();
        assertThat(succeed(shell, kq("topics list", "client.properties")).out())
                .contains("alice")
                .doesNotContain("bob");
        assertThat(succeed(shell, kq("kafka-topics --list", "client.properties")).out().lines())
                .containsExactly("alice");
    }

    @Test
    void kqProducesAndConsumesWithTheTicketCache() throws IOException {
        succeed(kdc.shell(), "kinit -k -t users.keytab alice/laptop");
        write(
                "cache.properties",
                "security.protocol=SASL_PLAINTEXT\nsasl.jaas.config="
                        + Kdc.MODULE
                        + " required useTicketCache=true;");
        succeed(kdc.shell(), "echo cached | " + kq("produce alice", "cache.properties"));
        assertThat(asAdmin("consume alice --from-beginning --max-messages 2").out())
                .contains("hello", "cached");
    }

    @Test
    void aGrpcTokenWorksOnceAndOnlyIfItWasMadeForGrpc() throws Exception {
        String token = token("kafka", KerberosTokens.KERBEROS, true);
        assertThat(callOverGrpc(token)).isTrue();
        assertThatThrownBy(() -> callOverGrpc(token)).hasMessageContaining("replay");
        for (String other :
                List.of(
                        token("kafka", KerberosTokens.KERBEROS, false),
                        token("kafka", KerberosTokens.SPNEGO, false),
                        token("HTTP", KerberosTokens.KERBEROS, true),
                        CallHeaders.NEGOTIATE + "TlRMTVNTUAAB",
                        CallHeaders.NEGOTIATE + "?",
                        CallHeaders.BASIC
                                + Base64.getEncoder().encodeToString("a:b".getBytes(UTF_8)))) {
            assertThatThrownBy(() -> callOverGrpc(other)).hasMessageStartingWith("UNAUTHENTICATED");
        }
    }

    @Test
    void aUsedTokenIsRefusedUnderAnotherHostName() throws Exception {
        String token = token("kafka", KerberosTokens.KERBEROS, true);
        assertThat(callOverGrpc(token)).isTrue();
        byte[] used = Base64.getDecoder().decode(token.substring(CallHeaders.NEGOTIATE.length()));
        Exchange exchange = exchange("alice");
        assertThat(topicsOf(exchange)).containsExactly("alice");
        for (String host : List.of("localhos1", "LOCALHOST")) {
            String header = Negotiate.header(withHost(used, host));
            assertThatThrownBy(() -> callOverGrpc(header)).hasMessageContaining("no key of that");
            Exchange again = new Exchange(exchange.client(), withHost(exchange.ticket(), host));
            assertThat(logIn(again).orElseThrow().errorMessage()).contains("no key of that");
        }
    }

    @Test
    void theConsoleAndTheRegistryAcceptOnlyTicketsForHttp() throws Exception {
        succeed(kdc.shell(), "kinit -k -t users.keytab alice");
        String ofKafka = "-H 'Authorization: " + token("kafka", KerberosTokens.SPNEGO, false) + "'";
        for (String path : List.of("/subjects", "/api/v1/topics")) {
            assertThat(curl("", path))
                    .startsWith("HTTP/1.1 401")
                    .containsIgnoringCase("WWW-Authenticate: Negotiate\r");
            assertThat(curl(ofKafka, path)).startsWith("HTTP/1.1 401").contains("kafka/localhost");
            assertThat(curl("--negotiate -u :", path))
                    .contains("HTTP/1.1 200")
                    .containsPattern("(?i)WWW-Authenticate: Negotiate \\w+");
        }
        assertThat(
                        curl(
                                "-H 'Authorization: Principal " + kdc.qualified("admin") + "'",
                                "/api/v1/topics"))
                .startsWith("HTTP/1.1 401");
    }

    @Test
    void oneTokenServesAConsoleRequestOfSeveralCallsAndOpensASession() {
        succeed(kdc.shell(), "kinit -k -t users.keytab alice");
        assertThat(curl("--negotiate -u :", "/api/v1/topics/alice/records"))
                .contains("HTTP/1.1 200");
        assertThat(curl("--negotiate -u :", "/api/v1/history/topics")).contains("HTTP/1.1 200");

        String post = "-H 'Kq-Console: 1' -H 'Content-Type: application/json' -X POST ";
        assertThat(curl(post, "/api/v1/session"))
                .containsIgnoringCase("WWW-Authenticate: Negotiate");
        String session =
                curl(post + "--negotiate -u :", "/api/v1/session")
                        .replaceFirst("(?s).*\"(Session [^\"]+)\".*", "-H 'Authorization: $1'");
        assertThat(curl(session, "/api/v1/topics")).contains("\"alice\"").doesNotContain("\"bob\"");
        assertThat(curl(post + session, "/api/v1/session/delete")).startsWith("HTTP/1.1 200");
        assertThat(curl(session, "/api/v1/topics")).startsWith("HTTP/1.1 401");
    }

    @Test
    void aKdcThatHangsBlocksNeitherTheNodeNorAClientsEventLoop() throws Exception {
        KqAdmin withTicket = admin(keytab("alice"));
        assertThat(topics(withTicket)).containsExactly("alice");
        ClientConfig impatient =
                ClientConfig.of(address)
                        .withKerberos(keytab("alice"))
                        .to(List.of(address), Duration.ofSeconds(1));
        try (KqAdmin withoutTicket = KqAdmin.open(impatient)) {
            kdc.signal("STOP");
            // The JDK waits 30 s for each attempt, and the call's timeout is a task of the loop.
            assertThatThrownBy(() -> withoutTicket.listTopicNames(false).get(25, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(RejectedException.class);
            assertThat(topics(withTicket)).containsExactly("alice");
        } finally {
            kdc.signal("CONT");
        }
    }

    @Test
    void aWrongRealmOrNameIsNamed() throws Exception {
        String stranger = "alice@" + kdc.partner;
        String reason =
                "gives " + stranger + " a user name. DEFAULT maps only the realm " + kdc.realm;
        assertThat(logIn(exchange(stranger)).orElseThrow().errorMessage()).contains(reason);
        assertThatThrownBy(() -> topics(admin(keytab(stranger)))).hasMessageContaining(reason);
        assertThatThrownBy(() -> topics(admin(keytab("alice").withServiceName("kafak"))))
                .hasMessageContainingAll("kafak/localhost", "sasl.kerberos.service.name");
        kdc.create(usersKeytab, "ANONYMOUS");
        assertThat(logIn(exchange("ANONYMOUS")).orElseThrow().errorMessage()).contains("reserved");
    }

    @Test
    void aClientsWrongKeytabOrTicketCacheIsNamed() {
        assertThatThrownBy(() -> admin(keytab("nobody")))
                .hasMessageContaining("users.keytab has no key of this principal and realm");
        Path absent = directory.resolve("absent");
        assertThatThrownBy(() -> admin(KerberosLogin.ofKeytab("alice", absent)))
                .hasMessageContaining("absent is missing");
        assertThatThrownBy(() ->
                        admin(
                                new KerberosLogin(
                                        "kafka",
                                        Optional.empty(),
                                        Optional.empty(),
                                        true,
                                        Optional.of(absent))))
                .hasMessageContaining("Run kinit");
        kdc.create(usersKeytab, "stale");
        kdc.addNewKey(directory.resolve("newer.keytab"), "stale");
        assertThatThrownBy(() -> admin(keytab("stale")))
                .hasMessageContaining("not the principal's current one");
    }

    @Test
    void clientsRetryUntilTheNodeHasTheNewKey() throws Exception {
        KqAdmin withOldTicket = admin(keytab("admin"));
        eventually("no key is missing", () -> !health(withOldTicket).contains("keytab_outdated"));
        Path next = Files.copy(brokerKeytab, directory.resolve("next.keytab"));
        kdc.addNewKey(next, "kafka/localhost");
        Exchange early = exchange("alice");
        Optional<?> response = logIn(early);
        var pending = admin(keytab("alice")).listTopicNames(false);
        String reason = "";
        try {
            callOverGrpc(token("kafka", KerberosTokens.KERBEROS, true));
        } catch (RuntimeException rejected) {
            reason = rejected.getMessage();
        }
        eventually("health reports it", () -> health(withOldTicket).contains("keytab_outdated"));
        Files.write(brokerKeytab, Files.readAllBytes(next));
        assertThat(pending.get()).containsExactly("alice");
        assertThat(response).isEmpty();
        assertThat(reason).contains("the keytab is out of date");
        eventually("the finding ends", () -> !health(withOldTicket).contains("keytab_outdated"));
    }

    private static List<String> health(KqAdmin admin) {
        return admin.healthReport().join().findings().stream()
                .map(HealthReport.Finding::code)
                .toList();
    }

    @Test
    void anUnusableKeytabIsAFindingAndTheKeysStay() throws Exception {
        byte[] intact = Files.readAllBytes(brokerKeytab);
        try {
            Files.writeString(brokerKeytab, "not a keytab");
            eventually(
                    "health reports it",
                    () -> asAdmin("doctor").out().contains("broker.keytab is unusable"));
            assertThat(topicsOf("alice")).containsExactly("alice");
            assertThat(kdc.shell().run("kq server check-config kq.properties").err())
                    .contains("broker.keytab is unusable");
        } finally {
            Files.write(brokerKeytab, intact);
        }
        eventually("the finding ends", () -> !asAdmin("doctor").out().contains("keytab"));
    }

    @Test
    @Order(LAST)
    void aWrongClockIsNamedInTheLogAndTheClientMayRetry() {
        Exchange old = tooOldExchange();
        eventually(
                "the node logs it",
                () -> {
                    assertThat(logIn(old)).isEmpty();
                    return broker.err().contains("Failed to verify a Kerberos ticket: The clocks");
                });
    }

    @Test
    @Order(LAST)
    void aClientOutlivesItsFirstTicket() {
        awaitAge(loggedInAt, SHORT_TICKET);
        // By now connections.max.reauth.ms has also ended the producer's first stream.
        assertThat(
                        producer.send(ProducerRecord.of("alice", "later".getBytes(UTF_8)))
                                .join()
                                .offset())
                .isPositive();
        assertThat(topics(withShortKeytabLogin)).containsExactly("alice");
        assertThat(topics(withShortCachedTicket)).containsExactly("alice");
    }
}
