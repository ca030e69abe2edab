package io.kq.broker.rpc.node;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.stub.StreamObserver;
import io.kq.broker.doubles.Batches;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.AdvanceLogStartsRequest;
import io.kq.internal.v1.AdvanceLogStartsResponse;
import io.kq.internal.v1.LogStartAdvance;
import io.kq.internal.v1.ReplicaEnd;
import io.kq.internal.v1.ReplicaId;
import io.kq.log.LogConfig;
import io.kq.log.PartitionLog;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A deletion before an election applies only to the log that the controller compared. */
class StorageServiceTest {

    private static final long BROKER_EPOCH = 40;
    private static final int LEADER_EPOCH = 1;

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final TopicIdPartition id = new TopicIdPartition(metadata.topic("t", Map.of(), 2), 0);

    @Test
    void advancesALogStartOnlyInTheBrokerEpochAndLeaderEpochOfTheRequest() {
        MemoryLogStore store = new MemoryLogStore();
        PartitionLog log = store.open(id, "t", LogConfig.defaults());
        log.append(Batches.opaque(10, 10), 0, 0);
        metadata.lead("t", 0, PartitionImage.NO_LEADER, List.of(1, 2));
        metadata.broker(1, 9092, BROKER_EPOCH);
        try (PartitionRegistry registry = registry(store)) {
            registry.registered(BROKER_EPOCH);
            StorageService service = new StorageService(List::of, registry, () -> BROKER_EPOCH);

            // Each attempt asks wrongly for more first, which would win if it were applied.
            eventually(
                    "the log start has advanced",
                    () -> {
                        assertThatThrownBy(
                                        () -> advance(service, BROKER_EPOCH - 1, LEADER_EPOCH, 9))
                                .isInstanceOfSatisfying(
                                        RejectedException.class,
                                        e ->
                                                assertThat(e.code())
                                                        .isEqualTo(ErrorCode.FENCED_BROKER_EPOCH));
                        advance(service, BROKER_EPOCH, LEADER_EPOCH - 1, 8);
                        advance(service, BROKER_EPOCH, LEADER_EPOCH + 1, 7);
                        boolean advanced = log.logStartOffset() > 0;
                        advance(service, BROKER_EPOCH, LEADER_EPOCH, 4);
                        return advanced;
                    });
        }
        assertThat(log.logStartOffset()).isEqualTo(4);
    }

    @Test
    void aReportHasTheLeaderEpochThatItsBrokerKnows() {
        metadata.lead("t", 0, PartitionImage.NO_LEADER, List.of(1, 2));
        metadata.broker(1, 9092, BROKER_EPOCH);
        try (PartitionRegistry registry = registry(new MemoryLogStore())) {
            registry.registered(BROKER_EPOCH);
            eventually("it reports", () -> reportedEpoch(registry) == LEADER_EPOCH);

            metadata.lead("t", 0, PartitionImage.NO_LEADER, List.of(1));

            eventually("it reports again", () -> reportedEpoch(registry) == LEADER_EPOCH + 1);
        }
    }

    private int reportedEpoch(PartitionRegistry registry) {
        ReplicaEnd sent = ReplicaReportCodec.toProto(registry.reports(List.of(id)).join().get(0));
        return ReplicaReportCodec.fromProto(sent)
                .map(report -> report.leaderEpoch().orElseThrow())
                .orElse(-1);
    }

    private PartitionRegistry registry(MemoryLogStore store) {
        return new PartitionRegistry(
                store,
                metadata,
                1,
                Clock.system(),
                (where, cause) -> {},
                TopicSettings.BUILT_IN,
                NoOtherNodes.outside());
    }

    private void advance(StorageService service, long brokerEpoch, int leaderEpoch, long start) {
        LogStartAdvance.Builder advance =
                LogStartAdvance.newBuilder()
                        .setReplica(ReplicaId.newBuilder().setTopicId(UuidBytes.of(id.topicId())))
                        .setLeaderEpoch(leaderEpoch)
                        .setLogStartOffset(start);
        service.advanceLogStarts(
                AdvanceLogStartsRequest.newBuilder()
                        .setBrokerEpoch(brokerEpoch)
                        .addAdvances(advance)
                        .build(),
                new Ignored());
    }

    private static final class Ignored implements StreamObserver<AdvanceLogStartsResponse> {
        @Override
        public void onNext(AdvanceLogStartsResponse response) {}

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onCompleted() {}
    }
}
