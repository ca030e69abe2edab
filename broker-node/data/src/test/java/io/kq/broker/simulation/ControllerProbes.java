package io.kq.broker.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.partition.PartitionRegistry;
import io.kq.metadata.controller.BrokerSessions.BrokerProbe.Answer;
import io.kq.metadata.controller.ReplicaProbe;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.BrokerImage;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The controller's calls to brokers. */
record ControllerProbes(Cluster cluster) implements ReplicaProbe {

    CompletableFuture<Answer> dial(BrokerImage image) {
        if (cluster.machines.get(image.id()).broker() == null) {
            return completedFuture(Answer.REFUSED);
        }
        return cluster.wire
                .toBroker(
                        cluster.wire.controller,
                        image.id(),
                        broker -> completedFuture(broker.membership.incarnation()))
                .thenApply(
                        id -> id.equals(image.incarnationId()) ? Answer.ANSWERED : Answer.REPLACED)
                .exceptionally(failure -> Answer.SILENT);
    }

    @Override
    public CompletableFuture<List<Optional<ReplicaReport>>> describe(
            BrokerImage image, List<TopicIdPartition> replicas) {
        return call(image, registry -> registry.reports(replicas));
    }

    @Override
    public void delete(BrokerImage image, List<Deletion> deletions) {
        var _ =
                call(
                        image,
                        registry -> {
                            deletions.forEach(one ->
                                    registry.adoptLogStart(
                                            one.replica(), one.leaderEpoch(), one.startOffset()));
                            return completedFuture(true);
                        });
    }

    private <T> CompletableFuture<T> call(
            BrokerImage image, Function<PartitionRegistry, CompletableFuture<T>> handler) {
        return cluster.wire.toBroker(
                cluster.wire.controller,
                image.id(),
                broker ->
                        broker.membership.epoch() == image.brokerEpoch()
                                ? handler.apply(broker.registry)
                                : failedFuture(Wire.unreachable()));
    }
}
