package io.kq.broker.kafka.log;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.v1.DescribeTiersRequest;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchSubscription;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.PartitionTier;
import io.kq.v1.ReplicaServiceGrpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both protocols read a partition whose records are only in a directory that serves as store. */
@Tag("rotation")
class TieredReadsIT {

    private static final TopicPartition PARTITION = new TopicPartition("history", 0);

    /** Each has one record and a marker. The odd ones are aborted. */
    private static final int TRANSACTIONS = 10;

    private static final long END = 2L * TRANSACTIONS;
    private static final long FIRST_MILLIS = 4_000_000_000L;

    private static KafkaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void upload(@TempDir Path directory) throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        cluster =
                KafkaCluster.start(
                        directory,
                        1,
                        "remote.storage.url=" + store.toUri(),
                        "remote.upload.interval=100ms",
                        "log.retention.check.interval.ms=100");
        admin = cluster.admin();
        Map<String, String> configs =
                Map.of(
                        "remote.storage.enable", "true",
                        "retention.ms", "-1",
                        "segment.bytes", "4096",
                        "local.retention.bytes", "1");
        admin.createTopics(List.of(new NewTopic("history", 1, (short) 1).configs(configs)))
                .all()
                .get();
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.producer(Map.of("transactional.id", "writer"))) {
            producer.initTransactions();
            for (int i = 0; i < TRANSACTIONS; i++) {
                producer.beginTransaction();
                byte[] key = Integer.toString(i).getBytes(UTF_8);
                producer.send(
                                new ProducerRecord<>(
                                        "history", 0, FIRST_MILLIS + i, key, new byte[3000]))
                        .get();
                if (i % 2 == 0) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
        eventually(
                "all is uploaded, and most is deleted locally",
                () ->
                        offset(OffsetSpec.earliestPendingUpload()).offset() == END
                                && offset(OffsetSpec.earliestLocal()).offset() >= END - 4);
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static ListOffsetsResultInfo offset(OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(PARTITION, spec)).partitionResult(PARTITION).get();
    }

    @Test
    void aKafkaConsumerGetsOnlyTheCommittedRecords() {
        List<Long> offsets = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer =
                cluster.consumer(Map.of("isolation.level", "read_committed"))) {
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
            eventually(
                    "the end is reached",
                    () -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(record -> offsets.add(record.offset()));
                        return consumer.position(PARTITION) == END;
                    });
        }

        assertThat(offsets).containsExactly(0L, 4L, 8L, 12L, 16L);
    }

    @Test
    void aGrpcFetchGetsEveryRecord() {
        List<Long> offsets = new ArrayList<>();
        long next = 0;
        for (int round = 0; round < 100 && next < END; round++) {
            FetchData data =
                    LogServiceGrpc.newBlockingStub(cluster.channel(0))
                            .fetchOnce(
                                    FetchOnceRequest.newBuilder()
                                            .addSubscriptions(
                                                    FetchSubscription.newBuilder()
                                                            .setTopic("history")
                                                            .setOffset(next))
                                            .build())
                            .getData(0);
            data.getPlain().getRecordsList().forEach(record -> offsets.add(record.getOffset()));
            next = data.getNextOffset();
        }

        assertThat(offsets)
                .isEqualTo(IntStream.range(0, TRANSACTIONS).mapToObj(i -> 2L * i).toList());
    }

    @Test
    void describeShowsBothTiers() {
        PartitionTier tier =
                ReplicaServiceGrpc.newBlockingStub(cluster.channel(0))
                        .describeTiers(
                                DescribeTiersRequest.newBuilder().setTopic("history").build())
                        .getPartitions(0);

        assertThat(tier.getRemoteEndOffset()).isEqualTo(END);
        assertThat(tier.getRemoteBytes()).isGreaterThan(3000L * TRANSACTIONS);
        assertThat(tier.getLocal().getStartOffset()).isBetween(END - 4, END);
    }

    @Test
    void offsetLookupsSpanBothTiers() throws Exception {
        assertThat(offset(OffsetSpec.earliest()).offset()).isZero();
        assertThat(offset(OffsetSpec.earliestLocal()).offset()).isBetween(END - 4, END);
        assertThat(offset(OffsetSpec.latestTiered()).offset()).isEqualTo(END - 1);
        assertThat(offset(OffsetSpec.earliestPendingUpload()).offset()).isEqualTo(END);
        ListOffsetsResultInfo first = offset(OffsetSpec.forTimestamp(FIRST_MILLIS));
        assertThat(first.timestamp()).isEqualTo(FIRST_MILLIS);
        assertThat(first.leaderEpoch()).contains(0);
    }
}
