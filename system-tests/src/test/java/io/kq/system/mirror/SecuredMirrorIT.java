package io.kq.system.mirror;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mirror between two nodes with TLS, passwords and ACLs. */
@Tag("slow")
class SecuredMirrorIT {

    private static final String SECRET = "hunter2";
    private static final int DENIED = 6;
    private static final String ACCEPT = " --accept access:User:viewer";

    @TempDir private Path directory;

    /** Runs commands with a Kafka client's file. None may print the source's password. */
    private record User(Cluster cluster, Path file) {

        Ran run(String line) {
            List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
            words.addAll(List.of("--command-config", file.toString()));
            Ran ran = EmbeddedCli.against(cluster).run(words, "an order\n");
            assertThat(ran.toString()).doesNotContain(SECRET);
            return ran;
        }

        String ok(String line) {
            Ran ran = run(line);
            assertThat(ran.exitCode()).as("%s", ran).isZero();
            return ran.out();
        }
    }

    @Test
    void aMirrorNeedsClusterRightsIsAuditedAndRevealsNoCredentials() throws IOException {
        assertThat(Shell.in(directory).run("kq certs dev --dir certs --nodes 1").exitCode())
                .isZero();
        try (Cluster east = prepare("east", "app=east\nadmin=" + SECRET);
                Cluster west = prepare("west", "admin=west\nviewer=west")) {
            east.node(0).addJvmOption("-Xlog:class+load:file=" + path("classes"));
            east.node(0).start();
            west.node(0)
                    .start(
                            Map.of(
                                    "mirror.config.dir",
                                    directory.toString(),
                                    "mirror.sync.interval",
                                    "500ms",
                                    "logging.level",
                                    "trace"));
            east.node(0).awaitReady();
            west.node(0).awaitReady();
            User source = user("old", east, "admin", SECRET);
            User admin = user("admin", west, "admin", "west");
            for (User user : List.of(source, admin)) {
                eventually(
                        "the first users exist", () -> user.run("topics --list").exitCode() == 0);
            }
            source.ok("topics --create --topic orders --partitions 1");
            source.ok("acls --add --allow-principal User:app --producer --topic orders");
            User app = user("app", east, "app", "east");
            app.ok("produce --topic orders");

            admin.ok("mirror create old");
            eventually(
                    "the record is copied",
                    () -> admin.run("mirror verify old" + ACCEPT).exitCode() == 0);
            checkRights(admin, user("viewer", west, "viewer", "west"));
            addTopicUnderLocalGrant(source, admin);
            mistypePassword(east, admin);
            admin.ok("cluster backup " + path("west/backup"));
            assertThat(admin.run("mirror promote old --fence").err())
                    .contains("User:viewer may DESCRIBE CLUSTER");
            assertThat(admin.ok("mirror promote old --fence" + ACCEPT))
                    .contains("Not checked: Passwords");

            assertThat(app.run("produce --topic orders").err()).contains("may not WRITE");
            assertThat(admin.ok("consume --topic orders --partition 0 --offset 0 --until-end"))
                    .isEqualTo("an order\n");
            awaitAudit("denied", "User:viewer", "StartMirrorTask");
            awaitAudit("change", "User:admin", "MIRROR_ACTION_CREATE", "old");
            awaitAudit("change", "User:admin", "MIRROR_ACTION_PROMOTE", "fence");
        }
        assertThat(filesWith(SECRET)).isEmpty();
        assertThat(filesWith("mirror")).contains("backup", "kq.log");
        assertThat(Files.readAllLines(directory.resolve("classes")))
                .as("of a node without mirrors")
                .anyMatch(line -> line.contains(" io.kq.broker.Node "))
                .noneMatch(line ->
                        line.contains(" io.kq.mirror.") || line.contains(" org.apache.kafka."));
    }

    private static void checkRights(User admin, User viewer) {
        assertThat(viewer.run("mirror list").exitCode()).isEqualTo(DENIED);
        admin.ok("acls --add --allow-principal User:viewer --operation Describe --cluster");
        assertThat(viewer.ok("mirror describe old")).contains("ACTIVE").doesNotContain("orders");
        for (String command :
                List.of(
                        "create",
                        "reverse",
                        "pause",
                        "resume",
                        "resync --topic orders",
                        "verify",
                        "promote",
                        "failover",
                        "delete")) {
            Ran ran = viewer.run("mirror " + command + " old");
            assertThat(ran.exitCode()).as("%s", ran).isEqualTo(DENIED);
        }
    }

    private static void addTopicUnderLocalGrant(User source, User admin) {
        String grant =
                " --allow-principal User:viewer --operation Read --topic pay"
                        + " --resource-pattern-type prefixed";
        admin.ok("acls --add" + grant);
        source.ok("topics --create --topic payroll --partitions 1");
        eventually(
                "the wait is reported",
                () -> admin.ok("mirror describe old").contains("New topics wait"));
        assertThat(admin.ok("topics --list")).doesNotContain("payroll");

        admin.ok("acls --remove --force" + grant);
        eventually("the topic is copied", () -> admin.ok("topics --list").contains("payroll"));
    }

    /** Kafka's client quotes the second half of a password that has a space and no quotes. */
    private void mistypePassword(Cluster east, User admin) throws IOException {
        user("old", east, "admin", "top " + SECRET);
        eventually(
                "the syntax is reported",
                () -> admin.ok("mirror describe old").contains("Problem: Cannot use"));
        user("old", east, "admin", SECRET + "x");
        eventually(
                "the login is reported",
                () -> admin.run("mirror verify old").err().contains("could not be logged in to"));
        user("old", east, "admin", SECRET);
        eventually(
                "the copy continues",
                () -> admin.run("mirror verify old" + ACCEPT).exitCode() == 0);
    }

    private Cluster prepare(String name, String users) throws IOException {
        Path usersFile = Files.writeString(directory.resolve(name + ".users"), users);
        return Cluster.prepare(
                directory.resolve(name),
                1,
                Map.of(
                        "tls.ca",
                        path("certs/ca.pem"),
                        "tls.cert",
                        path("certs/node-0.pem"),
                        "tls.key",
                        path("certs/node-0.key"),
                        "auth.password.enabled",
                        "true",
                        "auth.bootstrap.users.file",
                        usersFile.toString(),
                        "authorization.enabled",
                        "true",
                        "super.users",
                        "User:admin",
                        "coordination.shards",
                        "1"));
    }

    private User user(String file, Cluster cluster, String name, String password)
            throws IOException {
        String properties =
                """
                bootstrap.servers=%s
                security.protocol=SASL_SSL
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule \
                required username=%s password=%s;
                """
                        .formatted(cluster.bootstrap(), path("certs/ca.pem"), name, password);
        return new User(
                cluster, Files.writeString(directory.resolve(file + ".properties"), properties));
    }

    private void awaitAudit(String... words) {
        Path log = directory.resolve("west/node-0/logs/audit.log");
        eventually(
                "an audit line has " + List.of(words),
                () ->
                        Files.readAllLines(log).stream()
                                .anyMatch(line -> Stream.of(words).allMatch(line::contains)));
    }

    /** Among the mirroring node's logs, output, data and backup. */
    private List<String> filesWith(String text) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> tree = Files.walk(directory.resolve("west"))) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(text)) {
                    names.add(file.getFileName().toString());
                }
            }
        }
        return names;
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }
}
