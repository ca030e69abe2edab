package io.kq.cli.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsersCommandsTest {

    private final FakeCluster cluster = new FakeCluster();

    private CommandRun run(String line, String input) {
        return CommandRun.against(cluster).input(input).run(line);
    }

    private boolean accepts(String password) {
        return cluster.operator().users().accepts("alice", password);
    }

    @Test
    void createsListsAndDeletes() {
        assertThat(run("users create alice", " s3cret,]\r\n").out())
                .isEqualTo("Created user alice.\n");
        assertThat(accepts(" s3cret,]")).isTrue();
        assertThat(run("users list", "").out())
                .isEqualTo("USER   MECHANISMS\nalice  SCRAM-SHA-256,SCRAM-SHA-512\n");
        assertThat(run("users list -o jsonl", "").out())
                .isEqualTo(
                        "{\"name\":\"alice\",\"mechanisms\":[\"SCRAM-SHA-256\",\"SCRAM-SHA-512\"]}\n");

        assertThat(run("users create alice", "other").exitCode()).isEqualTo(4);
        assertThat(run("users delete alcie", "").err()).contains("did you mean: alice");
        assertThat(
                        CommandRun.against(cluster)
                                .onTerminal()
                                .input("n\n")
                                .run("users delete alice")
                                .exitCode())
                .isEqualTo(1);
        assertThat(accepts(" s3cret,]")).isTrue();

        assertThat(run("users delete alice", "").out()).isEqualTo("Deleted user alice.\n");
        assertThat(run("users list -o name", "").out()).isEmpty();
    }

    @Test
    void theOldPasswordWorksWithNoMechanismAfterAnUpdate(@TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "new\n");
        assertThat(run("users update alice", "new").exitCode()).isEqualTo(3);
        run("users create alice", "old");
        assertThat(
                        run(
                                        "users update alice --mechanism scram-sha-512"
                                                + " --password-file "
                                                + file,
                                        "")
                                .exitCode())
                .isZero();
        assertThat(accepts("new")).isTrue();
        assertThat(accepts("old")).isFalse();
    }

    @Test
    void invalidInputCreatesNoUserAndIsNotQuoted() {
        for (String input : new String[] {"", "\n", "s3cret\nmore\n", "s3cret".repeat(1000)}) {
            CommandRun run = run("users create alice", input);
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err()).contains("password").doesNotContain("s3cret");
        }
        assertThat(run("users create alice --iterations 1", "a").err()).contains("4096 to 16384");
        assertThat(run("users create alice --mechanism PLAIN", "a").exitCode()).isEqualTo(2);
        assertThat(run("users create", "a").exitCode()).isEqualTo(2);
        assertThat(run("users list -o name", "").out()).isEmpty();
    }

    @Test
    void aNameThatScramCannotCarryGetsAWarning() {
        assertThat(run("users create jürgen", "a").err()).contains("must be ASCII");
        assertThat(run("users create juergen", "a").err()).isEmpty();
    }
}
