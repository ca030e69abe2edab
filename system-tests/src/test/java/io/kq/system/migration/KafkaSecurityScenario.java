package io.kq.system.migration;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.migration.Credentials.succeed;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.FreePorts;
import io.kq.runtime.text.PropertiesFile;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.system.harness.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts Kafka with a typical file, and tries every login on every listener with a set of requests.
 * Then it does the same with a node that has the translated file and the imported users and ACLs.
 * Every result must be the same.
 */
class KafkaSecurityScenario {

    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:909(\\d)");
    private static final Pattern SECRET =
            Pattern.compile("secrets are not copied; set \\S+ or (\\S+)");
    private static final Pattern USERS = Pattern.compile("write NAME=PASSWORD of (.*) into");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;

    private final int firstPort = FreePorts.row(8);

    /**
     * A file and what a client must know of it.
     *
     * @param tls for each client listener by its port in the file, whether it has TLS
     * @param administrator a super user on port 9092
     * @param principalPrefix what comes before a user's name in ACLs
     */
    record Case(
            String file, Map<Integer, Boolean> tls, Login administrator, String principalPrefix) {
        @Override
        public String toString() {
            return file;
        }
    }

    /** What a cluster reports, and what each login may do there. */
    private record Observed(List<Object> contents, Map<String, Map<String, String>> permissions) {}

    private static Shell shell() {
        return Shell.in(directory).embeddingCommands();
    }

    @BeforeAll
    static void writeCredentials() throws Exception {
        Credentials.write(Shell.in(directory));
        succeed(Shell.in(directory), "kq certs dev --dir nodes");
    }

    static Stream<Case> cases() {
        Map<Integer, Boolean> openAndTls = Map.of(9092, false, 9094, true);
        Map<Integer, Boolean> onlyTls = Map.of(9092, true);
        Login certificate = Login.certificate(directory.resolve("clients"), "admin");
        List<String> only = List.of(System.getProperty("kq.kafka.files", "").split(",", -1));
        return Stream.of(
                        new Case("internal-and-external", openAndTls, Login.ANONYMOUS, ""),
                        new Case("mutual-tls", onlyTls, certificate, "CN="),
                        new Case("mapping-rules", onlyTls, certificate, ""),
                        new Case(
                                "two-logins",
                                openAndTls,
                                Login.password("SCRAM-SHA-512", "admin"),
                                ""),
                        new Case("plain-users", onlyTls, Login.password("PLAIN", "admin"), ""),
                        new Case("oauth", openAndTls, Login.ANONYMOUS, ""))
                .filter(one -> only.equals(List.of("")) || only.contains(one.file()));
    }

