package io.kq.broker.kafka.log;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchSubscription;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.HealthFinding;
import io.kq.v1.LogServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What clients and operators see while the first object of a partition is damaged. */
@Tag("slow")
class TieredDamageIT {

    private static final TopicPartition PARTITION = new TopicPartition("history", 0);
    private static final int RECORDS = 6;
    private static final int VALUE_BYTES = 3000;

    /** It is inside the value of the first record. */
    private static final int DAMAGED_POSITION = VALUE_BYTES / 2;

    /** A reset to the start would hide that the consumer was told to reset. */
    private static final Map<String, String> RESET_TO_END = Map.of("auto.offset.reset", "latest");

    enum Damage {
        FLIPPED_BIT,
        TRUNCATED,
        MISSING
    }

    @TempDir private Path directory;

    @ParameterizedTest
    @EnumSource
    void readsFailWithoutSkippingUntilTheObjectIsBack(Damage damage) throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        try (KafkaCluster cluster =
                        KafkaCluster.start(
                                directory,
                                1,
                                "remote.storage.url=" + store.toUri(),
                                "remote.upload.interval=100ms",
                                "log.retention.check.interval.ms=100");
                KafkaConsumer<byte[], byte[]> consumer = cluster.consumer(RESET_TO_END)) {
            upload(cluster);
            Path object = firstObject(store);
            byte[] intact = Files.readAllBytes(object);
            apply(damage, object);

            List<Long> offsets = new ArrayList<>();
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            eventually(
                    "the Kafka consumer's fetch has found the damage",
                    () -> {
                        assertThat(poll(consumer, offsets)).as("the position").isZero();
                        return !damageFindings(cluster).isEmpty();
                    });
            assertThat(damageFindings(cluster))
                    .singleElement()
                    .extracting(HealthFinding::getProblem)
                    .asString()
                    .contains(PARTITION.toString());
            eventually(
                    "a gRPC fetch fails",
                    () -> fetch(cluster).getError().getReason().equals("STORAGE_FAULT"));
            assertThat(poll(consumer, offsets)).as("the position").isZero();
            assertThat(offsets).isEmpty();

            Files.write(object, intact);
            eventually("the end is reached", () -> poll(consumer, offsets) == RECORDS);
            assertThat(offsets).isEqualTo(LongStream.range(0, RECORDS).boxed().toList());
            eventually("the finding is gone", () -> damageFindings(cluster).isEmpty());
        }
    }

    private static void upload(KafkaCluster cluster) throws Exception {
        Map<String, String> configs =
                Map.of(
                        "remote.storage.enable", "true",
                        "segment.bytes", "4096",
                        "local.retention.bytes", "1");
        try (Admin admin = cluster.admin();
                KafkaProducer<byte[], byte[]> producer = cluster.producer(Map.of())) {
            NewTopic topic = new NewTopic(PARTITION.topic(), 1, (short) 1).configs(configs);
            admin.createTopics(List.of(topic)).all().get();
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(PARTITION.topic(), new byte[VALUE_BYTES])).get();
            }
            eventually(
                    "the first record is only in the store",
                    () ->
                            admin.listOffsets(Map.of(PARTITION, OffsetSpec.earliestLocal()))
                                            .partitionResult(PARTITION)
                                            .get()
                                            .offset()
                                    > 0);
        }
    }

    /** Waits for a walk during which no manifest is replaced. */
    private static Path firstObject(Path store) {
        List<Path> found = new ArrayList<>();
        eventually(
                "the first object is found",
                () -> {
                    try (Stream<Path> files = Files.walk(store)) {
                        return found.addAll(files.filter(TieredDamageIT::isFirstObject).toList());
                    }
                });
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    private static boolean isFirstObject(Path file) {
        return file.getFileName().toString().matches("0{20}-.*\\.batches");
    }

    private static void apply(Damage damage, Path object) throws IOException {
        byte[] bytes = Files.readAllBytes(object);
        switch (damage) {
            case FLIPPED_BIT -> {
                bytes[DAMAGED_POSITION] ^= 1;
                Files.write(object, bytes);
            }
            case TRUNCATED -> Files.write(object, Arrays.copyOf(bytes, DAMAGED_POSITION));
            case MISSING -> Files.delete(object);
        }
    }

    /** Returns the position after it. */
    private static long poll(KafkaConsumer<byte[], byte[]> consumer, List<Long> offsets) {
        consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
        return consumer.position(PARTITION);
    }

    private static FetchData fetch(KafkaCluster cluster) {
        FetchSubscription fromStart =
                FetchSubscription.newBuilder().setTopic(PARTITION.topic()).setOffset(0).build();
        FetchData data =
                LogServiceGrpc.newBlockingStub(cluster.channel(0))
                        .fetchOnce(
                                FetchOnceRequest.newBuilder().addSubscriptions(fromStart).build())
                        .getData(0);
        assertThat(data.getPlain().getRecordsList()).isEmpty();
        assertThat(data.getNextOffset()).isZero();
        return data;
    }

    private static List<HealthFinding> damageFindings(KafkaCluster cluster) {
        return ClusterServiceGrpc.newBlockingStub(cluster.channel(0))
                .getHealth(GetHealthRequest.getDefaultInstance())
                .getFindingsList()
                .stream()
                .filter(finding -> finding.getCode().equals("remote_object_damaged"))
                .toList();
    }
}
