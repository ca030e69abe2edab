package io.kq.cli.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.protocol.scram.PasswordFile;
import io.kq.runtime.text.SavedForms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --command-config} and the profile. */
class CommandConfigTest {

    private static final String SASL =
            """
            security.protocol=SASL_SSL
            sasl.jaas.config=x.ScramLoginModule required username="dave" password="pw";
            """;

    private final FakeCluster cluster = new FakeCluster();
    private final CommandRun.Setting shell =
            CommandRun.against(cluster).with("KQ_BOOTSTRAP_SERVER", "other:9092");

    @TempDir private Path directory;

    @BeforeEach
    void oneTopic() {
        cluster.addTopic("x", 1);
    }

    private CommandRun run(String command, byte[] file) throws IOException {
        return shell.run(
                command + " --command-config " + Files.write(directory.resolve("c"), file));
    }

    private CommandRun run(String command, String file) throws IOException {
        return run(command, file.getBytes(UTF_8));
    }

    @Test
    void filesAddressTakesEffectHoweverItWasSaved() throws IOException {
        for (var form : SavedForms.of("Bootstrap.Servers = meant:9092\n").entrySet()) {
            assertThat(run("topics --list", form.getValue()).err()).as(form.getKey()).isEmpty();
            assertThat(cluster.lastClient().bootstrapServers()).containsExactly("meant:9092");
        }
        assertThat(run("topics --list", "# K\u00f6ln\nclient.id=a".getBytes(ISO_8859_1)).exitCode())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "bootstrap.server=a:1, did you mean: bootstrap.servers",
        "BOOTSTRAP_SERVERS=a:1, did you mean: bootstrap.servers",
        "spring.kafka.bootstrap-servers=a:1, did you mean: bootstrap.servers",
        "bootstrap.servers=, bootstrap.servers is empty",
        "bootstrap.servers=a:1 # test, the comment is part of the value",
        "bootstrap.servers=\"a:1\", the quotes are part of the value",
        "bootstrap.servers=a:b, is not HOST:PORT",
        "[kafka], unknown property '[kafka]'"
    })
    void wrongLineStopsTheCommandBeforeItReachesAnotherCluster(String line, String message)
            throws IOException {
        CommandRun run = run("topics --delete --topic x", "# test cluster\n" + line);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(directory.resolve("c") + " line 2: ", message);
        assertThat(cluster.topicNames()).contains("x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topics --list",
                "produce -t x",
                "consume -t x --until-end",
                "groups --list"
            })
    void oneFileServesEveryCommand(String command) throws IOException {
        shell.with("KQ_TOKEN_FILE", "token");
        CommandRun run = run(command, SASL + "acks=all\nsession.timeout.ms=45000\n");
        assertThat(run.err()).doesNotContain("WARNING", "error");
        assertThat(run.exitCode()).isZero();
        assertThat(cluster.lastClient().token()).isEmpty();
        assertThat(cluster.lastClient().password().flatMap(PasswordFile::inline)).contains("pw");
        assertThat(cluster.lastClient().tls()).isPresent();
    }

    @Test
    void settingsWithoutEffectAndOverriddenLinesAreReportedOnce() throws IOException {
        CommandRun run =
                run(
                        "produce -t x --producer-property max.request.size=4000000",
                        """
                        acks=1
                        acks=all
                        security.protocol=SSL
                        ssl.endpoint.identification.algorithm=
                        """);
        assertThat(run.exitCode()).isZero();
        assertThat(run.err().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("line 2: 'acks' overrides"),
                        line -> assertThat(line).contains("'max.request.size' has no effect"),
                        line -> assertThat(line).contains("host names are verified"));
    }

    @Test
    void groupOfASharedFileDoesNotPreventReadingOnePartition() throws IOException {
        shell.input("a").run("produce -t x");
        CommandRun run =
                run("consume -t x --partition 0 --offset 0 --until-end", "group.id=billing");
        assertThat(run.out()).isEqualTo("a\n");
        assertThat(run.err()).contains("'group.id' has no effect");
    }

    @Test
    void nameOrExistingPathThatLooksLikeACommentIsKept() throws IOException {
        Path authority = Files.createFile(directory.resolve("ca #2.pem"));
        String path = authority.toString().replace('\\', '/');
        CommandRun run = run("topics --list", "client.id=job #1\ntls.ca=" + path);
        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).contains("line 1: client.id: the comment is part of the value");
        assertThat(cluster.lastClient().clientId()).isEqualTo("job #1");
        assertThat(cluster.lastClient().tls().map(TlsFiles::authorities)).contains(authority);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2hunter2", "hunter2hunter2=="})
    void passwordOnALineOfItsOwnIsNotPrinted(String password) throws IOException {
        CommandRun run = run("topics --list", "ssl.keystore.password=\n" + password);
        assertThat(run.err()).contains("line 2: unknown property").doesNotContain("hunter2");
    }

    @Test
    void overriddenLineOfTheProfileIsReported() throws IOException {
        String text = "bootstrap.servers=test:1\nbootstrap.servers=production:1";
        shell.with("KQ_PROFILE", Files.writeString(directory.resolve("p"), text).toString());
        assertThat(shell.run("topics --list").err()).contains("'bootstrap.servers' overrides");
    }

    @Test
    void emptyFileIsReported() throws IOException {
        assertThat(run("topics --list", "").err()).endsWith("c has no settings.\n");
    }

    @Test
    void profileIsReadAndCheckedInTheSameWay() throws IOException {
        Path profile = Files.writeString(directory.resolve("profile"), "\ufeff" + SASL);
        shell.with("KQ_PROFILE", profile.toString()).with("KQ_TLS_CA", "ca.pem");
        assertThat(shell.run("topics --list").exitCode()).isZero();
        assertThat(cluster.lastClient().password().map(PasswordFile::user)).contains("dave");
        assertThat(cluster.lastClient().tls().map(TlsFiles::authorities))
                .contains(Path.of("ca.pem"));
        Files.writeString(profile, "bootstrap.server=a:1");
        assertThat(shell.run("topics --list").err()).contains("did you mean: bootstrap.servers");
    }
}
