package io.kq.broker.kafka.share;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.HoldDescription;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The holds on a compacted topic with three replicas. */
@Tag("slow")
class ReplicaHoldsIT {

    @Test
    void followersCompactAndRemovingAStoppedOneEndsItsHold(@TempDir Path directory)
            throws Exception {
        try (KafkaCluster cluster = KafkaCluster.start(directory, 3, "log.cleaner.backoff.ms=100");
                Admin kafka = cluster.admin();
                KqAdmin admin = KqAdmin.open(ClientConfig.of("127.0.0.1:" + cluster.port(0)));
                var producer = cluster.producer(Map.of())) {
            eventually("three brokers", () -> kafka.describeCluster().nodes().get().size() == 3);
            Map<String, String> configs =
                    Map.of("cleanup.policy", "compact", "segment.bytes", "4096");
            kafka.createTopics(
                            List.of(
                                    new NewTopic("state", Map.of(0, List.of(0, 1, 2)))
                                            .configs(configs)))
                    .all()
                    .get();
            for (int i = 0; i < 4; i++) {
                producer.send(new ProducerRecord<>("state", new byte[1], new byte[3_000])).get();
            }

            // At least one follower is not the controller, and has to ask another node.
            for (int follower : List.of(1, 2)) {
                eventually(
                        "compaction on node " + follower,
                        () -> hasCompacted(cluster.dataDirectory(follower)));
            }

            cluster.stopNode(2);
            eventually("the hold", () -> !admin.describeHolds("state").join().isEmpty());
            HoldDescription hold = admin.describeHolds("state").join().get(0);
            assertThat(hold.release())
                    .isEqualTo("kq reassign --execute --topic state --partition 0 --replicas 0,1");
            assertThat(hold.consequence()).contains("one replica fewer");

            kafka.alterPartitionReassignments(
                            Map.of(
                                    new TopicPartition("state", 0),
                                    Optional.of(new NewPartitionReassignment(List.of(0, 1)))))
                    .all()
                    .get();
            eventually("no hold", () -> admin.describeHolds("state").join().isEmpty());
        }
    }

    private static boolean hasCompacted(Path dataDirectory) throws IOException {
        try (Stream<Path> files = Files.walk(dataDirectory)) {
            return files.anyMatch(
                    file -> file.getFileName().toString().matches("\\d+\\.\\d+\\.log"));
        } catch (UncheckedIOException replacedMeanwhile) {
            return false;
        }
    }
}
