package io.kq.broker.kafka.log;

import static io.kq.broker.kafka.log.Requests.batch;
import static io.kq.broker.kafka.log.Requests.partitions;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.kq.broker.doubles.ManualEnlister.Call;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.log.OpenTransaction;
import io.kq.kafka.shaded.common.message.DescribeProducersResponseData;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.FetchResponseData.AbortedTransaction;
import io.kq.kafka.shaded.common.message.FetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.message.ListOffsetsResponseData;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ProduceResponseData;
import io.kq.kafka.shaded.common.message.ProduceResponseData.PartitionProduceResponse;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersRequestData;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import io.kq.kafka.shaded.common.message.WriteTxnMarkersResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.NodeWatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A partition leader's side of transactions, with a coordinator that the test plays. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionHandlersTest {
    private static final long PRODUCER = 7;
    private static final int VERSION = 12;

    private LogNode node;
    private Requests topic;
    private HandlerDriver producer;

    @BeforeAll
    void start(@TempDir Path directory) {
        node = LogNode.onDisk(directory);
    }

    @BeforeEach
    void createTopic() {
        topic = node.topic(1);
        producer = node.connect(ApiKeys.PRODUCE);
    }

    @AfterAll
    void stop() {
        assertThat(node.coordinator.isIdle()).as("no unexpected request").isTrue();
        node.close();
    }

    private ProduceRequestData request(int epoch, int sequence) {
        ByteBuffer batch =
                Requests.builder("v")
                        .build(CompressionCodec.NONE, PRODUCER, (short) epoch, sequence);
        RecordBatchBuilder.markTransactional(batch);
        return topic.produce(-1, batch).setTransactionalId("tx");
    }

    private CompletableFuture<Reply> send(int epoch, int sequence) {
        return producer.start(request(epoch, sequence), VERSION);
    }

    private static PartitionProduceResponse result(CompletableFuture<Reply> reply) {
        return partitions(HandlerDriver.response(reply.join(), VERSION, ProduceResponseData.class))
                .get(0);
    }

    private static Errors error(CompletableFuture<Reply> reply) {
        return Errors.forCode(result(reply).errorCode());
    }

    /** Opens transaction {@code epoch + 1} with one record. */
    private void begin(int epoch) {
        CompletableFuture<Reply> reply = send(epoch, 0);
        node.coordinator.next().response().complete(epoch + 1);
        assertThat(error(reply)).isEqualTo(Errors.NONE);
    }

    private CompletableFuture<Void> end(int number, int epoch, boolean commit) {
        return node.operations
                .markers((nodeId, partition, marker, epochBumped, timeout) ->
                        CompletableFuture.failedFuture(new AssertionError("led here")))
                .write(
                        new TopicIdPartition(topic.topicId(), 0),
                        new TransactionMarker(PRODUCER, (short) epoch, commit, number),
                        false);
    }

    private PartitionData fetch(long offset, int isolation) {
        FetchRequestData request = topic.fetch(offset).setIsolationLevel((byte) isolation);
        return partitions(node.connect(ApiKeys.FETCH).call(request, 12, FetchResponseData.class))
                .get(0);
    }

    private long offset(long timestamp, int isolation) {
        return node.connect(ApiKeys.LIST_OFFSETS)
                .call(
                        topic.listOffsets(timestamp, -1).setIsolationLevel((byte) isolation),
                        7,
                        ListOffsetsResponseData.class)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .offset();
    }

    private Errors abort(String user, int version, WritableTxnMarker marker) {
        marker.topics()
                .add(
                        new WritableTxnMarkerTopic()
                                .setName(topic.topic())
                                .setPartitionIndexes(List.of(0)));
        WriteTxnMarkersRequestData request =
                new WriteTxnMarkersRequestData()
                        .setMarkers(List.of(marker.setProducerId(PRODUCER)));
        return Errors.forCode(
                new HandlerDriver(
                                new WriteTxnMarkersHandler(node.operations),
                                node.policy.context(user))
                        .call(request, version, WriteTxnMarkersResponseData.class)
                        .markers()
                        .get(0)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .errorCode());
    }

    private static WritableTxnMarker marker(int producerEpoch, int coordinatorEpoch) {
        return new WritableTxnMarker()
                .setProducerEpoch((short) producerEpoch)
                .setCoordinatorEpoch(coordinatorEpoch);
    }

    @Test
    void pipelinedBatchesWaitInOrderForOneConfirmation() {
        List<CompletableFuture<Reply>> replies = List.of(send(0, 0), send(0, 1), send(0, 2));
        Call call = node.coordinator.next();
        assertThat(result(producer.start(topic.produce(-1, batch("other")), VERSION)).baseOffset())
                .as("other producers go on")
                .isZero();

        call.response().complete(1);

        assertThat(replies)
                .extracting(reply -> result(reply).baseOffset())
                .containsExactly(1L, 2L, 3L);
        assertThat(result(send(0, 3)).baseOffset()).isEqualTo(4);
        assertThat(call.transactionalId()).isEqualTo("tx");
        assertThat(call.partition()).isEqualTo(new TopicIdPartition(topic.topicId(), 0));
    }

    @ParameterizedTest
    @CsvSource({"3, true", "11, true", "12, false", "13, false"})
    void theVersionSaysWhoAddsThePartition(int version, boolean verifyOnly) {
        CompletableFuture<Reply> reply = producer.start(request(0, 0), version);
        Call call = node.coordinator.next();
        call.response().complete(1);

        assertThat(call.verifyOnly()).isEqualTo(verifyOnly);
        assertThat(
                        partitions(
                                        HandlerDriver.response(
                                                reply.join(), version, ProduceResponseData.class))
                                .get(0)
                                .errorCode())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, NOT_ENOUGH_REPLICAS", "1, INVALID_PRODUCER_EPOCH"})
    void aConfirmationThatArrivesAfterTheMarkerOpensNothing(int markerEpoch, Errors expected) {
        CompletableFuture<Reply> reply = send(0, 0);
        Call call = node.coordinator.next();
        end(1, markerEpoch, false).join();

        call.response().complete(1);

        assertThat(error(reply)).isEqualTo(expected);
        assertThat(List.of(offset(-1, 0), offset(-1, 1))).containsOnly(1L);
    }

    @ParameterizedTest
    @CsvSource({
        "CONCURRENT_TRANSACTIONS, NOT_ENOUGH_REPLICAS",
        "NOT_COORDINATOR, NOT_ENOUGH_REPLICAS",
        "DEADLINE_EXCEEDED, NOT_ENOUGH_REPLICAS",
        "FENCED_PRODUCER_EPOCH, INVALID_PRODUCER_EPOCH",
        "INVALID_PRODUCER_ID_MAPPING, INVALID_PRODUCER_ID_MAPPING",
        "INVALID_TXN_STATE, INVALID_TXN_STATE"
    })
    void aRejectionByTheCoordinatorAppendsNothing(ErrorCode code, Errors expected) {
        CompletableFuture<Reply> reply = send(0, 0);

        node.coordinator
                .next()
                .response()
                .completeExceptionally(new RejectedException(code, "no").indefinite());

        assertThat(error(reply)).isEqualTo(expected);
        assertThat(node.log(topic).logEndOffset()).isZero();
    }

    @Test
    void aSecondBatchDoesNotOvertakeAFirstThatWasNotConfirmed() {
        node.log(topic).beginAt(0); // The log now accepts any sequence from an unknown producer.
        CompletableFuture<Reply> first = producer.start(request(0, 40), 11);
        node.coordinator
                .next()
                .response()
                .completeExceptionally(new RejectedException(ErrorCode.UNREACHABLE, "no"));
        assertThat(error(first)).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        CompletableFuture<Reply> second = producer.start(request(0, 41), 11);
        node.coordinator.next().response().complete(1);
        assertThat(error(second)).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);

        CompletableFuture<Reply> retry = producer.start(request(0, 40), 11);
        node.coordinator.next().response().complete(1);
        assertThat(error(retry)).isEqualTo(Errors.NONE);
    }

    @Test
    void anOlderProducerContinuesItsSequenceInARecreatedTopic() {
        CompletableFuture<Reply> reply = producer.start(request(0, 40), 11);
        node.coordinator.next().response().complete(1);

        assertThat(error(reply)).isEqualTo(Errors.NONE);
    }

    @Test
    void aSecondBatchDoesNotOvertakeARejectedFirstInANewTopic() {
        CompletableFuture<Reply> first = producer.start(request(0, 0), 11);
        node.coordinator
                .next()
                .response()
                .completeExceptionally(new RejectedException(ErrorCode.UNREACHABLE, "no"));
        assertThat(error(first)).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        CompletableFuture<Reply> second = producer.start(request(0, 1), 11);
        node.coordinator.next().response().complete(1);

        assertThat(error(second)).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(node.log(topic).logEndOffset()).isZero();
    }

    @Test
    void aConfirmationIsVoidAfterALeaderChange() {
        CompletableFuture<Reply> reply = send(0, 0);
        Call call = node.coordinator.next();
        node.reelect(topic, List.of(1), List.of(1));

        call.response().complete(1);

        assertThat(error(reply)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(node.log(topic).logEndOffset()).isZero();
    }

    @Test
    void onlySoManyBatchesOfAProducerWait() {
        List<CompletableFuture<Reply>> replies = new ArrayList<>();
        for (int sequence = 0; sequence <= 65; sequence++) {
            replies.add(send(0, sequence));
        }
        assertThat(result(replies.remove(65)).errorMessage()).contains("too many batches");

        node.coordinator.next().response().complete(1);

        assertThat(replies).extracting(TransactionHandlersTest::error).containsOnly(Errors.NONE);
    }

    @Test
    void readCommittedStopsAtTheLastStableOffsetAndWakesWhenItMoves() {
        node.write(topic, batch("before"));
        begin(0);
        node.write(topic, batch("a", "b", "c"));
        PartitionData stable = fetch(0, 1);
        assertThat(Requests.records(stable)).containsExactly("0:before");
        assertThat(List.of(stable.lastStableOffset(), stable.highWatermark()))
                .containsExactly(1L, 5L);
        assertThat(Requests.records(fetch(0, 0))).hasSize(5);
        assertThat(List.of(offset(-1, 1), offset(-1, 0), offset(1002, 1), offset(1002, 0)))
                .containsExactly(1L, 5L, -1L, 4L);
        CompletableFuture<Reply> waiting =
                node.connect(ApiKeys.FETCH)
                        .start(
                                topic.fetch(1).setIsolationLevel((byte) 1).setMaxWaitMs(300_000),
                                12);
        node.write(topic, batch("more"));
        assertThat(waiting).isNotDone();

        end(1, 1, false).join();

        PartitionData woken =
                partitions(HandlerDriver.response(waiting.join(), 12, FetchResponseData.class))
                        .get(0);
        assertThat(woken.lastStableOffset()).isEqualTo(7);
        assertThat(woken.abortedTransactions())
                .extracting(AbortedTransaction::producerId, AbortedTransaction::firstOffset)
                .containsExactly(tuple(PRODUCER, 1L));
        assertThat(fetch(7, 1).abortedTransactions()).isEmpty();
    }

    @Test
    void aMarkerDecidesNothingUntilItIsReplicated() {
        begin(0);
        node.reelect(topic, List.of(1, 2), List.of(1, 2));

        CompletableFuture<Void> written = end(1, 1, true);
        CompletableFuture<Void> repeated = end(1, 1, true);

        assertThat(node.log(topic).logEndOffset()).isEqualTo(2);
        assertThat(List.of(written, repeated))
                .noneMatch(done -> done.isDone() && !done.isCompletedExceptionally());
        assertThat(fetch(0, 1).lastStableOffset()).isZero();

        node.reelect(topic, List.of(1), List.of(1));
        assertThatThrownBy(written::join).hasCauseInstanceOf(RejectedException.class);
        end(1, 1, true).join();
        assertThat(fetch(0, 1).lastStableOffset()).isEqualTo(2);
    }

    @Test
    void deletingIntoAnOpenTransactionMovesTheLastStableOffsetToTheLogStart() {
        begin(0);
        assertThat(error(send(0, 1))).isEqualTo(Errors.NONE);

        node.log(topic).deleteRecords(1);
        assertThat(offset(-1, 1)).isEqualTo(1);

        end(1, 1, false).join();
        assertThat(fetch(1, 1).abortedTransactions()).hasSize(1);
    }

    @Test
    void aMarkerForADeletedTopicSaysSo() {
        node.metadata.delete(topic.topic());

        assertThatThrownBy(end(1, 1, true)::join)
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.TOPIC_NOT_FOUND));
    }

    @Test
    void aTransactionalBatchNeedsAnAuthorizedTransactionalId() {
        node.policy.allow("ann", AclOperation.WRITE, Resource.topic(topic.topic()));
        HandlerDriver ann = node.connect(ApiKeys.PRODUCE, "ann");
        assertThat(error(ann.start(request(0, 0), VERSION)))
                .isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertThat(error(producer.start(request(0, 0).setTransactionalId(null), VERSION)))
                .isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);

        node.policy.allow("ann", AclOperation.WRITE, Resource.transactionalId("tx"));
        producer = ann;
        begin(0);
    }

    @Test
    void nothingTransactionalIsWrittenBelowMetadataVersion4(@TempDir Path directory) {
        LogNode shared = node;
        try (LogNode old = LogNode.onDisk(directory)) {
            node = old;
            old.metadata.metadataVersion(3);
            createTopic();

            assertThat(result(send(0, 0)).errorMessage()).contains("kq cluster upgrade");
            assertThatThrownBy(end(1, 1, true)::join).hasMessageContaining("kq cluster upgrade");
            assertThat(old.log(topic).logEndOffset()).isZero();
        } finally {
            node = shared;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOperatorFindsAndAbortsAHangingTransaction(int version) {
        end(1, 1, true).join();
        begin(1);
        DescribeProducersResponseData.ProducerState described =
                node.connect(ApiKeys.DESCRIBE_PRODUCERS)
                        .call(topic.describeProducers(), 0, DescribeProducersResponseData.class)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .activeProducers()
                        .get(0);
        assertThat(described.currentTxnStartOffset()).isEqualTo(1);
        assertThat(described.coordinatorEpoch()).isEqualTo(1);

        assertThat(abort("ann", version, marker(1, 1)))
                .isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(abort(TestPolicy.ROOT, version, marker(0, 1)))
                .isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(abort(TestPolicy.ROOT, version, marker(1, 0)))
                .isEqualTo(Errors.TRANSACTION_COORDINATOR_FENCED);
        assertThat(abort(TestPolicy.ROOT, version, marker(1, 1).setTransactionResult(true)))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(offset(-1, 1)).isEqualTo(1);

        assertThat(abort(TestPolicy.ROOT, version, marker(1, 1))).isEqualTo(Errors.NONE);
        assertThat(offset(-1, 1)).isEqualTo(3);
        assertThat(node.policy.auditLines())
                .anyMatch(line -> line.contains("producer 7 epoch 1 in " + topic.topic()));
    }

    @Test
    void theNodeListsAndAbortsTheTransactionsThatItLeads() {
        begin(0);
        OpenTransaction open =
                new OpenTransaction(
                        new TopicIdPartition(topic.topicId(), 0), PRODUCER, (short) 0, -1, 0);
        assertThat(node.operations.producers().openTransactions()).contains(open);

        node.operations.producers().abort(open).join();

        assertThat(node.operations.producers().openTransactions()).doesNotContain(open);
    }

    @Test
    void anUnknownIsolationLevelIsRejected() {
        assertThat(Errors.forCode(fetch(0, 2).errorCode())).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void aBugInTheLogIsReportedToEveryHeldBatch() {
        // A log in memory throws UnsupportedOperationException for a transactional batch.
        try (LogNode broken = LogNode.inMemory(new MemoryLogStore())) {
            topic = broken.topic(1);
            producer = broken.connect(ApiKeys.PRODUCE);
            NodeWatch.expectBug(UnsupportedOperationException.class, () -> failBatches(broken));
        }
    }

    private void failBatches(LogNode broken) {
        List<CompletableFuture<Reply>> replies = List.of(send(0, 0), send(0, 1), send(0, 2));
        eventually(
                "a response to each",
                () -> {
                    while (!broken.coordinator.isIdle()) {
                        broken.coordinator.next().response().complete(1);
                    }
                    return replies.stream().allMatch(CompletableFuture::isDone);
                });
        assertThat(replies).allMatch(reply -> error(reply) != Errors.NONE);
    }

    @Test
    void onlyALogWithABatchOfTheProducerAcceptsAStaleConfirmation() {
        CompletableFuture<Reply> first = send(0, 0);
        Call call = node.coordinator.next();
        assertThat(call.acceptsStale()).isFalse();
        call.response().complete(1);
        assertThat(error(first)).isEqualTo(Errors.NONE);
        end(1, 0, true).join();

        CompletableFuture<Reply> second = send(0, 1);
        call = node.coordinator.next();
        assertThat(call.acceptsStale()).isTrue();
        call.response().complete(2);
        assertThat(error(second)).isEqualTo(Errors.NONE);
    }
}
