package io.kq.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.MetadataOperation.TopicCreation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.BrokerLoads;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.heap.HeapCost;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three brokers that hold ten replicas each unless they report otherwise. */
class PartitionLimitsTest {

    private final SimulatedQuorum quorum =
            new SimulatedQuorum(
                    2, ControllerConfig.DEFAULT.withAssumedCapacity(new BrokerCapacity(10, 100)));
    private final ControllerLoop controller = quorum.nodes.get(0).controller;

    @BeforeEach
    void startBrokers() {
        quorum.elect(0, false);
        quorum.settle();
        for (int id = 1; id <= 3; id++) {
            long epoch = settled(controller.register(ControllerLoopTest.registration(id))).join();
            settled(controller.heartbeat(id, epoch, image().index(), false)).join();
        }
    }

    private <R> CompletableFuture<R> settled(CompletableFuture<R> reply) {
        quorum.settle();
        return reply;
    }

    private MetadataImage image() {
        return quorum.active().image;
    }

    private List<Integer> replicaCounts() {
        return IntStream.of(1, 2, 3).map(BrokerLoads.of(image())::replicas).boxed().toList();
    }

    private void report(int brokerId, int replicasMax, int partitionsMax) {
        controller.reportCapacity(
                brokerId, Optional.of(new BrokerCapacity(replicasMax, partitionsMax)));
    }

    private void accept(MetadataOperation<?> operation) {
        assertThat(settled(controller.submit(Optional.empty(), operation))).isCompleted();
    }

    private RejectedException reject(MetadataOperation<?> operation) {
        List<Integer> before = replicaCounts();
        RejectedException error = error(settled(controller.submit(Optional.empty(), operation)));
        assertThat(replicaCounts()).isEqualTo(before);
        return error;
    }

    private static RejectedException error(CompletableFuture<?> reply) {
        assertThat(reply).isCompletedExceptionally();
        RejectedException error = (RejectedException) reply.handle((r, e) -> e).join();
        assertThat(error.code()).isEqualTo(ErrorCode.LIMIT_EXCEEDED);
        return error;
    }

    private static CreateTopic topic(String name, int partitions, int replicas) {
        return new CreateTopic(name, partitions, replicas, List.of(), Map.of(), false, false);
    }

    private static CreateTopic onBroker(String name, int partitions, int brokerId) {
        return new CreateTopic(
                name,
                0,
                0,
                Collections.nCopies(partitions, List.of(brokerId)),
                Map.of(),
                false,
                false);
    }

    private static AlterReplicas move(String topic, int brokerId, boolean validateOnly) {
        return new AlterReplicas(
                List.of(
                        new Reassignment(
                                new TopicPartition(topic, 0), Optional.of(List.of(brokerId)))),
                validateOnly,
                false);
    }

    @Test
    void topicsFillTheBrokersExactlyAndARejectedOneTakesNothing() {
        accept(topic("a", 6, 3));
        RejectedException error = reject(topic("b", 5, 3));
        assertThat(error)
                .hasMessageContaining("broker 1 hosts 6 partition replicas")
                .hasMessageContaining("max.broker.partitions=10")
                .hasMessageContaining("KQ_HEAP_OPTS");
        assertThat(error.metadata()).containsEntry("limit", "10");
        accept(topic("b", 6, 2));
        assertThat(replicaCounts()).containsExactly(10, 10, 10);
        reject(topic("c", 1, 1));
    }

    @Test
    void placementSkipsAFullBroker() {
        report(2, 2, 100);
        report(3, 20, 100);
        reject(topic("a", 3, 3));
        reject(topic("a", 33, 1));
        accept(topic("a", 32, 1));
        assertThat(replicaCounts()).containsExactly(10, 2, 20);
    }

    @Test
    void brokerThatReportsNothingHasTheAssumedCapacity() {
        report(1, 50, 100);
        controller.reportCapacity(1, Optional.empty());
        assertThat(reject(onBroker("a", 11, 1)))
                .hasMessageContaining("Broker 1 would host 11 partition replicas");
        accept(onBroker("a", 10, 1));
    }

    @Test
    void smallestNodeLimitsThePartitionsOfTheCluster() {
        report(3, 10, 5);
        accept(onBroker("a", 5, 1));
        assertThat(reject(onBroker("b", 1, 2))).hasMessageContaining("max.partitions=5");
        reject(topic("b", 1, 1));
        reject(new AddPartitions("a", 6, List.of(), false));
    }

