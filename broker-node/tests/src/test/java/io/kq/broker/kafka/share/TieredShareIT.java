package io.kq.broker.kafka.share;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A share group reads records that are only in remote storage, and dead-letters one of them. */
@Tag("rotation")
class TieredShareIT {

    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int TRANSACTIONS = 10;

    @Test
    void committedRecordsAreDeliveredFromATimeOnAndCopiedIntoANewDeadLetterTopic(
            @TempDir Path directory) throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        try (KafkaCluster cluster =
                        KafkaCluster.start(
                                directory,
                                1,
                                "remote.storage.url=" + store.toUri(),
                                "remote.upload.interval=100ms",
                                "log.retention.check.interval.ms=100",
                                "share.coordinator.state.topic.num.partitions=1",
                                "errors.deadletterqueue.auto.create.topics.enable=true");
                Admin admin = cluster.admin()) {
            configureGroup(admin);
            upload(cluster, admin);

            assertThat(rejectTheFirst(cluster, 4)).containsExactly(4L, 8L, 12L, 16L);

            eventually("the topic", () -> admin.listTopics().names().get().contains("dlq.jobs"));
            List<String> keys = new ArrayList<>();
            try (KafkaConsumer<byte[], byte[]> reader =
                    cluster.consumer(Map.of("auto.offset.reset", "earliest"))) {
                reader.assign(List.of(new TopicPartition("dlq.jobs", 0)));
                eventually(
                        "the dead letter",
                        () -> {
                            reader.poll(POLL)
                                    .forEach(one -> keys.add(new String(one.key(), UTF_8)));
                            return !keys.isEmpty();
                        });
            }
            assertThat(keys).containsOnly("2");
        }
    }

    private static void configureGroup(Admin admin) throws Exception {
        List<AlterConfigOp> changes =
                Stream.of(
                                new ConfigEntry("share.auto.offset.reset", "by_duration:PT1H"),
                                new ConfigEntry("share.isolation.level", "read_committed"),
                                new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.jobs"),
                                new ConfigEntry(
                                        "errors.deadletterqueue.copy.record.enable", "true"))
                        .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                        .toList();
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        admin.incrementalAlterConfigs(Map.of(group, changes)).all().get();
    }

    /** Each transaction has one record. The first is too old, and the odd ones are aborted. */
    private static void upload(KafkaCluster cluster, Admin admin) throws Exception {
        Map<String, String> configs =
                Map.of(
                        "remote.storage.enable", "true",
                        "retention.ms", "-1",
                        "segment.bytes", "4096",
                        "local.retention.bytes", "1");
        admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 1).configs(configs)))
                .all()
                .get();
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.producer(Map.of("transactional.id", "writer"))) {
            producer.initTransactions();
            for (int i = 0; i < TRANSACTIONS; i++) {
                producer.beginTransaction();
                byte[] key = Integer.toString(i).getBytes(UTF_8);
                Long millis = i == 0 ? Long.valueOf(1) : null;
                producer.send(new ProducerRecord<>("jobs", 0, millis, key, new byte[3000])).get();
                if (i % 2 == 0) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
        eventually(
                "most records are deleted locally",
                () ->
                        admin.listOffsets(Map.of(JOBS, OffsetSpec.earliestLocal()))
                                        .partitionResult(JOBS)
                                        .get()
                                        .offset()
                                > TRANSACTIONS);
    }

    private static List<Long> rejectTheFirst(KafkaCluster cluster, int count) {
        Properties properties = cluster.clientProperties();
        properties.putAll(Map.of("group.id", "workers", "share.acknowledgement.mode", "explicit"));
        List<Long> offsets = new ArrayList<>();
        try (KafkaShareConsumer<byte[], byte[]> member =
                new KafkaShareConsumer<>(
                        properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            member.subscribe(List.of("jobs"));
            eventually(
                    "the committed records",
                    () -> {
                        for (var record : member.poll(POLL)) {
                            member.acknowledge(
                                    record,
                                    offsets.isEmpty()
                                            ? AcknowledgeType.REJECT
                                            : AcknowledgeType.ACCEPT);
                            offsets.add(record.offset());
                        }
                        return offsets.size() >= count;
                    });
            member.commitSync();
        }
        return offsets;
    }
}
