package io.kq.broker.rpc.log;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.request.log.OpenTransaction;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.Clock;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchSubscription;
import io.kq.v1.IsolationLevel;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetQuery;
import io.kq.v1.ProduceBatch;
import io.kq.v1.RecordFormat;
import io.kq.v1.WriteAbortMarkerRequest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Transactions over gRPC. Node 2 leads; the clients and the coordinator are on node 1. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionsIT {
    private static final long PRODUCER = 7;
    private static final IsolationLevel COMMITTED = IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED;
    private static final IsolationLevel ALL = IsolationLevel.ISOLATION_LEVEL_UNSPECIFIED;

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private TestNode one;
    private TestNode two;
    private ManagedChannel channel;
    private ProduceClient producer;
    private int topicCount;
    private String topic;
    private UUID topicId;

    @BeforeAll
    void start(@TempDir Path directory) {
        LogStore store =
                LogStore.open(
                        directory,
                        LogStoreConfig.defaults(),
                        Clock.system(),
                        (where, cause) -> two.faults.add(where + ": " + cause));
        one = TestNode.start(1, metadata);
        two = TestNode.start(2, metadata, store, 64 << 20);
        one.knows(two);
        channel = one.channel();
        producer = new ProduceClient(one);
    }

    @BeforeEach
    void createTopic() {
        topic = "t" + topicCount++;
        topicId = metadata.topic(topic, Map.of(), 2);
        eventually("leads", () -> two.registry.route(topic, 0, null) instanceof PartitionLeader);
    }

    @AfterAll
    void stop() {
        producer.close();
        channel.shutdownNow();
        one.close();
        two.close();
        assertThat(two.faults).isEmpty();
    }

    private LogServiceGrpc.LogServiceBlockingStub stub() {
        return LogServiceGrpc.newBlockingStub(channel);
    }

    private ProduceBatch.Builder plain(int epoch, int sequence) {
        return producer.batch(topic, 0)
                .setTransactionalId("tx")
                .setPlain(
                        ProduceClient.plain("v").toBuilder()
                                .setProducerId(PRODUCER)
                                .setProducerEpoch(epoch)
                                .setBaseSequence(sequence));
    }

    private static ByteString packed(int epoch, int sequence) {
        RecordBatchBuilder builder = new RecordBatchBuilder(128);
        builder.append(1000, null, new byte[500]);
        ByteBuffer batch = builder.build(CompressionCodec.LZ4, PRODUCER, (short) epoch, sequence);
        RecordBatchBuilder.markTransactional(batch);
        return ByteString.copyFrom(batch);
    }

    /** Opens transaction {@code epoch + 1} with a plain and a packed batch. */
    private void begin(int epoch) {
        long first = producer.send(plain(epoch, 0));
        long second = producer.send(plain(epoch, 0).setPacked(packed(epoch, 1)));
        two.coordinator.next().response().complete(epoch + 1);
        assertThat(producer.await(first).getError().getReason()).isEmpty();
        assertThat(producer.await(second).getBaseOffset())
                .isEqualTo(producer.await(first).getBaseOffset() + 1);
    }

    private CompletableFuture<Void> end(int number, boolean commit) {
        return one.operations
                .markers(new GrpcRemoteMarkers(one))
                .write(
                        new TopicIdPartition(topicId, 0),
                        new TransactionMarker(PRODUCER, (short) number, commit, number),
                        true);
    }

    private FetchSubscription.Builder subscription(RecordFormat format, IsolationLevel isolation) {
        return FetchClient.subscription(1, topic, 0, 0, format).setIsolation(isolation);
    }

    /** The offsets of the records, as a client that knows nothing of transactions finds them. */
    private static List<Long> offsets(List<FetchData> data) {
        List<Long> offsets = new ArrayList<>();
        for (FetchData part : data) {
            part.getPlain().getRecordsList().forEach(record -> offsets.add(record.getOffset()));
            ByteBuffer batches = part.getPacked().asReadOnlyByteBuffer();
            while (batches.hasRemaining()) {
                RecordReader reader = RecordReader.openNext(batches, 1 << 20);
                while (!reader.isControl() && reader.advance()) {
                    offsets.add(reader.offset());
                }
            }
        }
        return offsets;
    }

    private List<Long> fetchOnce(RecordFormat format, IsolationLevel isolation) {
        return offsets(
                stub().fetchOnce(
                                FetchOnceRequest.newBuilder()
                                        .addSubscriptions(subscription(format, isolation))
                                        .build())
                        .getDataList());
    }

    private long latest(IsolationLevel isolation) {
        OffsetQuery.Builder query =
                OffsetQuery.newBuilder().setTopic(topic).setLatest(true).setIsolation(isolation);
        return stub().listOffsets(ListOffsetsRequest.newBuilder().addQueries(query).build())
                .getAnswers(0)
                .getOffset();
    }

    private static void awaitPosition(FetchClient consumer, long offset) {
        eventually(
                "position " + offset,
                () -> consumer.data.stream().anyMatch(part -> part.getNextOffset() == offset));
    }

    @ParameterizedTest
    @EnumSource(names = {"RECORD_FORMAT_PLAIN", "RECORD_FORMAT_PACKED"})
    void theBrokerRemovesAbortedRecordsAndEveryConsumerPassesTheMarkers(RecordFormat format) {
        try (FetchClient committed = new FetchClient(one);
                FetchClient all = new FetchClient(one)) {
            committed.subscribe(subscription(format, COMMITTED), 1 << 20);
            all.subscribe(subscription(format, ALL), 1 << 20);
            begin(0);
            end(1, false).join();
            awaitPosition(committed, 3);
            begin(1);
            awaitPosition(all, 5);
            assertThat(List.of(latest(COMMITTED), latest(ALL))).containsExactly(3L, 5L);
            assertThat(fetchOnce(format, COMMITTED)).isEmpty();

            end(2, true).join();

            awaitPosition(committed, 6);
            awaitPosition(all, 6);
            assertThat(offsets(committed.data))
                    .containsExactly(3L, 4L)
                    .isEqualTo(fetchOnce(format, COMMITTED));
            assertThat(offsets(all.data))
                    .containsExactly(0L, 1L, 3L, 4L)
                    .isEqualTo(fetchOnce(format, ALL));
        }
    }

    @Test
    void aRejectionByTheCoordinatorReachesTheProducer() {
        long sent = producer.send(plain(0, 0));

        two.coordinator
                .next()
                .response()
                .completeExceptionally(
                        new RejectedException(ErrorCode.FENCED_PRODUCER_EPOCH, "fenced"));

        assertThat(producer.await(sent).getError().getReason()).isEqualTo("FENCED_PRODUCER_EPOCH");
        assertThat(producer.await(sent).getError().getDefinite()).isTrue();
    }

    @Test
    void theTransactionalIdAndTheBatchMustAgree() {
        List<ProduceBatch.Builder> invalid =
                List.of(
                        plain(0, 0).setPlain(ProduceClient.plain("no producer")),
                        plain(0, 0)
                                .setPacked(
                                        ProduceClient.packed(
                                                CompressionCodec.NONE,
                                                PRODUCER,
                                                0,
                                                "no attribute")),
                        producer.batch(topic, 0).setPacked(packed(0, 0)),
                        plain(0, 0).setTransactionalId("x".repeat(1001)),
                        plain(0, 0)
                                .setPacked(
                                        ByteString.copyFrom(
                                                new TransactionMarker(PRODUCER, (short) 0, true, 1)
                                                        .toBatch(0)
                                                        .toContiguous())));

        assertThat(invalid)
                .extracting(batch -> producer.await(producer.send(batch)).getError().getReason())
                .containsOnly("INVALID_ARGUMENT");
    }

    @Test
    void anOperatorFindsAndAbortsAHangingTransaction() {
        begin(0);
        OpenTransaction hanging = two.operations.producers().openTransactions().get(0);
        WriteAbortMarkerRequest.Builder abort =
                WriteAbortMarkerRequest.newBuilder()
                        .setTopic(topic)
                        .setProducerId(hanging.producerId())
                        .setCoordinatorEpoch(hanging.coordinatorEpoch());
        assertThatThrownBy(() -> stub().writeAbortMarker(abort.setProducerEpoch(1).build()))
                .hasMessageContaining("has epoch 0, not 1");

        stub().writeAbortMarker(abort.setProducerEpoch(hanging.producerEpoch()).build());

        assertThat(latest(COMMITTED)).isEqualTo(3);
        assertThat(fetchOnce(RecordFormat.RECORD_FORMAT_PLAIN, COMMITTED)).isEmpty();
    }

    @Test
    void anotherNodeFindsOnlyACommitThatNothingFollows() {
        GrpcRemoteMarkers remote = new GrpcRemoteMarkers(one);
        List<TopicIdPartition> partitions = List.of(new TopicIdPartition(topicId, 0));
        Supplier<Set<TransactionMarker>> found =
                () -> remote.findCommits(2, partitions, Set.of(PRODUCER)).join();
        begin(0);
        end(1, true).join();
        assertThat(found.get())
                .containsExactly(new TransactionMarker(PRODUCER, (short) 1, true, 1));
        assertThat(remote.findCommits(2, partitions, Set.of(PRODUCER + 1)).join()).isEmpty();

        begin(1);
        assertThat(found.get()).isEmpty();
        end(2, false).join();
        assertThat(found.get()).isEmpty();

        List<TopicIdPartition> absent = List.of(new TopicIdPartition(topicId, 1));
        assertThat(remote.findCommits(2, absent, Set.of(PRODUCER)))
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableOfType(ExecutionException.class);
        assertThat(two.operations.lastCommits().find(absent, Set.of(PRODUCER)))
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withMessageContaining("is not open");
    }
}