    @Test
    void addedPartitionsAreLimited() {
        accept(topic("a", 9, 3));
        reject(new AddPartitions("a", 11, List.of(), false));
        reject(new AddPartitions("a", 11, List.of(), true));
        reject(new AddPartitions("a", 11, Collections.nCopies(2, List.of(1, 2, 3)), false));
        accept(new AddPartitions("a", 10, List.of(), true));
        accept(new AddPartitions("a", 10, List.of(), false));
    }

    @Test
    void topicsOfOneRequestCountTogetherAlsoWhenOnlyValidated() {
        for (boolean validateOnly : List.of(true, false)) {
            Map<UUID, CreateTopic> request = new LinkedHashMap<>();
            for (int partitions : List.of(4, 4, 4, 2, 1)) {
                request.put(
                        new UUID(1, request.size()),
                        new CreateTopic(
                                "t" + request.size(),
                                partitions,
                                3,
                                List.of(),
                                Map.of(),
                                validateOnly,
                                false));
            }
            List<CompletableFuture<TopicCreation>> replies = controller.submitAll(request);
            quorum.settle();
            assertThat(replies)
                    .map(CompletableFuture::isCompletedExceptionally)
                    .containsExactly(false, false, true, false, true);
            assertThat(replicaCounts()).containsOnly(validateOnly ? 0 : 10);
        }
    }

    @Test
    void reassignmentCountsAgainstLaterOperationsOfItsBatch() {
        accept(onBroker("a", 9, 1));
        accept(onBroker("b", 1, 2));
        accept(onBroker("c", 1, 2));
        CompletableFuture<?> moved = controller.submit(Optional.empty(), move("b", 1, false));
        CompletableFuture<?> created = controller.submit(Optional.empty(), onBroker("d", 1, 1));
        quorum.settle();
        assertThat(moved).isCompleted();
        assertThat(error(created)).hasMessageContaining("would host 11");
        reject(move("c", 1, false));
        reject(move("c", 1, true));
    }

    @Test
    void clusterOverItsLimitsCanMoveReplicasAwayAndDelete() {
        accept(onBroker("a", 10, 1));
        report(1, 2, 3);
        accept(move("a", 2, false));
        reject(topic("b", 1, 1));
        accept(new DeleteTopic("a", false));
        accept(onBroker("b", 2, 1));
    }

    @Test
    void errorNamesTheBrokersLimitIfItIsBelowThatOfTheSharedHeap() {
        quorum.freeStoreBytes =
                20L * (HeapCost.PARTITION + HeapCost.REPLICA) - quorum.storeReserveBytes / 2;

        assertThat(reject(topic("a", 30, 3)).metadata())
                .containsEntry("setting", "max.broker.partitions")
                .containsEntry("limit", "10");
    }

    @Test
    void errorNamesTheLowestOfTheLimitsThatARequestExceeds() {
        assertThat(reject(topic("a", 101, 3)).metadata())
                .containsEntry("setting", "max.broker.partitions")
                .containsEntry("limit", "10");

        quorum.freeStoreBytes =
                5L * (HeapCost.PARTITION + HeapCost.REPLICA) - quorum.storeReserveBytes / 2;
        assertThat(reject(topic("a", 101, 3)).metadata())
                .containsEntry("setting", "max.store.bytes");

        report(1, 10, 4);
        report(3, 10, 2);
        assertThat(reject(topic("a", 101, 3)).metadata())
                .containsEntry("setting", "max.partitions")
                .containsEntry("limit", "2");
    }

    @Test
    void partitionsAreRejectedWhenOtherStoresHaveUsedUpTheSharedHeap() {
        accept(topic("a", 2, 3));
        quorum.freeStoreBytes = 0;
        accept(topic("after-groups-have-stopped", 1, 3));
        quorum.freeStoreBytes =
                2L * (HeapCost.PARTITION + HeapCost.REPLICA) - quorum.storeReserveBytes / 2;

        assertThat(reject(topic("b", 3, 3)).metadata()).containsEntry("setting", "max.store.bytes");
        accept(topic("b", 2, 3));
    }
}
