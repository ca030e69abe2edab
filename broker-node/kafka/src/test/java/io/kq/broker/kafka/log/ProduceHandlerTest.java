package io.kq.broker.kafka.log;

import static io.kq.broker.kafka.log.Requests.batch;
import static io.kq.broker.kafka.log.Requests.partitions;
import static io.kq.broker.kafka.log.Requests.records;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.Batches;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.request.log.RecordSchemas;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.message.ProduceResponseData.PartitionProduceResponse;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.log.PartitionLog;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.SchemaRules;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordFields;
import io.kq.runtime.Clock;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

class ProduceHandlerTest {

    private static final int LATEST = 13;

    @TempDir private static Path directory;

    private static LogNode node;

    @BeforeAll
    static void start() {
        node = LogNode.onDisk(directory);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static PartitionProduceResponse produce(ProduceRequestData request, int version) {
        return partitions(
                        node.connect(ApiKeys.PRODUCE)
                                .call(request, version, ProduceResponseData.class))
                .get(0);
    }

    private static Errors error(Requests topic, int acks, ByteBuffer batch) {
        return Errors.forCode(produce(topic.produce(acks, batch), LATEST).errorCode());
    }

    private static ByteBuffer idempotent(int epoch, int sequence, String... values) {
        return Requests.builder(values).build(CompressionCodec.NONE, 7, (short) epoch, sequence);
    }

    private static ByteBuffer changed(ByteBuffer batch, Consumer<ByteBuffer> change) {
        change.accept(batch);
        return Batches.checksummed(batch);
    }

    private static List<String> stored(Requests topic) {
        return records(
                partitions(
                                node.connect(ApiKeys.FETCH)
                                        .call(topic.fetch(0), 12, FetchResponseData.class))
                        .get(0));
    }

    @TestFactory
    Stream<DynamicTest> eachPartitionGetsItsOwnOutcomeInRequestOrder() {
        return node.everyVersion(
                ApiKeys.PRODUCE,
                (connection, version) -> {
                    Requests topic = node.topic(3, "message.timestamp.type", "LogAppendTime");
                    node.write(topic, batch("a", "b"));
                    node.log(topic).deleteRecords(1);
                    node.metadata.lead(topic.topic(), 2, 2, List.of(2));
                    long before = Clock.system().epochMillis();

                    ProduceResponseData response =
                            connection.call(
                                    topic.produce(
                                            -1,
                                            batch("c"),
                                            ByteBuffer.allocate(0),
                                            batch("d"),
                                            batch("e")),
                                    version,
                                    ProduceResponseData.class);

                    List<PartitionProduceResponse> results = partitions(response);
                    assertThat(results)
                            .map(result -> Errors.forCode(result.errorCode()))
                            .containsExactly(
                                    Errors.NONE,
                                    Errors.INVALID_RECORD,
                                    Errors.NOT_LEADER_OR_FOLLOWER,
                                    Errors.UNKNOWN_TOPIC_OR_PARTITION);
                    assertThat(results)
                            .map(PartitionProduceResponse::baseOffset)
                            .containsExactly(2L, -1L, -1L, -1L);
                    assertThat(results.get(0).logAppendTimeMs()).isGreaterThanOrEqualTo(before);
                    assertThat(results.get(0).logStartOffset()).isEqualTo(version >= 5 ? 1 : -1);
                    assertThat(results.get(2).currentLeader().leaderId())
                            .isEqualTo(version >= 10 ? 2 : -1);
                    assertThat(results.get(2).currentLeader().leaderEpoch())
                            .isEqualTo(version >= 10 ? 1 : -1);
                    assertThat(response.nodeEndpoints())
                            .map(endpoint -> endpoint.port())
                            .isEqualTo(version >= 10 ? List.of(2002) : List.of());
                });
    }

    @Test
    void batchesThatAreCostlyToCheckDelayNoOthers() {
        Requests costly = node.topic(1, "value.schema.validation", "payload");
        Requests ordinary = node.topic(1, "value.schema.validation", "payload");
        CompletableFuture<Void> finished = new CompletableFuture<>();
        RecordSchemas schemas =
                new RecordSchemas() {
                    @Override
                    public boolean check(
                            SchemaRules rules,
                            RecordFields records,
                            boolean refreshed,
                            boolean brief) {
                        if (rules.topic().equals(costly.topic())) {
                            if (brief) {
                                throw new RejectedException(ErrorCode.MESSAGE_TOO_LARGE, "costly");
                            }
                            finished.join();
                        }
                        return refreshed;
                    }

                    @Override
                    public CompletableFuture<?> refresh() {
                        return CompletableFuture.completedFuture(true);
                    }
                };
        node.operations.validateWith(() -> schemas);
        int moreThanWorkers = Runtime.getRuntime().availableProcessors() + 2;
        List<CompletableFuture<Reply>> waiting = new ArrayList<>();
        try {
            for (int i = 0; i < moreThanWorkers; i++) {
                waiting.add(
                        node.connect(ApiKeys.PRODUCE).start(costly.produce(1, batch("a")), LATEST));
            }

            assertThat(error(ordinary, 1, batch("b"))).isEqualTo(Errors.NONE);
            assertThat(waiting).noneMatch(CompletableFuture::isDone);
        } finally {
            finished.complete(null);
        }
        waiting.forEach(CompletableFuture::join);
        assertThat(stored(costly)).hasSize(moreThanWorkers);
    }

    @Test
    void unknownTopicIsNamedByWhatTheRequestHad() {
        Requests missing = new Requests("missing", new UUID(9, 9));

        assertThat(produce(missing.produce(1, batch("a")), 12).errorCode())
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(error(missing, 1, batch("a"))).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
    }

    @Test
    void acksZeroHasNoResponseAndDisconnectsOnAnError() {
        Requests topic = node.topic(1);
        HandlerDriver connection = node.connect(ApiKeys.PRODUCE);

        assertThat(connection.start(topic.produce(0, batch("a")), LATEST).join())
                .isEqualTo(Reply.none());
        Reply failed =
                connection
                        .start(topic.produce(0, batch("b"), batch("no such partition")), LATEST)
                        .join();

        assertThat(failed.body()).isEmpty();
        assertThat(failed.disconnectReason()).isPresent();
        assertThat(stored(topic)).containsExactly("0:a", "1:b");
        assertThat(error(topic, 2, batch("c"))).isEqualTo(Errors.INVALID_REQUIRED_ACKS);
    }

    @Test
    void aRequestWithNullRecordsCanBeRejectedAsAWhole() {
        var request = node.topic(1).produce(2, batch("a"));
        request.topicData().iterator().next().partitionData().get(0).setRecords(null);

        assertThat(produce(request, LATEST).errorCode())
                .isEqualTo(Errors.INVALID_REQUIRED_ACKS.code());
    }

    @Test
    void onlyAcksAllNeedsTheMinimumIsr() {
        Requests topic = node.topic(1, "min.insync.replicas", "2");
        node.reelect(topic, List.of(1, 2), List.of(1));

        assertThat(error(topic, -1, batch("a"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(error(topic, 1, batch("b"))).isEqualTo(Errors.NONE);
        assertThat(node.connect(ApiKeys.PRODUCE).start(topic.produce(0, batch("c")), LATEST).join())
                .isEqualTo(Reply.none());
        assertThat(stored(topic)).as("uncommitted records").isEmpty();

        assertThat(node.log(topic).logEndOffset()).isEqualTo(2);
    }

    @Test
    void retryGetsItsOriginalOffsetAndAGapIsRejected() {
        Requests topic = node.topic(1);

        assertThat(error(topic, -1, idempotent(1, 0, "a", "b"))).isEqualTo(Errors.NONE);
        assertThat(error(topic, 1, idempotent(1, 2, "c"))).isEqualTo(Errors.NONE);
        PartitionProduceResponse retry =
                produce(topic.produce(-1, idempotent(1, 0, "a", "b")), LATEST);

        assertThat(retry.errorCode()).isZero();
        assertThat(retry.baseOffset()).isZero();
        assertThat(retry.logAppendTimeMs()).isEqualTo(-1);
        assertThat(error(topic, -1, idempotent(1, 2, "another producer's")))
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(error(topic, -1, idempotent(1, 4, "gap")))
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(error(topic, -1, idempotent(0, 3, "old")))
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(stored(topic)).containsExactly("0:a", "1:b", "2:c");
    }

    @Test
    void producerContinuesItsSequenceInARecreatedTopic() {
        Requests topic = node.topic(1);

        assertThat(error(topic, -1, idempotent(1, 3, "a", "b"))).isEqualTo(Errors.NONE);
        assertThat(error(topic, -1, idempotent(1, 3, "a", "b"))).isEqualTo(Errors.NONE);
        assertThat(error(topic, -1, idempotent(1, 5, "c"))).isEqualTo(Errors.NONE);

        assertThat(error(topic, -1, idempotent(1, 7, "gap")))
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(error(topic, -1, idempotent(2, 6, "new epoch")))
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(stored(topic)).containsExactly("0:a", "1:b", "2:c");
    }

    @Test
    void batchDoesNotOvertakeOneThatAnEarlierLeaderMayHave() {
        Requests topic = node.topic(1);
        node.reelect(topic, List.of(1), List.of(1));

        assertThat(error(topic, -1, idempotent(1, 4, "b"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(error(topic, -1, idempotent(1, 5, "c"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        assertThat(error(topic, -1, idempotent(1, 3, "a"))).isEqualTo(Errors.NONE);
        assertThat(error(topic, -1, idempotent(1, 4, "b"))).isEqualTo(Errors.NONE);
        assertThat(stored(topic)).containsExactly("0:a", "1:b");
    }

    @Test
    void retryIsAcceptedAsAProducersFirstBatch() {
        Requests topic = node.topic(1);
        node.moveLeader(topic);
        eventually(
                "the leader has moved",
                () -> error(topic, 1, batch("probe")) == Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(error(topic, -1, idempotent(1, 3, "a")))
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        node.reelect(topic, List.of(1), List.of(1));

        assertThat(error(topic, -1, idempotent(1, 3, "a"))).as("a retry").isEqualTo(Errors.NONE);
    }

    @Test
    void unknownOutcomeIsRetriable() {
        Requests topic = node.topic(1);
        node.reelect(topic, List.of(1, 2), List.of(1, 2));
        PartitionProduceResponse timedOut =
                produce(topic.produce(-1, batch("a")).setTimeoutMs(1), LATEST);
        CompletableFuture<Reply> waiting =
                node.connect(ApiKeys.PRODUCE).start(topic.produce(-1, batch("b")), LATEST);
        eventually("the append", () -> node.log(topic).logEndOffset() == 2);

        node.moveLeader(topic);

        PartitionProduceResponse abandoned =
                partitions(
                                HandlerDriver.response(
                                        waiting.join(), LATEST, ProduceResponseData.class))
                        .get(0);
        assertThat(timedOut.errorCode()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND.code());
        assertThat(abandoned.errorCode()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(abandoned.currentLeader().leaderId()).isEqualTo(2);
    }

    @Test
    void requestOfADisconnectedClientIsAppendedButNotAwaited() {
        Requests topic = node.topic(1);
        node.reelect(topic, List.of(1, 2), List.of(1, 2));
        HandlerDriver connection = node.connect(ApiKeys.PRODUCE);
        connection.disconnect("gone");

        CompletableFuture<Reply> reply =
                connection.start(
                        topic.produce(-1, batch("a")).setTimeoutMs(Integer.MAX_VALUE), LATEST);

        eventually("the completion", reply::isDone);
        assertThat(node.log(topic).logEndOffset()).isEqualTo(1);
    }

    @Test
    void batchesKeepTheirOrderWhenSomeGoToAWorker() {
        Requests topic = node.topic(1);
        HandlerDriver connection = node.connect(ApiKeys.PRODUCE);
        List<CompletableFuture<Reply>> replies = new ArrayList<>();

        for (int i = 0; i < 12; i++) {
            String value = "x".repeat(i % 3 == 1 ? 3 << 20 : 100);
            ByteBuffer batch =
                    Requests.builder(value).build(CompressionCodec.ZSTD, 7, (short) 0, i);
            replies.add(connection.start(topic.produce(-1, batch), LATEST));
        }

        assertThat(replies)
                .map(reply ->
                        (int)
                                partitions(
                                                HandlerDriver.response(
                                                        reply.join(),
                                                        LATEST,
                                                        ProduceResponseData.class))
                                        .get(0)
                                        .baseOffset())
                .isEqualTo(IntStream.range(0, 12).boxed().toList());
    }

    @Test
    void invalidBatchesGetKafkasErrorsAndNothingIsStored() {
        Requests topic = node.topic(1, "max.message.bytes", "100000");
        ByteBuffer damaged = batch("abc");
        damaged.put(damaged.limit() - 2, (byte) 'x');
        ByteBuffer two =
                ByteBuffer.allocate(2 * batch("a").remaining())
                        .put(batch("a"))
                        .put(batch("b"))
                        .flip();
        ByteBuffer zstd = Requests.builder("a".repeat(100)).build(CompressionCodec.ZSTD);

        assertThat(error(topic, 1, damaged)).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertThat(error(topic, 1, two)).isEqualTo(Errors.INVALID_RECORD);
        assertThat(error(topic, 1, batch("abc").limit(65))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(
                        error(
                                topic,
                                1,
                                changed(
                                        batch("a"),
                                        b -> b.put(RecordBatchHeader.MAGIC_POSITION, (byte) 1))))
                .isEqualTo(Errors.INVALID_RECORD);
        assertThat(
                        error(
                                topic,
                                1,
                                changed(
                                        batch("a"),
                                        b -> b.put(RecordBatchHeader.SIZE_BYTES, (byte) 100))))
                .isEqualTo(Errors.INVALID_RECORD);
        assertThat(
                        error(
                                topic,
                                1,
                                changed(
                                        batch("a"),
                                        b ->
                                                b.putShort(
                                                        RecordBatchHeader.ATTRIBUTES_POSITION,
                                                        (short) 1))))
                .isEqualTo(Errors.INVALID_RECORD);
        assertThat(
                        error(
                                topic,
                                1,
                                changed(
                                        batch("a"),
                                        b ->
                                                b.putShort(
                                                        RecordBatchHeader.ATTRIBUTES_POSITION,
                                                        (short) 0x20))))
                .isEqualTo(Errors.INVALID_RECORD);
        assertThat(
                        error(
                                topic,
                                1,
                                changed(
                                        batch("a"),
                                        b ->
                                                b.putShort(
                                                        RecordBatchHeader.ATTRIBUTES_POSITION,
                                                        (short) 7))))
                .isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE);
        assertThat(produce(topic.produce(1, zstd), 6).errorCode())
                .isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE.code());
        assertThat(error(topic, 1, batch("x".repeat(100_000)))).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(
                        error(
                                topic,
                                1,
                                Requests.builder("x".repeat(65 << 20))
                                        .build(CompressionCodec.ZSTD)))
                .isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(node.log(topic).logEndOffset()).isZero();
    }

    @Test
    void invalidRecordsAreListed() {
        RecordBatchBuilder mixed = new RecordBatchBuilder(256);
        mixed.append(Clock.system().epochMillis(), new byte[1], null);
        mixed.append(1000, null, null);
        ByteBuffer batch = mixed.build(CompressionCodec.NONE);

        PartitionProduceResponse tooOld =
                produce(
                        node.topic(1, "message.timestamp.before.max.ms", "1d").produce(1, batch),
                        LATEST);
        PartitionProduceResponse keyless =
                produce(node.topic(1, "cleanup.policy", "compact").produce(1, batch), LATEST);

        assertThat(tooOld.errorCode()).isEqualTo(Errors.INVALID_TIMESTAMP.code());
        assertThat(tooOld.recordErrors()).map(record -> record.batchIndex()).containsExactly(1);
        assertThat(keyless.errorCode()).isEqualTo(Errors.INVALID_RECORD.code());
        assertThat(keyless.errorMessage()).contains("has no key");
    }

    @Test
    void batchWithoutAMaxTimestampIsFoundByTime() {
        Requests topic = node.topic(1);

        node.write(
                topic,
                changed(
                        batch("a", "b"),
                        b -> b.putLong(RecordBatchHeader.MAX_TIMESTAMP_POSITION, -1)));

        assertThat(node.log(topic).findByTimestamp(1001, 2))
                .contains(new PartitionLog.TimestampAndOffset(1001, 1));
    }

    @Test
    void flushAfterEveryMessageSyncsBeforeTheAcknowledgement() {
        for (Requests topic :
                List.of(node.topic(1, "flush.messages", "1"), node.topic(1, "flush.ms", "0"))) {
            node.write(topic, batch("a"));

            assertThat(node.log(topic).durableEndOffset()).isEqualTo(1);
        }
    }

    @Test
    void batchThatAnOlderFollowerCannotReceiveNeedsTheUpgrade() {
        ProduceRequestData large =
                node.topic(1, "max.message.bytes", "8MiB").produce(1, batch("x".repeat(5 << 20)));
        node.metadata.metadataVersion(2);
        PartitionProduceResponse result = produce(large, LATEST);
        node.metadata.metadataVersion(3);

        assertThat(produce(large, LATEST).baseOffset()).isZero();
        assertThat(result.errorCode()).isEqualTo(Errors.MESSAGE_TOO_LARGE.code());
        assertThat(result.errorMessage()).contains("kq cluster upgrade");
    }
}
