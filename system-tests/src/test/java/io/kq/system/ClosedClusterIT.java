package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The walk of docs/deploy/security.md: certificates, tokens and ACLs, by commands as they are
 * typed.
 */
@Tag("slow")
class ClosedClusterIT {

    @TempDir private static Path directory;

    private static Cluster cluster;
    private static Shell outsider;
    private static Shell admin;

    @BeforeAll
    static void start() {
        Shell shell = Shell.in(directory);
        assertThat(
                        shell.run(
                                        "kq certs dev --nodes 1 --client admin --client alice"
                                                + " --token bob --token eve")
                                .exitCode())
                .isZero();
        cluster =
                Cluster.prepare(
                        directory.resolve("cluster"),
                        1,
                        Map.ofEntries(
                                Map.entry("tls.ca", file("ca.pem")),
                                Map.entry("tls.cert", file("node-0.pem")),
                                Map.entry("tls.key", file("node-0.key")),
                                Map.entry("tls.client.auth", "requested"),
                                Map.entry("auth.jwks.file", file("jwks.json")),
                                Map.entry("auth.jwt.issuer", "kq-test-authority"),
                                Map.entry("auth.jwt.audience", "kq"),
                                Map.entry("authorization.enabled", "true"),
                                Map.entry("super.users", "User:admin")));
        cluster.node(0).start();
        cluster.node(0).awaitReady();
        outsider = shell.against(cluster).with("KQ_TLS_CA", file("ca.pem"));
        admin = withCertificate("admin");
        run(admin, "kq topics --create --topic orders");
        run(admin, "kq topics --create --topic payroll");
        run(admin, "kq acls --add --allow-principal User:alice --producer --topic orders");
        run(admin, "kq acls --add --allow-principal User:bob --consumer --topic orders --group g");
    }

    private static String file(String name) {
        return directory.resolve("kq-certs").resolve(name).toString();
    }

    private static Shell withCertificate(String user) {
        return outsider.with("KQ_TLS_CERT", file("client-" + user + ".pem"))
                .with("KQ_TLS_KEY", file("client-" + user + ".key"));
    }

    private static Shell withToken(String user) {
        return outsider.with("KQ_TOKEN_FILE", file("token-" + user + ".jwt"));
    }

    private static String run(Shell shell, String line) {
        Ran ran = shell.run(line);
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
        return ran.out();
    }

    private static String refused(Shell shell, String line, String... words) {
        Ran ran = shell.run(line);
        assertThat(ran.exitCode()).as(ran.toString()).isEqualTo(6);
        assertThat(ran.err()).contains(words).contains("next: ").doesNotContain("\tat ");
        return ran.err();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void eachMayDoWhatTheyWereAllowed() {
        run(withCertificate("alice"), "echo one | kq produce --topic orders --sync");
        assertThat(
                        run(
                                withToken("bob"),
                                "kq consume --topic orders --group g --from-beginning"
                                        + " --max-messages 1"))
                .isEqualTo("one\n");
        assertThat(run(withToken("bob"), "kq topics --list")).isEqualTo("orders\n");
        assertThat(run(admin, "kq topics --list")).isEqualTo("orders\npayroll\n");
    }

    /** As what runs in a node's pod does, before the pod stops. */
    @Test
    void whoHasANodesCertificateMayDoEverything() {
        Shell node =
                outsider.with("KQ_TLS_CERT", file("node-0.pem"))
                        .with("KQ_TLS_KEY", file("node-0.key"));
        eventually("it is healthy", () -> node.run("kq cluster health -q").exitCode() == 0);
        run(node, "kq acls --add --allow-principal User:carol --consumer --topic orders --group c");
        refused(
                withCertificate("alice"),
                "kq cluster status",
                "User:alice may not DESCRIBE the cluster");
    }

    @Test
    void everybodyElseIsToldWhatToDo() {
        refused(outsider, "kq topics --list", "UNAUTHENTICATED", "KQ_TOKEN_FILE");
        refused(
                outsider,
                "echo x | kq produce --topic orders --request-timeout 5s",
                "UNAUTHENTICATED");
        Ran unwritten = withToken("bob").run("echo x | kq produce --topic orders");
        assertThat(unwritten.exitCode()).as("a line was not acknowledged").isEqualTo(1);
        assertThat(unwritten.err())
                .contains(
                        "User:bob may not WRITE any topic",
                        "kq acls --add --allow-principal 'User:bob' --operation WRITE --topic");
        refused(
                withCertificate("alice"),
                "kq topics --delete --topic orders",
                "User:alice may not DELETE topic 'orders'");
        refused(withToken("eve"), "kq cluster status", "User:eve may not DESCRIBE the cluster");
        Ran hidden = withToken("eve").run("kq consume --topic payroll --from-beginning");
        assertThat(hidden.exitCode()).as(hidden.toString()).isEqualTo(3);
        assertThat(hidden.err())
                .contains(
                        "or User:eve may not see it",
                        "kq topics --list (lists the topics visible to")
                .doesNotContain("--create");
    }

    @Test
    void thoseWhoHelpAreGivenNoRecordsNoKeysAndNoTokens() throws IOException {
        run(admin, "echo salaries | kq produce --topic payroll --sync");
        run(admin, "kq doctor --bundle help.zip");
        String given = textOf(directory.resolve("help.zip"));
        assertThat(given)
                .contains("Topic: payroll\t", "tls.key=" + file("node-0.key"), " Ready cluster=")
                .doesNotContain("salaries");
        assertThat(secrets()).hasSizeGreaterThan(5).noneMatch(given::contains);
        assertThat(run(withToken("eve"), "kq doctor --bundle eve.zip"))
                .contains("missing: status.txt, ", "User:eve may not DESCRIBE the cluster");
    }

    private static String textOf(Path bundle) throws IOException {
        StringBuilder text = new StringBuilder();
        try (ZipFile zip = new ZipFile(bundle.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                text.append(new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        return text.toString();
    }

    /** Lines of private keys, and tokens. */
    private static List<String> secrets() throws IOException {
        List<String> secrets = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory.resolve("kq-certs"))) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(".key") || file.toString().endsWith(".jwt")) {
                    secrets.addAll(Files.readAllLines(file));
                }
            }
        }
        secrets.removeIf(line -> line.isBlank() || line.startsWith("-----"));
        return secrets;
    }

    @Test
    void whatWasDeniedAndWhatWasChangedIsWrittenDown() {
        String span = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        refused(
                withToken("bob").with("TRACEPARENT", span),
                "kq topics --delete --topic orders",
                "User:bob");
        Path log = directory.resolve("cluster/node-0/logs/audit.log");
        for (List<String> words :
                List.of(
                        List.of("\"event\":\"denied\"", "User:bob", "topic:orders", "DELETE", span),
                        List.of("\"event\":\"change\"", "User:admin", "topic:payroll", "CREATE"))) {
            eventually(
                    "a line with " + words,
                    Duration.ofSeconds(60),
                    () -> {
                        try (Stream<String> lines = Files.lines(log)) {
                            return lines.anyMatch(line -> words.stream().allMatch(line::contains));
                        } catch (IOException e) {
                            return false;
                        }
                    });
        }
    }
}
