package io.kq.broker.kafka.log;

import static io.kq.broker.kafka.log.Requests.batch;
import static io.kq.broker.kafka.log.Requests.partitions;
import static io.kq.broker.kafka.log.Requests.records;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.MemoryLog;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.FetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FetchHandlerTest {

    private static final int LATEST = 18;
    private static final int BATCH_BYTES = batch("a").remaining();

    private final MemoryLogStore store = new MemoryLogStore();
    private final LogNode node = LogNode.inMemory(store);

    @AfterEach
    void stop() {
        node.close();
        eventually("all slices are closed", () -> store.openSlices() == 0);
    }

    private List<PartitionData> fetch(FetchRequestData request) {
        return partitions(
                node.connect(ApiKeys.FETCH).call(request, LATEST, FetchResponseData.class));
    }

    /** Starts a long poll, and returns when it waits. */
    private CompletableFuture<Reply> startWaiting(
            HandlerDriver connection, FetchRequestData request) {
        CompletableFuture<Reply> reply = connection.start(request.setMaxWaitMs(300_000), LATEST);
        assertStillWaiting(connection, reply);
        return reply;
    }

    private static void assertStillWaiting(
            HandlerDriver connection, CompletableFuture<Reply> reply) {
        for (int i = 0; i < 2; i++) {
            CompletableFuture.runAsync(() -> {}, connection.eventLoop()).join();
        }
        assertThat(reply).isNotDone();
    }

    private static List<PartitionData> await(CompletableFuture<Reply> reply) {
        eventually("the response", reply::isDone);
        return partitions(HandlerDriver.response(reply.join(), LATEST, FetchResponseData.class));
    }

    private static FetchRequestData.FetchPartition partition(FetchRequestData request, int index) {
        return request.topics().get(0).partitions().get(index);
    }

    private MemoryLog log(Requests topic) {
        return (MemoryLog) node.log(topic);
    }

    @TestFactory
    Stream<DynamicTest> eachPartitionGetsItsRecordsOrItsErrorInRequestOrder() {
        return node.everyVersion(
                ApiKeys.FETCH,
                (connection, version) -> {
                    Requests topic = node.topic(4);
                    node.write(topic, batch("a"));
                    node.write(topic, batch("b", "c"));
                    log(topic).removeBefore(1);
                    node.metadata.lead(topic.topic(), 3, 2, List.of(2));

                    FetchResponseData response =
                            connection.call(
                                    topic.fetch(2, 0, 1, 0, 0), version, FetchResponseData.class);

                    List<PartitionData> results = partitions(response);
                    assertThat(results)
                            .map(result -> Errors.forCode(result.errorCode()))
                            .containsExactly(
                                    Errors.NONE,
                                    Errors.NONE,
                                    Errors.OFFSET_OUT_OF_RANGE,
                                    Errors.NOT_LEADER_OR_FOLLOWER,
                                    Errors.UNKNOWN_TOPIC_OR_PARTITION);
                    assertThat(records(results.get(0))).containsExactly("1:b", "2:c");
                    assertThat(results)
                            .map(PartitionData::highWatermark)
                            .containsExactly(3L, 0L, -1L, -1L, -1L);
                    assertThat(results)
                            .map(PartitionData::lastStableOffset)
                            .containsExactly(3L, 0L, -1L, -1L, -1L);
                    assertThat(results.get(0).logStartOffset()).isEqualTo(version >= 5 ? 1 : -1);
                    assertThat(results.get(3).currentLeader().leaderId())
                            .isEqualTo(version >= 16 ? 2 : -1);
                    assertThat(response.nodeEndpoints()).hasSize(version >= 16 ? 1 : 0);
                    assertThat(response.sessionId()).isZero();
                    assertThat(
                                    partitions(
                                            connection.call(
                                                    new Requests("missing", new UUID(9, 9))
                                                            .fetch(0),
                                                    version,
                                                    FetchResponseData.class)))
                            .map(result -> Errors.forCode(result.errorCode()))
                            .containsExactly(
                                    version >= 13
                                            ? Errors.UNKNOWN_TOPIC_ID
                                            : Errors.UNKNOWN_TOPIC_OR_PARTITION);
                });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsUntilMinBytesHaveAccumulated(boolean cold) {
        Requests topic = node.topic(2);
        log(topic).setCold(cold);
        HandlerDriver connection = node.connect(ApiKeys.FETCH);
        CompletableFuture<Reply> reply =
                startWaiting(connection, topic.fetch(0, 0).setMinBytes(3 * BATCH_BYTES));

        node.write(topic, batch("a"), batch("b"));
        assertStillWaiting(connection, reply);
        node.write(topic, batch("c"));

        assertThat(await(reply))
                .map(Requests::records)
                .containsExactly(List.of("0:a", "1:c"), List.of("0:b"));
    }

    @Test
    void returnsWhatItHasWhenTheTimeIsUp() {
        Requests topic = node.topic(2);
        node.write(topic, batch("a"));

        assertThat(fetch(topic.fetch(0, 0).setMinBytes(1 << 20).setMaxWaitMs(20)))
                .map(Requests::records)
                .containsExactly(List.of("0:a"), List.of());
    }

    @Test
    void doesNotWaitForBytesThatCouldNotBeReturned() {
        Requests topic = node.topic(1);
        node.write(topic, batch("a"));
        node.write(topic, batch("b"));
        FetchRequestData request = topic.fetch(0).setMinBytes(1 << 20).setMaxWaitMs(300_000);
        partition(request, 0).setPartitionMaxBytes(BATCH_BYTES);

        assertThat(records(fetch(request).get(0))).containsExactly("0:a");
    }

    @Test
    void onlyTheFirstBatchMayExceedTheLimits() {
        Requests topic = node.topic(3);
        node.write(topic, batch("a"), batch("b"), batch("c"));
        node.write(topic, batch("d"), batch("e"), batch("f"));
        FetchRequestData tinyPartitions = topic.fetch(2, 0, 0);
        IntStream.range(0, 3).forEach(i -> partition(tinyPartitions, i).setPartitionMaxBytes(1));

        assertThat(fetch(tinyPartitions))
                .map(Requests::records)
                .containsExactly(List.of(), List.of("0:b"), List.of());
        assertThat(fetch(topic.fetch(0, 0, 0).setMaxBytes(0)))
                .map(Requests::records)
                .containsExactly(List.of("0:a"), List.of(), List.of());
        assertThat(fetch(topic.fetch(0, 0, 0).setMaxBytes(4 * BATCH_BYTES - 1)))
                .map(Requests::records)
                .containsExactly(List.of("0:a", "1:d"), List.of("0:b"), List.of());
    }

    @Test
    void leaderChangeEndsTheWaitWithAHint() {
        Requests topic = node.topic(1);
        CompletableFuture<Reply> reply = startWaiting(node.connect(ApiKeys.FETCH), topic.fetch(0));

        node.moveLeader(topic);

        PartitionData result = await(reply).get(0);
        assertThat(result.errorCode()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(result.currentLeader().leaderId()).isEqualTo(2);
        assertThat(result.currentLeader().leaderEpoch()).isEqualTo(1);
    }

    @Test
    void disconnectEndsTheWait() {
        HandlerDriver connection = node.connect(ApiKeys.FETCH);
        CompletableFuture<Reply> reply = startWaiting(connection, node.topic(1).fetch(0));

        connection.disconnect("gone");

        eventually("the completion", reply::isDone);
        assertThat(reply.join().records()).isEmpty();
    }

    @Test
    void otherLeaderEpochsAreFenced() {
        Requests topic = node.topic(1);
        node.reelect(topic, List.of(1), List.of(1));
        List<Errors> errors = new ArrayList<>();

        for (int epoch = -1; epoch <= 2; epoch++) {
            FetchRequestData request = topic.fetch(0);
            partition(request, 0).setCurrentLeaderEpoch(epoch);
            errors.add(Errors.forCode(fetch(request).get(0).errorCode()));
        }

        assertThat(errors)
                .containsExactly(
                        Errors.NONE,
                        Errors.FENCED_LEADER_EPOCH,
                        Errors.NONE,
                        Errors.UNKNOWN_LEADER_EPOCH);
    }

    @Test
    void consumerThatReadPastTheEndOfAnEpochIsToldWhereItEnds() {
        Requests topic = node.topic(1);
        node.write(topic, batch("a"));
        node.reelect(topic, List.of(1), List.of(1));
        node.write(topic, batch("b", "c"));
        FetchRequestData diverged = topic.fetch(2).setMaxWaitMs(300_000);
        partition(diverged, 0).setLastFetchedEpoch(0);
        FetchRequestData consistent = topic.fetch(1);
        partition(consistent, 0).setLastFetchedEpoch(0);

        PartitionData result = fetch(diverged).get(0);

        assertThat(result.errorCode()).isZero();
        assertThat(records(result)).isEmpty();
        assertThat(result.divergingEpoch().epoch()).isZero();
        assertThat(result.divergingEpoch().endOffset()).isEqualTo(1);
        assertThat(records(fetch(consistent).get(0))).containsExactly("1:b", "2:c");
    }

    @Test
    void newLeaderServesWhatItKnowsToBeCommittedAndResetsNobody() {
        Requests topic = node.topic(1);
        node.write(topic, batch("a"));
        node.reelect(topic, List.of(1, 2), List.of(1, 2));
        node.write(topic, batch("b"));
        node.reelect(topic, List.of(1, 2), List.of(1, 2));

        PartitionData fromStart = fetch(topic.fetch(0)).get(0);
        PartitionData aheadOfTheHighWatermark = fetch(topic.fetch(2)).get(0);

        assertThat(records(fromStart)).containsExactly("0:a");
        assertThat(fromStart.highWatermark()).isEqualTo(1);
        assertThat(aheadOfTheHighWatermark.errorCode()).isZero();
    }

    @Test
    void leaderThatMayHaveBeenReplacedDoesNotSayOutOfRange() {
        Requests topic = node.topic(1);
        node.reelect(topic, List.of(1, 2), List.of(1, 2));
        assertThat(fetch(topic.fetch(5)).get(0).errorCode())
                .isEqualTo(Errors.OFFSET_OUT_OF_RANGE.code());

        node.registry.updateControllerLost(true);

        eventually(
                "a retriable error",
                () ->
                        fetch(topic.fetch(5)).get(0).errorCode()
                                == Errors.NOT_LEADER_OR_FOLLOWER.code());
    }

    @Test
    void emptyBatchesOfCompactionAreSkippedIfRecordsFollow() {
        Requests topic = node.topic(1);
        log(topic)
                .appendAsFollower(
                        List.of(
                                BatchBytes.of(BatchFilter.placeholder(0, 4, 0)),
                                BatchBytes.of(BatchFilter.placeholder(5, 9, 0))),
                        0);
        node.write(topic, batch("a"));
        FetchRequestData request = topic.fetch(2);
        partition(request, 0).setPartitionMaxBytes(1);

        assertThat(records(fetch(request).get(0))).containsExactly("10:a");
    }

    /** A batch for each letter: r has a record, e is empty, and m replaces a marker. */
    private Requests compacted(String layout) {
        Requests topic = node.topic(1, "cleanup.policy", "compact");
        for (int offset = 0; offset < layout.length(); offset++) {
            char kind = layout.charAt(offset);
            ByteBuffer batch =
                    kind == 'r'
                            ? keyed().putLong(0, offset).putInt(12, 0)
                            : BatchFilter.placeholder(offset, offset, 0, kind == 'm');
            log(topic).appendAsFollower(List.of(BatchBytes.of(batch)), 0);
        }
        node.reelect(topic, List.of(1), List.of(1));
        return topic;
    }

    private static ByteBuffer keyed() {
        RecordBatchBuilder builder = new RecordBatchBuilder(128);
        builder.append(System.currentTimeMillis(), new byte[] {'k'}, new byte[] {'v'});
        return builder.build(CompressionCodec.NONE);
    }

    /** The last offset and the record count of each batch. */
    private static String batches(PartitionData partition) {
        List<String> batches = new ArrayList<>();
        for (var batch : ((MemoryRecords) partition.records()).batches()) {
            batch.ensureValid();
            batches.add(batch.lastOffset() + ":" + batch.countOrNull());
        }
        return String.join(" ", batches);
    }

    @ParameterizedTest
    @CsvSource({
        "rreer, 0, 1000, 0:1 1:1 4:1",
        "rreer, 2, 1000, 4:1",
        "eeerer, 0, 1000, 3:1 5:1",
        "reeeer, 0, 200, 0:1",
        "reeeer, 1, 1, 5:1",
        "rrree, 0, 1000, 0:1 1:1 2:1 4:0",
        "rrree, 3, 1, 4:0",
        "rmemer, 0, 1000, 0:1 4:0 5:1"
    })
    void compactedLogHasGaps(String layout, long offset, int bytesMax, String expected) {
        FetchRequestData request = compacted(layout).fetch(offset);
        partition(request, 0).setPartitionMaxBytes(bytesMax);

        assertThat(batches(fetch(request).get(0))).isEqualTo(expected);
    }

    @Test
    void emptyBatchAtTheEndOfALogDoesNotEndTheWait() {
        Requests topic = compacted("ree");
        CompletableFuture<Reply> reply = startWaiting(node.connect(ApiKeys.FETCH), topic.fetch(1));

        node.write(topic, keyed());

        assertThat(batches(await(reply).get(0))).isEqualTo("3:1");
    }

    /** The high watermark that kafka-go needs to take the response for a timeout. */
    @ParameterizedTest
    @CsvSource({"10, -1, '', 1", "10, 0, 2:0, 3", "11, -1, 2:0, 3", "4, -1, 2:0, 3"})
    void kafkaGoGetsNoEmptyBatchAtTheEndOfALog(
            int version, int sessionEpoch, String expected, long highWatermark) {
        FetchRequestData request = compacted("ree").fetch(1).setSessionEpoch(sessionEpoch);

        PartitionData result =
                partitions(
                                node.connect(ApiKeys.FETCH)
                                        .call(request, version, FetchResponseData.class))
                        .get(0);

        assertThat(batches(result)).isEqualTo(expected);
        assertThat(result.highWatermark()).isEqualTo(highWatermark);
        assertThat(result.lastStableOffset()).isEqualTo(highWatermark);
    }

    @Test
    void zstdTopicNeedsVersionTen() {
        Requests topic = node.topic(1, "compression.type", "zstd");
        node.write(topic, batch("a"));
        HandlerDriver connection = node.connect(ApiKeys.FETCH);

        assertThat(
                        partitions(connection.call(topic.fetch(0), 9, FetchResponseData.class))
                                .get(0)
                                .errorCode())
                .isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE.code());
        assertThat(
                        records(
                                partitions(
                                                connection.call(
                                                        topic.fetch(0),
                                                        10,
                                                        FetchResponseData.class))
                                        .get(0)))
                .containsExactly("0:a");
    }
}
