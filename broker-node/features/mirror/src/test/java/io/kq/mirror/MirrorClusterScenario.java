package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.KqAdmin;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mirrors with several nodes on one side. {@code system-tests/mirror.sh} runs this. */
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
                var _ = operator.await(TOPIC, one -> one.state() == MirrorPartition.State.SEALED);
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

    @Test
    void offsetsWaitForOutputInANewTopicAndOnAnUnreachableBroker() throws Exception {
        try (KafkaCluster east =
                        KafkaCluster.start(
                                directory.resolve("east"),
                                2,
                                "authorization.enabled=true",
                                "allow.everyone.if.no.acl.found=true");
                KafkaCluster west =
                        Operator.startNodes(
                                directory.resolve("west"),
                                1,
                                directory,
                                "mirror.sync.interval=1m");
                Side source = Side.of(east);
                Side target = Side.of(west);
                KqAdmin admin = Operator.connect(west)) {
            Operator operator = new Operator(admin, "east");
            source.writeFile(directory, "east", "request.timeout.ms=3000");
            createOn(source, TOPIC, 0);
            source.write(TOPIC, "a", "b", "c");
            source.commit("billing", TOPIC, 0);
            operator.create(MirrorSelection.ALL);
            assertThat(operator.verify())
                    .anyMatch(line -> line.startsWith("Every user may READ TOPIC"));
            assertThat(operator.accepting("access").verify()).isEmpty();
            assertThatThrownBy(() -> operator.promote(true))
                    .hasMessageContaining("could lock its consumers");

            createOn(source, "invoices", 1);
            source.write("invoices", "for a");
            source.commit("billing", TOPIC, 1);
            operator.run(new MirrorCommand.Verify(List.of(TOPIC)));
            assertThat(target.committed("billing", TOPIC)).isEqualTo(1);
            assertThat(target.end("invoices")).isEqualTo(1);

            operator.run(new MirrorCommand.Pause());
            source.write("invoices", "for b");
            source.commit("billing", TOPIC, 2);
            east.node(1).closePorts();
            assertThat(operator.verify())
                    .contains("invoices-0 is missing or unavailable on the source.");
            east.stopWithoutDraining(List.of(1));
            operator.resume();
            source.write(TOPIC, "d");
            operator.awaitEnd(TOPIC, 4);
            eventually(
                    "the offsets are reported",
                    () -> operator.verify().toString().contains("held back: invoices-0"));

            operator.run(new MirrorCommand.Failover(List.of(), Operator.TIMEOUT));
            assertThat(target.values("invoices")).containsExactly("for a");
            assertThat(target.committed("billing", TOPIC)).isEqualTo(1);
        }
    }

    private static void createOn(Side side, String topic, int broker) throws Exception {
        side.admin()
                .createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(broker)))))
                .all()
                .get();
        eventually(topic + " has a leader", () -> side.end(topic) == 0);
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
