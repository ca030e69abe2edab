package io.kq.system.release;

import static io.kq.system.transactions.NativeClients.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.KqTransactionalProducer;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.TransactionListing;
import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.embedded.EmbeddedKq;
import io.kq.protocol.TopicPartition;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.system.transactions.NativeClients;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The release's client, which knows nothing of transactions, reads a topic that has them. It needs
 * a build of the release, so it is not named like a test: {@code
 * system-tests/release/rolling-upgrade.sh} runs it.
 */
class ReleasedClientScenario {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final Path release =
            Path.of(
                    Objects.requireNonNull(
                            System.getProperty("kq.release.home"),
                            "-Dkq.release.home must name the release's distribution"));

    @TempDir private Path directory;

    @Test
    void readsEveryRecordAndNoMarker() {
        try (EmbeddedKq node = EmbeddedKq.start();
                NativeClients clients = new NativeClients(node.address(0));
                KqTransactionalProducer producer = clients.producer("t")) {
            clients.createTopics("t");
            write(producer, "t", "a", "b");
            producer.commitTransaction();
            write(producer, "t", "aborted");
            producer.abortTransaction();
            clients.awaitState("t", TransactionListing.State.COMPLETE_ABORT);

            assertThat(consume(node, "")).as("up to a marker").containsExactly("a", "b", "aborted");
            assertThat(consume(node, "--group g")).containsExactly("a", "b", "aborted");
            assertThat(clients.admin().describeGroup("g").join().offsets().values())
                    .extracting(GroupDescription.Offset::offset)
                    .contains(5L);

            write(producer, "t", "open");
            producer.sendOffsetsToTransaction(
                    Map.of(PARTITION, GroupOffset.of(6)), GroupMetadata.withoutMember("g"));
            assertThat(consume(node, "--group g"))
                    .as("with a pending offset")
                    .containsExactly("open");
        }
    }

    private List<String> consume(EmbeddedKq node, String options) {
        Ran ran =
                Shell.in(directory)
                        .run(
                                "'"
                                        + release.resolve("bin/kq")
                                        + "' consume -b "
                                        + node.address(0)
                                        + " --topic t --from-beginning --until-end "
                                        + options);
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return ran.out().lines().toList();
    }
}
