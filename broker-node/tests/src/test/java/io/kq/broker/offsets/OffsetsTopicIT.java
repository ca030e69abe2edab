package io.kq.broker.offsets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.protocol.OffsetsTopic;
import io.kq.runtime.Eventually;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The offsets topic on three nodes, as Kafka's Java clients see it. */
@Tag("rotation")
class OffsetsTopicIT {

    private static final String NAME = OffsetsTopic.NAME;
    private static final TopicPartition COMMITS = new TopicPartition(NAME, 0);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final List<String> seen = new ArrayList<>();

    @Test
    void showsEachCommitOnceFromTheFirstLookupOnAndAcrossAFailover(@TempDir Path directory)
            throws Exception {
        try (KafkaCluster cluster =
                        KafkaCluster.start(directory, 3, "auto.create.topics.enable=false");
                Admin admin = cluster.admin();
                KafkaConsumer<byte[], byte[]> consumer =
                        cluster.consumer(Map.of("auto.offset.reset", "earliest"))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 3))).all().get();
            cluster.awaitApplied();
            commit(admin, 1);
            assertThat(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get())
                    .containsExactly("orders");

            consumer.assign(List.of(COMMITS));
            awaitRecords(consumer, "0: g orders-0 = 1");
            commit(admin, 2);
            awaitRecords(consumer, "1: g orders-0 = 2");
            assertReadOnly(cluster, admin);

            int coordinator =
                    admin.describeConsumerGroups(List.of("g"))
                            .all()
                            .get()
                            .values()
                            .iterator()
                            .next()
                            .coordinator()
                            .id();
            cluster.stopNode(coordinator);
            commit(admin, 3);
            awaitRecords(consumer, "2: g orders-0 = 3");

            admin.deleteConsumerGroups(List.of("g")).all().get();
            awaitRecords(consumer, "3: g orders-0 deleted", "4: g deleted");
        }
    }

    private static void commit(Admin admin, long offset) {
        Eventually.eventually(
                "the offset is committed",
                () -> {
                    admin.alterConsumerGroupOffsets(
                                    "g", Map.of(ORDERS, new OffsetAndMetadata(offset)))
                            .all()
                            .get();
                    return true;
                });
    }

    private static void assertReadOnly(KafkaCluster cluster, Admin admin) throws Exception {
        TopicDescription topic =
                requireNonNull(admin.describeTopics(List.of(NAME)).allTopicNames().get().get(NAME));
        assertThat(topic.isInternal()).isTrue();
        assertThat(topic.partitions().get(0).replicas()).hasSize(3);
        AlterConfigOp change =
                new AlterConfigOp(
                        new ConfigEntry("cleanup.policy", "delete"), AlterConfigOp.OpType.SET);
        assertThatThrownBy(
                        admin.incrementalAlterConfigs(
                                                Map.of(
                                                        new ConfigResource(
                                                                ConfigResource.Type.TOPIC, NAME),
                                                        List.of(change)))
                                        .all()
                                ::get)
                .hasMessageContaining("only its min.insync.replicas can be changed");
        assertThatThrownBy(admin.deleteTopics(List.of(NAME)).all()::get)
                .hasMessageContaining("it cannot be deleted");
        assertThatThrownBy(
                        admin.createPartitions(Map.of(NAME, NewPartitions.increaseTo(2))).all()
                                ::get)
                .hasMessageContaining("one partition for each coordination shard");
        assertThatThrownBy(
                        admin.deleteRecords(Map.of(COMMITS, RecordsToDelete.beforeOffset(1))).all()
                                ::get)
                .hasMessageContaining("InvalidTopicException");
        try (var producer = cluster.producer(Map.of())) {
            assertThatThrownBy(
                            producer.send(new ProducerRecord<>(NAME, new byte[1], new byte[1]))
                                    ::get)
                    .hasMessageContaining("InvalidTopicException");
        }
    }

    private void awaitRecords(KafkaConsumer<byte[], byte[]> consumer, String... expected) {
        Eventually.eventually(
                "the records " + List.of(expected),
                () -> {
                    consumer.poll(Duration.ofMillis(50)).forEach(record -> seen.add(text(record)));
                    return seen.size() >= expected.length;
                });
        assertThat(seen).containsExactly(expected);
        seen.clear();
    }

    private static String text(ConsumerRecord<byte[], byte[]> record) {
        ByteBuffer key = ByteBuffer.wrap(record.key());
        boolean isCommit = key.getShort() == 1;
        String subject =
                isCommit ? string(key) + " " + string(key) + "-" + key.getInt() : string(key);
        return record.offset()
                + ": "
                + subject
                + (record.value() == null
                        ? " deleted"
                        : " = " + ByteBuffer.wrap(record.value()).getLong(Short.BYTES));
    }

    private static String string(ByteBuffer bytes) {
        byte[] text = new byte[bytes.getShort()];
        bytes.get(text);
        return new String(text, UTF_8);
    }
}
