package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.KqAdmin;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes copy one, while leaders, the source and the controller stop. Not part of CI. */
class MirrorClusterScenario {

    private static final String TOPIC = "orders";

    @TempDir private Path directory;

    @Test
    void theCopyAndItsPromotionSurviveRestartsOnBothSides() throws Exception {
        try (KafkaCluster east = KafkaCluster.start(directory.resolve("east"), 1);
                KafkaCluster west = Operator.startNodes(directory.resolve("west"), 3, directory);
                Side source = Side.of(east);
                Side target = Side.of(west);
                KqAdmin admin = Operator.connect(west)) {
            Operator operator = new Operator(admin, "east");
            source.writeFile(directory, "east");
            source.create(TOPIC, Map.of());
            source.write(TOPIC, "deleted", "a");
            source.admin()
                    .deleteRecords(Map.of(Side.first(TOPIC), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            source.commit("billing", TOPIC, 1);
            assertThat(operator.create(MirrorSelection.ALL).differences()).isEmpty();
            try (KafkaProducer<String, String> producer = source.transactional("writer")) {
                producer.send(Side.record(TOPIC, "aborted")).get();
                operator.awaitEnd(TOPIC, 3);
                int leader = partition(target).leader().id();
                west.stopNode(leader);
                east.stopNode(0);
                east.startNode(0);
                producer.abortTransaction();
                source.write(TOPIC, "b");
                operator.awaitEnd(TOPIC, 5);
                west.startNode(leader);
                eventually("all replicas are in sync", () -> partition(target).isr().size() == 3);

                // A transaction with only an offset holds the promotion in its last step.
                producer.beginTransaction();
                try (KafkaConsumer<String, String> billing =
                        source.consumer(Map.of("group.id", "billing"))) {
                    producer.sendOffsetsToTransaction(
                            Map.of(Side.first(TOPIC), new OffsetAndMetadata(2)),
                            billing.groupMetadata());
                }
                var promotion =
                        admin.mirrors()
                                .run(
                                        "east",
                                        new MirrorCommand.Promote(
                                                List.of(), false, Operator.TIMEOUT));
                var unused =
                        operator.await(TOPIC, one -> one.state() == MirrorPartition.State.SEALED);
                west.stopNode(admin.describeQuorum().join().leader());
                producer.send(Side.record(TOPIC, "c")).get();
                producer.commitTransaction();
                assertThat(promotion.get(2, TimeUnit.MINUTES).partitions())
                        .extracting(MirrorPartition::endOffset)
                        .containsExactly(7L);
            }

            target.write(TOPIC, "d", "e");
            assertThat(target.values(TOPIC)).containsExactly("a", "b", "c", "d", "e");
            assertThat(target.committed("billing", TOPIC)).isEqualTo(2);
            assertThat(operator.verify()).isEmpty();
        }
    }

    private static TopicPartitionInfo partition(Side side) throws Exception {
        return side.admin()
                .describeTopics(List.of(TOPIC))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .partitions()
                .get(0);
    }
}
