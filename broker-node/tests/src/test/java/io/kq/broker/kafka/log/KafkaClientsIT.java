package io.kq.broker.kafka.log;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchSubscription;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.RecordFormat;
import io.kq.v1.Records;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own producer, consumer and admin client, and gRPC beside them, on three nodes. */
@Tag("smoke")
class KafkaClientsIT {

    private static final Duration POLL = Duration.ofMillis(100);

    @TempDir private static Path directory;

    private static KafkaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = KafkaCluster.start(directory, 3);
        admin = cluster.admin();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    /** One partition on all nodes, led by node 0. */
    private static TopicPartition create(String name, Map<String, String> configs)
            throws Exception {
        admin.createTopics(
                        List.of(new NewTopic(name, Map.of(0, List.of(0, 1, 2))).configs(configs)))
                .all()
                .get();
        cluster.awaitApplied();
        return new TopicPartition(name, 0);
    }

    private static ProducerRecord<byte[], byte[]> record(TopicPartition partition, byte[] value) {
        return new ProducerRecord<>(partition.topic(), 0, null, value);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<ConsumerRecord<byte[], byte[]>> consume(
            TopicPartition partition, int count) {
        try (KafkaConsumer<byte[], byte[]> consumer =
                cluster.consumer(Map.of("auto.offset.reset", "earliest"))) {
            consumer.assign(List.of(partition));
            return poll(consumer, count);
        }
    }

    private static List<ConsumerRecord<byte[], byte[]>> poll(
            KafkaConsumer<byte[], byte[]> consumer, int count) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        eventually(
                count + " records",
                () -> {
                    consumer.poll(POLL).forEach(records::add);
                    return records.size() >= count;
                });
        return records;
    }

    private static List<String> values(List<ConsumerRecord<byte[], byte[]>> records) {
        return records.stream()
                .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                .toList();
    }

    private static LogServiceGrpc.LogServiceBlockingStub grpc(int nodeId) {
        return LogServiceGrpc.newBlockingStub(cluster.channel(nodeId));
    }

    private static FetchData fetchByGrpc(TopicPartition partition, RecordFormat format) {
        FetchSubscription.Builder from =
                FetchSubscription.newBuilder().setTopic(partition.topic()).setFormat(format);
        return grpc(1).fetchOnce(FetchOnceRequest.newBuilder().addSubscriptions(from).build())
                .getData(0);
    }

    private static void produceByGrpc(TopicPartition partition, Records records) {
        ProduceOnceRequest request =
                ProduceOnceRequest.newBuilder()
                        .addBatches(
                                ProduceBatch.newBuilder()
                                        .setTopic(partition.topic())
                                        .setPlain(records))
                        .build();
        assertThat(grpc(1).produceOnce(request).getResults(0).getError().getReason()).isEmpty();
    }

    @Test
    void everyCodecAndAcksArrivesInOrder() throws Exception {
        TopicPartition partition = create("codecs", Map.of());
        List<String> sent = new ArrayList<>();
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            for (String acks : List.of("all", "1", "0")) {
                try (KafkaProducer<byte[], byte[]> producer =
                        cluster.producer(
                                Map.of(
                                        "compression.type",
                                        codec,
                                        "acks",
                                        acks,
                                        "batch.size",
                                        2000))) {
                    for (int i = 0; i < 100; i++) {
                        sent.add(codec + " " + acks + " " + i + " padding".repeat(20));
                        var _ = producer.send(record(partition, bytes(sent.get(sent.size() - 1))));
                    }
                }
                eventually(
                        "the end offset",
                        () -> offset(partition, OffsetSpec.latest()) == sent.size());
            }
        }

