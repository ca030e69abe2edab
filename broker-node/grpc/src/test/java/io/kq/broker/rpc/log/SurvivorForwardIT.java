package io.kq.broker.rpc.log;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.PartitionLeader;
import io.kq.metadata.image.PartitionImage;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.OffsetQuery;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ReadSource;
import io.kq.v1.RecordFormat;
import io.kq.v1.Records;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 has no replica. Node 2 led the partition and is dead, and node 3 has two records. */
class SurvivorForwardIT {

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final TestNode entry = TestNode.start(1, metadata);
    private final TestNode leader = TestNode.start(2, metadata);
    private final TestNode survivor = TestNode.start(3, metadata);
    private final ManagedChannel channel = entry.channel();
    private final LogServiceGrpc.LogServiceBlockingStub stub =
            LogServiceGrpc.newBlockingStub(channel);

    @BeforeEach
    void loseTheLeaderAndTheQuorum() {
        entry.knows(leader);
        entry.knows(survivor);
        metadata.topic("t", Map.of(), 3);
        eventually("leads", () -> survivor.registry.route("t", 0, null) instanceof PartitionLeader);
        Records.Builder records = Records.newBuilder();
        for (String value : List.of("a", "b")) {
            records.addRecordsBuilder().setValue(ByteString.copyFromUtf8(value));
        }
        ProduceOnceRequest.Builder request = ProduceOnceRequest.newBuilder();
        request.addBatchesBuilder().setTopic("t").setPlain(records);
        assertThat(stub.produceOnce(request.build()).getResults(0).hasError()).isFalse();
        metadata.lead("t", 0, 2, List.of(2, 3), List.of(2, 3));
        leader.kill();
        entry.registry.updateControllerLost(true);
        survivor.registry.updateControllerLost(true);
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        for (TestNode node : List.of(entry, leader, survivor)) {
            node.close();
            assertThat(node.faults).isEmpty();
        }
    }

    private OffsetAnswer latest() {
        ListOffsetsRequest.Builder request = ListOffsetsRequest.newBuilder();
        request.addQueriesBuilder().setTopic("t").setLatest(true).setAllowStale(true);
        return stub.listOffsets(request.build()).getAnswers(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, PartitionImage.NO_LEADER})
    void readsGoToTheSurvivorAndAStreamEndsAfterItsLastRecord(int leaderId) {
        metadata.lead("t", 0, leaderId, List.of(2, 3), List.of(2));
        eventually(
                "the survivor answers",
                () ->
                        latest().getSource() == ReadSource.READ_SOURCE_STALE
                                && latest().getLeaderEpoch() == 2);
        assertThat(latest().getOffset()).isEqualTo(2);

        try (FetchClient client = new FetchClient(entry)) {
            client.subscribe(
                    FetchClient.subscription(1, "t", 0, 0, RecordFormat.RECORD_FORMAT_PLAIN),
                    1 << 20);

            assertThat(client.awaitError(1).getError().getReason()).isEqualTo("QUORUM_LOST");
            assertThat(client.values(1)).containsExactly("a", "b");
        }
    }

    /** Clients of 0.1.0 cannot see {@code source}, and may commit the offset that they get. */
    @Test
    void aQueryThatDoesNotAllowAStaleOffsetFails() {
        metadata.lead("t", 0, PartitionImage.NO_LEADER, List.of(2, 3), List.of(2));
        eventually(
                "the survivor answers", () -> latest().getSource() == ReadSource.READ_SOURCE_STALE);
        OffsetQuery query = OffsetQuery.newBuilder().setTopic("t").build();
        ListOffsetsRequest request =
                ListOffsetsRequest.newBuilder()
                        .addQueries(query.toBuilder().setLatest(true))
                        .addQueries(query.toBuilder().setEarliest(true))
                        .addQueries(query.toBuilder().setTimestampMs(0))
                        .build();

        assertThat(stub.listOffsets(request).getAnswersList())
                .extracting(answer -> answer.getError().getReason())
                .containsExactly("NO_LEADER", "NO_LEADER", "NO_LEADER");
    }

    @Test
    void eachPartitionWithoutALeaderOrASurvivorHasItsOwnError() {
        eventually(
                "this node knows that the quorum is lost",
                () -> latest().getSource() == ReadSource.READ_SOURCE_STALE);
        metadata.topic("lost", Map.of(), 2, 2);
        ListOffsetsRequest.Builder request = ListOffsetsRequest.newBuilder();
        for (int partition = 0; partition < 2; partition++) {
            metadata.lead("lost", partition, PartitionImage.NO_LEADER, List.of(2));
            request.addQueriesBuilder()
                    .setTopic("lost")
                    .setPartition(partition)
                    .setLatest(true)
                    .setAllowStale(true);
        }

        assertThat(stub.listOffsets(request.build()).getAnswersList())
                .extracting(answer -> answer.getError().getMessage())
                .containsExactly(
                        "lost-0 currently has no leader", "lost-1 currently has no leader");
    }
}
