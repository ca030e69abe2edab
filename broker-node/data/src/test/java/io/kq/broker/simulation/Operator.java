package io.kq.broker.simulation;

import io.kq.broker.partition.simulation.Violation;
import io.kq.log.PartitionLog;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import java.util.List;
import java.util.stream.Stream;

/** Sets up a workload's topics, and observes the brokers and replicas. */
final class Operator {

    private final Cluster cluster;

    Operator(Cluster cluster) {
        this.cluster = cluster;
    }

    void createTopics() {
        cluster.machines.forEach(Machine::start);
        cluster.runUntil("the brokers are up", this::allUp);
        for (Topic topic : cluster.workload.topics()) {
            cluster.operate(topic.creation(cluster.shuffledNodes(), cluster.fsync));
        }
        cluster.runUntil(
                "the topics exist, fsync=" + cluster.fsync,
                () ->
                        brokers()
                                .allMatch(broker ->
                                        broker.membership.image().topics().size()
                                                == cluster.workload.topics().size()));
    }

    void awaitReplicas() {
        cluster.runUntil(
                "all replicas are in sync",
                () -> cluster.workload.topics().stream().allMatch(this::isInSync));
    }

    void checkMemoryReleased() {
        cluster.runFor(500);
        for (Broker broker : brokers().toList()) {
            broker.close();
            Violation.check(
                    broker.requestBytes() == 0,
                    "leak",
                    () -> "n" + broker.id + " holds " + broker.requestBytes() + " bytes");
        }
    }

    Stream<Broker> brokers() {
        return cluster.machines.stream().flatMap(machine -> Stream.ofNullable(machine.broker()));
    }

    boolean allUp() {
        MetadataImage image = cluster.quorum.newest();
        return brokers()
                        .filter(broker -> broker.membership.epoch() >= 0 && image.isUp(broker.id))
                        .count()
                == Cluster.NODES;
    }

    List<PartitionLog> logs(Topic topic) {
        return brokers()
                .flatMap(broker -> broker.registry.logOf(cluster.id(topic)).stream())
                .toList();
    }

    private boolean isInSync(Topic topic) {
        PartitionImage partition = topic.in(cluster.quorum.newest());
        List<PartitionLog> logs = logs(topic);
        return partition.hasLeader()
                && !partition.isReassigning()
                && partition.isr().containsAll(partition.replicas())
                && logs.size() == partition.replicas().size()
                && logs.stream().map(PartitionLog::logEndOffset).distinct().count() == 1;
    }
}