        assertThat(values(consume(partition, sent.size()))).isEqualTo(sent);
    }

    private static long offset(TopicPartition partition, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
    }

    @Test
    void recordsOfEitherProtocolReadBackIdenticallyByTheOther() throws Exception {
        TopicPartition partition = create("both", Map.of());
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.producer(Map.of("compression.type", "lz4", "linger.ms", 60_000))) {
            RecordHeaders headers = new RecordHeaders();
            headers.add("h", bytes("1")).add("h", null).add("größe", new byte[0]);
            var unused =
                    producer.send(
                            new ProducerRecord<>(
                                    "both", 0, 5L, new byte[0], new byte[] {0, -1}, headers));
            unused =
                    producer.send(
                            new ProducerRecord<>("both", 0, 0L, bytes("tombstone"), (byte[]) null));
            unused = producer.send(new ProducerRecord<>("both", 0, 3L, null, new byte[0]));
        }

        Records byGrpc = fetchByGrpc(partition, RecordFormat.RECORD_FORMAT_PLAIN).getPlain();
        produceByGrpc(partition, byGrpc);

        List<String> expected =
                List.of(
                        "5 [] [0, -1] h=[49] h=null größe=[]",
                        "0 [116, 111, 109, 98, 115, 116, 111, 110, 101] null",
                        "3 null []");
        List<String> byKafka = consume(partition, 6).stream().map(KafkaClientsIT::text).toList();
        assertThat(byKafka.subList(0, 3)).isEqualTo(expected);
        assertThat(byKafka.subList(3, 6)).isEqualTo(expected);
    }

    private static String text(ConsumerRecord<byte[], byte[]> record) {
        StringBuilder text =
                new StringBuilder(
                        record.timestamp()
                                + " "
                                + Arrays.toString(record.key())
                                + " "
                                + Arrays.toString(record.value()));
        record.headers()
                .forEach(header ->
                        text.append(" " + header.key() + "=" + Arrays.toString(header.value())));
        return text.toString();
    }

    @Test
    void topicConfigsApplyToBothProtocols() throws Exception {
        TopicPartition partition =
                create(
                        "configured",
                        Map.of(
                                "compression.type",
                                "zstd",
                                "message.timestamp.type",
                                "LogAppendTime",
                                "flush.messages",
                                "1"));
        long appendTime;
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.producer(Map.of("compression.type", "gzip"))) {
            appendTime =
                    producer.send(new ProducerRecord<>("configured", 0, 5L, null, bytes("kafka")))
                            .get()
                            .timestamp();
        }
        produceByGrpc(
                partition,
                Records.newBuilder()
                        .addRecords(
                                io.kq.v1.Record.newBuilder()
                                        .setValue(ByteString.copyFromUtf8("grpc")))
                        .build());

        List<ConsumerRecord<byte[], byte[]>> records = consume(partition, 2);
        assertThat(values(records)).containsExactly("kafka", "grpc");
        assertThat(records.get(0).timestamp()).isEqualTo(appendTime).isNotEqualTo(5);
        assertThat(
                        BatchBytes.split(
                                fetchByGrpc(partition, RecordFormat.RECORD_FORMAT_PACKED)
                                        .getPacked()
                                        .asReadOnlyByteBuffer()))
                .map(batch -> batch.header().codecId())
                .containsExactly(CompressionCodec.ZSTD.id(), CompressionCodec.ZSTD.id());
    }

    @Test
    void rejectedRecordsFailWithKafkasExceptions() throws Exception {
        TopicPartition partition =
                create(
                        "strict",
                        Map.of(
                                "max.message.bytes",
                                "500",
                                "message.timestamp.before.max.ms",
                                "60000",
                                "cleanup.policy",
                                "compact"));
        try (KafkaProducer<byte[], byte[]> producer = cluster.producer(Map.of())) {
            assertThatThrownBy(producer.send(record(partition, new byte[1000]))::get)
                    .hasCauseInstanceOf(RecordTooLargeException.class);
            assertThatThrownBy(
                            producer.send(
                                            new ProducerRecord<>(
                                                    "strict", 0, 5L, bytes("k"), bytes("v")))
                                    ::get)
                    .hasCauseInstanceOf(InvalidTimestampException.class);
            assertThatThrownBy(producer.send(record(partition, bytes("no key")))::get)
                    .hasCauseInstanceOf(InvalidRecordException.class);

            assertThat(
                            producer.send(new ProducerRecord<>("strict", bytes("k"), null))
                                    .get()
                                    .offset())
                    .isZero();
        }
    }

    @Test
    void adminClientFindsOffsetsDeletesRecordsAndDescribesProducers() throws Exception {
        TopicPartition partition = create("offsets", Map.of());
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.producer(Map.of("linger.ms", 60_000))) {
            for (long timestamp : new long[] {10, 30, 20, 25}) {
                var _ =
                        producer.send(
                                new ProducerRecord<>(
                                        "offsets", 0, timestamp, null, bytes("at " + timestamp)));
            }
        }
        assertThat(offset(partition, OffsetSpec.forTimestamp(11))).isEqualTo(1);
        assertThat(offset(partition, OffsetSpec.maxTimestamp())).isEqualTo(1);

        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(2))).all().get();

        assertThat(offset(partition, OffsetSpec.earliest())).isEqualTo(2);
        assertThat(offset(partition, OffsetSpec.maxTimestamp())).isEqualTo(3);
        assertThat(values(consume(partition, 2))).containsExactly("at 20", "at 25");
        assertThat(
                        admin.describeProducers(List.of(partition))
                                .partitionResult(partition)
                                .get()
                                .activeProducers())
                .map(state -> state.lastSequence())
                .containsExactly(3);
    }

    @Test
    void largeRecordIsReplicatedAndClientsFollowALeaderChange() throws Exception {
        TopicPartition partition =
                create(
                        "moving",
                        Map.of("max.message.bytes", "34000000", "min.insync.replicas", "3"));
        byte[] large = new byte[32 << 20];
        new SplittableRandom(1).nextBytes(large);
        try (KafkaProducer<byte[], byte[]> producer =
                        cluster.producer(
                                Map.of(
                                        "max.request.size",
                                        34_000_000,
                                        "buffer.memory",
                                        40_000_000));
                KafkaConsumer<byte[], byte[]> consumer =
                        cluster.consumer(Map.of("auto.offset.reset", "none"))) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            producer.send(record(partition, large)).get();
            assertThat(Arrays.equals(poll(consumer, 1).get(0).value(), large)).isTrue();

            admin.alterPartitionReassignments(
                            Map.of(
                                    partition,
                                    Optional.of(new NewPartitionReassignment(List.of(1, 2, 0)))))
                    .all()
                    .get();
            List<String> sent = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                sent.add("record " + i);
                var _ = producer.send(record(partition, bytes("record " + i)));
                if (i == 100) {
                    admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).all().get();
                }
            }

            List<ConsumerRecord<byte[], byte[]>> records = poll(consumer, sent.size());
            assertThat(values(records)).isEqualTo(sent);
        }
        eventually(
                "the new leader",
                () ->
                        admin.describeTopics(List.of("moving"))
                                        .allTopicNames()
                                        .get()
                                        .values()
                                        .iterator()
                                        .next()
                                        .partitions()
                                        .get(0)
                                        .leader()
                                        .id()
                                == 1);
        assertThat(Arrays.equals(consume(partition, 1).get(0).value(), large)).isTrue();
    }

    @Test
    void batchesOfBothProtocolsAreRecompressedAtASlowLevel() throws Exception {
        TopicPartition partition =
                create("slow", Map.of("compression.type", "zstd", "compression.zstd.level", "22"));
        produceByGrpc(
                partition,
                Records.newBuilder().addRecords(io.kq.v1.Record.getDefaultInstance()).build());
        try (KafkaProducer<byte[], byte[]> producer = cluster.producer(Map.of())) {
            assertThat(
                            producer.send(new ProducerRecord<>("slow", 0, null, bytes("kafka")))
                                    .get()
                                    .offset())
                    .isEqualTo(1);
        }
    }
}
