package io.kq.system.release;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two nodes of a release were killed during a transaction and a reassignment, and this version
 * takes over. {@code system-tests/release/write-busy-data.sh} describes their state.
 */
@Tag("slow")
class ReleasedWorkInProgressIT {

    @TempDir private Path directory;

    private Cluster cluster;
    private EmbeddedCli kq;

    @BeforeEach
    void prepare() {
        cluster = Cluster.prepare(directory.resolve("cluster"), 2);
        kq = EmbeddedCli.against(cluster.node(0).address());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"69bc52e2", "183cc229", "fd154c69", "23a0b86b8"})
    void thisVersionFinishesWhatTheReleaseBegan(String release) throws Exception {
        NodeProcess first = cluster.node(0);
        ReleasedState released = ReleasedState.unpack(release, "busy", directory);
        released.copyData("data", first);
        released.copyData("data-1", cluster.node(1));

        first.start();
        first.awaitReady();
        released.assertOutputs(kq, command -> true);
        assertOpenTransactionTimesOut();
        assertSchemasValidate();
        assertReassignmentFinishes(released);
        assertClassicGroupResumes();

        kq.output("cluster", "upgrade", "--no-input");
        cluster.node(1).kill();
        assertThat(first.stop()).isEqualTo(NodeProcess.STOPPED);
        first.start(Map.of("auth.password.enabled", "true"));
        first.awaitReady();
        assertUserLogsIn(first);
    }

    /** The last record is behind the open transaction, and so invisible until that is aborted. */
    private void assertOpenTransactionTimesOut() {
        eventually("the open transaction ends", () -> ledger("read_committed").size() > 2);
        assertThat(ledger("read_committed"))
                .containsExactly("committed-1", "committed-2", "committed-after-the-open-one");
        assertThat(ledger("read_uncommitted")).hasSize(5).contains("aborted", "open");
    }

    private List<String> ledger(String isolation) {
        return kq.output(
                        "consume",
                        "--topic=ledger",
                        "--from-beginning",
                        "--until-end",
                        "--isolation-level=" + isolation)
                .lines()
                .toList();
    }

    /** The pattern has a lookahead and a backreference, which the release accepted. */
    private void assertSchemasValidate() {
        List<String> produce = List.of("produce", "--topic=codes", "--value-subject=codes-value");
        Ran valid = kq.run(produce, "\"aab\"\n");
        assertThat(valid.exitCode()).as(valid.err()).isZero();
        assertThat(kq.run(produce, "\"abb\"\n").err()).contains("pattern");
        assertThat(kq.run(List.of("produce", "--topic=orders"), "plain text\n").err())
                .contains("INVALID_RECORD");
    }

    private void assertReassignmentFinishes(ReleasedState released) throws IOException {
        cluster.node(1).start();
        cluster.node(1).awaitReady();
        eventually(
                "the partition has moved",
                () ->
                        kq.output("topics", "--describe", "--topic=moving")
                                .matches("(?s).*Leader: 1\\s+Replicas: 1\\s+Isr: 1\\s*"));
        released.assertOutputs(kq, command -> command.startsWith("consume --topic moving"));
    }

    /** From the committed offset 1, and not from the offset 2 that the open transaction held. */
    private void assertClassicGroupResumes() {
        assertThat(new ClassicConsumer(cluster.bootstrap(), "classic", "ledger").resume())
                .containsExactly("committed-2", "aborted", "open", "committed-after-the-open-one");
    }

    private static void assertUserLogsIn(NodeProcess node) throws Exception {
        assertThat(topics(node, "SCRAM-SHA-256", "carol-secret")).contains("ledger");
        assertThat(topics(node, "SCRAM-SHA-512", "carol-secret")).contains("ledger");
        assertThatThrownBy(() -> topics(node, "SCRAM-SHA-512", "wrong"))
                .hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    private static Set<String> topics(NodeProcess node, String mechanism, String password)
            throws ExecutionException, InterruptedException {
        String login =
                "%s required username=\"carol\" password=\"%s\";"
                        .formatted(ScramLoginModule.class.getName(), password);
        try (Admin admin =
                Admin.create(
                        Map.of(
                                "bootstrap.servers",
                                node.address(),
                                "security.protocol",
                                "SASL_PLAINTEXT",
                                "sasl.mechanism",
                                mechanism,
                                "sasl.jaas.config",
                                login))) {
            return admin.listTopics().names().get();
        }
    }
}
