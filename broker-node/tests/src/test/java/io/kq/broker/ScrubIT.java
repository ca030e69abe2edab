package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.log.layout.SegmentName;
import io.kq.log.layout.StoreLayout;
import io.kq.protocol.TopicIdPartition;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No client reads anything here: the scrubbers alone find the damage. */
@Tag("slow")
class ScrubIT {

    private static final List<Integer> NODES = List.of(0, 1, 2);

    @TempDir private Path directory;

    @Test
    void everyReplicaIsRepairedInTurnWhetherItLeadsOrFollows() throws Exception {
        try (KafkaCluster cluster =
                        KafkaCluster.start(directory, 3, "log.scrub.bytes.per.second=0");
                Admin admin = cluster.admin();
                KafkaProducer<byte[], byte[]> producer = cluster.producer(Map.of())) {
            NewTopic topic = new NewTopic("t", Map.of(0, NODES)).configs(Map.of("flush", "fsync"));
            Uuid id = admin.createTopics(List.of(topic)).topicId("t").get();
            producer.send(new ProducerRecord<>("t", new byte[300_000])).get();
            byte[] intact = Files.readAllBytes(segment(0, id));
            startScrubbers(admin);

            for (int node : List.of(2, 0, 1)) {
                Path file = segment(node, id);
                awaitIntact(admin, file, intact);
                try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                    open.seek(200_000);
                    open.write(1);
                }
                awaitIntact(admin, file, intact);
            }
            assertThat(producer.send(new ProducerRecord<>("t", new byte[1])).get().offset())
                    .isOne();
            for (int node : NODES) {
                Path partitions = new StoreLayout(directory.resolve("node-" + node)).partitions();
                eventually(
                        "the damaged copy is deleted",
                        () ->
                                StoreLayout.entries(partitions).stream()
                                        .noneMatch(entry -> entry.toString().endsWith(".damaged")));
            }
        }
    }

    private static void startScrubbers(Admin admin) throws Exception {
        List<AlterConfigOp> changes =
                Stream.of(
                                new ConfigEntry("log.scrub.interval", "1s"),
                                new ConfigEntry("log.scrub.bytes.per.second", "8MiB"))
                        .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                        .toList();
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), changes))
                .all()
                .get();
    }

    private static void awaitIntact(Admin admin, Path file, byte[] intact) {
        eventually(file + " is intact", () -> Arrays.equals(Files.readAllBytes(file), intact));
        eventually(
                "all replicas are in sync",
                () ->
                        admin.describeTopics(List.of("t")).allTopicNames().get().values().stream()
                                .allMatch(topic ->
                                        topic.partitions().get(0).isr().size() == NODES.size()));
    }

    private Path segment(int node, Uuid topic) {
        UUID id = new UUID(topic.getMostSignificantBits(), topic.getLeastSignificantBits());
        return new StoreLayout(directory.resolve("node-" + node))
                .directoryOf(new TopicIdPartition(id, 0))
                .resolve(SegmentName.appended(0).fileName());
    }
}