    private static List<Login> logins(boolean tls) {
        Path clients = directory.resolve("clients");
        Path foreign = directory.resolve("foreign");
        List<Login> logins =
                new ArrayList<>(
                        List.of(
                                Login.ANONYMOUS,
                                Login.password("SCRAM-SHA-512", "alice", "wrong"),
                                Login.password("SCRAM-SHA-512", "former"),
                                Login.password("PLAIN", "alice", "wrong"),
                                Login.token(clients, "alice"),
                                Login.token(clients, "guest"),
                                Login.token(foreign, "alice")));
        for (String user : List.of("admin", "alice", "bob", "guest")) {
            for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")) {
                logins.add(Login.password(mechanism, user));
            }
            if (tls) {
                Login certificate = Login.certificate(clients, user);
                logins.add(certificate);
                logins.add(
                        Login.password("SCRAM-SHA-256", user)
                                .and(Login.certificate(clients, "admin")));
            }
        }
        if (tls) {
            Login old = new Login("TLSv1.2", Map.of("ssl.enabled.protocols", "TLSv1.2"));
            logins.add(Login.certificate(foreign, "admin"));
            logins.add(Login.certificate(clients, "alice").and(old));
            logins.add(Login.password("SCRAM-SHA-512", "alice").and(old));
        }
        return logins;
    }

    private String address(int port) {
        return "127.0.0.1:" + (firstPort + port - 9092);
    }

    private Map<String, Object> administrator(Case file) {
        return file.administrator()
                .client(address(9092), file.tls().getOrDefault(9092, false), directory);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void nodeAllowsAndDeniesWhatKafkaDoes(Case file) throws Exception {
        String text =
                Files.readString(Path.of("src/test/resources/kafka", file + ".properties"))
                                .replace("DIRECTORY", directory.toString())
                        + // What the files leave out, because it has nothing to do with security.
                        """
                        process.roles=broker,controller
                        node.id=0
                        controller.listener.names=CONTROLLER
                        controller.quorum.voters=0@127.0.0.1:9093
                        log.dirs=%s-kafka
                        log.cleaner.dedupe.buffer.size=2097152
                        """
                                .formatted(file);
        Files.writeString(
                directory.resolve(file + ".properties"),
                ADDRESS.matcher(text)
                        .replaceAll(port -> address(9090 + Integer.parseInt(port.group(1)))));

        Observed kafka = onKafka(file);
        Observed kq = onKq(file);

        List<String> results =
                kafka.permissions().values().stream()
                        .flatMap(one -> one.values().stream())
                        .toList();
        assertThat(results).contains(Probe.ALLOWED, "rejected", "[TOPIC_AUTHORIZATION_FAILED]");
        assertThat(differences(kafka, kq)).isEmpty();
        assertThat(kq.contents()).isEqualTo(kafka.contents());
        System.out.printf(
                "%s: %d logins and %d results are equal; %d are allowed%n",
                file,
                kafka.permissions().size(),
                results.size(),
                results.stream().filter(Probe.ALLOWED::equals).count());
    }

    private static List<String> differences(Observed kafka, Observed kq) {
        List<String> differences = new ArrayList<>();
        kafka.permissions()
                .forEach((login, expected) -> {
                    Map<String, String> actual = kq.permissions().get(login);
                    if (!expected.equals(actual)) {
                        differences.add(
                                "%n%s%n  Kafka: %s%n  kq:    %s"
                                        .formatted(login, expected, actual));
                    }
                });
        return differences;
    }

    private Observed onKafka(Case file) throws Exception {
        Window broker = KafkaInstallation.startBroker(shell(), file + ".properties");
        try (broker;
                Admin admin = Admin.create(administrator(file))) {
            KafkaContents.createAclsAndQuotas(admin, file.principalPrefix());
            if (Files.readString(directory.resolve(file + ".properties")).contains("SCRAM")) {
                KafkaContents.createUsers(admin);
            }
            return observe(file, admin);
        } finally {
            broker.awaitEnd();
        }
    }

    private Observed observe(Case file, Admin admin) throws Exception {
        KafkaContents.createTopics(admin, administrator(file));
        Map<String, Map<String, String>> permissions = new TreeMap<>();
        for (Map.Entry<Integer, Boolean> listener : file.tls().entrySet()) {
            String address = address(listener.getKey());
            boolean tls = listener.getValue();
            for (Login login : logins(tls)) {
                permissions.put(
                        listener.getKey() + " " + login.name(),
                        Probe.permissions(login.client(address, tls, directory)));
            }
            permissions.put(
                    listener.getKey() + (tls ? " without TLS" : " with TLS"),
                    Probe.permissions(Login.ANONYMOUS.client(address, !tls, directory)));
        }
        return new Observed(KafkaContents.describe(admin), permissions);
    }

    private Observed onKq(Case file) throws Exception {
        try (Window node = translate(file).open("exec kq server start --config kq.properties")) {
            eventually("the node is ready", () -> node.out().contains("ready") || !node.isAlive());
            assertThat(node.out()).as("%s", node.err()).contains("ready");
            Files.writeString(
                    directory.resolve("admin.properties"),
                    administrator(file).entrySet().stream()
                            .map(one ->
                                    one.getKey()
                                            + "="
                                            + PropertiesFile.escape(one.getValue().toString()))
                            .collect(joining("\n")));
            succeed(
                    shell(),
                    "kq cluster import --command-config admin.properties --from "
                            + file
                            + "-kafka");
            try (Admin admin = Admin.create(administrator(file))) {
                return observe(file, admin);
            }
        }
    }

    /** Does what the translation's comments say, and returns a shell in which the node starts. */
    private Shell translate(Case file) throws IOException {
        Ran translation = Shell.in(directory).run("kq server check-config " + file + ".properties");
        assertThat(translation.exitCode()).isEqualTo(2);
        assertThat(translation.out())
                .doesNotContain("unresolved.", "-secret", Credentials.STORE_PASSWORD);
        Files.writeString(
                directory.resolve("kq.properties"),
                translation
                        .out()
                        .replace("/etc/kq/ca.pem", "nodes/ca.pem")
                        .replace("/etc/kq/node.", "nodes/node-0.")
                        .replace("/etc/kq/users", "users"));
        Matcher listed = USERS.matcher(translation.out());
        String users =
                listed.find() ? listed.group(1).replace("a first administrator", "admin") : "";
        Files.writeString(
                directory.resolve("users"),
                Stream.of(users.split(", "))
                        .map(user -> user + "=" + Login.passwordOf(user))
                        .collect(joining("\n")));
        Shell shell =
                Shell.in(directory)
                        .with("KQ_CONF_DATA_DIRS", file + "-kq")
                        .with("KQ_CONF_NODE_LISTENER", address(9096))
                        .with("KQ_CONF_METADATA_PEERS", "0@" + address(9096))
                        .with("KQ_CONF_ADMIN_LISTENER", address(9097));
        for (Matcher secret = SECRET.matcher(translation.out()); secret.find(); ) {
            shell = shell.with(secret.group(1), Credentials.STORE_PASSWORD);
        }
        return shell;
    }
}
