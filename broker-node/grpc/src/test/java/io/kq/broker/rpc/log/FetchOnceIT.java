package io.kq.broker.rpc.log;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.MemoryLog;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.partition.PartitionLeader;
import io.kq.protocol.TopicIdPartition;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchOnceResponse;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.ListOffsetsResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.OffsetQuery;
import io.kq.v1.RecordFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Questions with one answer: for records, and for offsets. */
class FetchOnceIT {

    private static final RecordFormat PACKED = RecordFormat.RECORD_FORMAT_PACKED;
    private static final RecordFormat PLAIN = RecordFormat.RECORD_FORMAT_PLAIN;

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final MemoryLogStore store = new MemoryLogStore();
    private final TestNode node = TestNode.start(1, metadata, store, 64 << 20);
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final ProduceClient producer = new ProduceClient(node);
    private UUID topic = new UUID(0, 0);

    @BeforeEach
    void makeTopic() {
        topic = topic("t", 2);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        producer.close();
        eventually("all slices closed", () -> store.openSlices() == 0);
        node.close();
        assertThat(node.faults).isEmpty();
    }

    private UUID topic(String name, int partitions) {
        int[] leaders = new int[partitions];
        java.util.Arrays.fill(leaders, 1);
        UUID id = metadata.topic(name, Map.of(), leaders);
        for (int i = 0; i < partitions; i++) {
            int p = i;
            eventually(
                    "leads", () -> node.registry.route(name, p, null) instanceof PartitionLeader);
        }
        return id;
    }

    private ManagedChannel channel() {
        ManagedChannel channel = node.channel();
        clients.add(channel::shutdownNow);
        return channel;
    }

    private void produce(int partition, String... values) {
        producer.await(producer.sendPacked("t", partition, values));
    }

    private MemoryLog log(int partition) {
        return store.log(new TopicIdPartition(topic, partition));
    }

    private static FetchOnceRequest.Builder once(int waitMillis) {
        return FetchOnceRequest.newBuilder()
                .setMaxWaitMs(waitMillis)
                .addSubscriptions(FetchClient.subscription(1, "t", 0, 0, PLAIN))
                .addSubscriptions(FetchClient.subscription(2, "t", 1, 0, PACKED));
    }

    @Test
    void fetchOnceAnswersAtOnceWithoutAWait() {
        LogServiceGrpc.LogServiceBlockingStub stub = LogServiceGrpc.newBlockingStub(channel());
        FetchOnceResponse empty = stub.fetchOnce(once(0).build());
        assertThat(empty.getDataList()).hasSize(2).noneMatch(FetchData::hasError);
        assertThat(empty.getData(0).getNextOffset()).isZero();
        produce(0, "a", "b");
        produce(1, "c");
        FetchOnceResponse full = stub.fetchOnce(once(0).build());
        assertThat(full.getData(0).getPlain().getRecordsCount()).isEqualTo(2);
        assertThat(full.getData(0).getNextOffset()).isEqualTo(2);
        assertThat(full.getData(1).getPacked().size()).isPositive();
        FetchOnceResponse missing =
                stub.fetchOnce(
                        once(60_000)
                                .addSubscriptions(FetchClient.subscription(3, "nope", 0, 0, PLAIN))
                                .build());
        assertThat(missing.getDataList())
                .anyMatch(d -> d.getError().getReason().equals("TOPIC_NOT_FOUND"));
    }

    @Test
    void fetchOnceWaitsForTheFirstByte() throws Exception {
        LogServiceGrpc.LogServiceBlockingStub stub = LogServiceGrpc.newBlockingStub(channel());
        CompletableFuture<FetchOnceResponse> answer =
                CompletableFuture.supplyAsync(() -> stub.fetchOnce(once(600_000).build()));
        produce(0, "a");
        assertThat(answer.get().getDataList()).anyMatch(d -> d.getPlain().getRecordsCount() == 1);
    }

    /** Rule 39. */
    @Test
    void fetchOnceTellsWhatWasLostToo() {
        FetchOnceRequest.Builder request = FetchOnceRequest.newBuilder();
        for (int offset = 0; offset < 3; offset++) {
            request.addSubscriptions(
                    FetchClient.subscription(offset, "t", 0, offset, PACKED).setLastEpoch(0));
        }
        produce(0, "a");
        FetchOnceResponse response =
                LogServiceGrpc.newBlockingStub(channel()).fetchOnce(request.build());
        assertThat(response.getDataList())
                .extracting(data -> data.getError().getMetadataOrDefault("diverged_at", ""))
                .containsExactly("", "", "1");
    }

    @Test
    void fetchOnceKeepsToItsBound() {
        for (int i = 0; i < 10; i++) {
            produce(0, "x".repeat(1000));
            produce(1, "y".repeat(1000));
        }
        FetchOnceResponse some =
                LogServiceGrpc.newBlockingStub(channel())
                        .fetchOnce(once(0).setMaxBytes(5_000).build());
        assertThat(some.getSerializedSize()).isBetween(3_000, 6_000);
    }

    @Test
    void listsOffsets() {
        produce(0, "a", "b");
        produce(0, "c");
        log(0).removeBefore(2);
        ListOffsetsResponse response =
                LogServiceGrpc.newBlockingStub(channel())
                        .listOffsets(
                                ListOffsetsRequest.newBuilder()
                                        .addQueries(query().setEarliest(true))
                                        .addQueries(query().setLatest(true))
                                        .addQueries(query().setTimestampMs(900))
                                        .addQueries(query().setTimestampMs(5_000))
                                        .addQueries(query())
                                        .addQueries(query().setTopic("nope").setLatest(true))
                                        .build());
        assertThat(response.getAnswersList())
                .extracting(OffsetAnswer::getOffset)
                .containsExactly(2L, 3L, 2L, -1L, -1L, -1L);
        assertThat(response.getAnswers(2).getTimestampMs()).isEqualTo(1000);
        assertThat(response.getAnswersList())
                .extracting(a -> a.getError().getReason())
                .containsExactly("", "", "", "", "INVALID_ARGUMENT", "TOPIC_NOT_FOUND");
    }

    private static OffsetQuery.Builder query() {
        return OffsetQuery.newBuilder().setTopic("t");
    }
}
