package io.kq.metadata.controller;

import static io.kq.metadata.controller.BalancedCluster.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.placement.MoveRules;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.MoveReason;
import java.time.Duration;
import java.util.List;

/** Checks M11 to M13 on every committed batch of a {@link BalancedCluster}. */
final class BalanceInvariants {

    private final BalancedCluster cluster;
    int startedMoves;

    BalanceInvariants(BalancedCluster cluster) {
        this.cluster = cluster;
    }

    void check(MetadataDelta delta) {
        MetadataImage before = delta.before();
        MetadataImage after = delta.after();
        if (delta.changedTopics().isEmpty()) {
            return;
        }
        assertThat(MoveRules.inProgress(after))
                .as("a few at a time")
                .hasSizeLessThanOrEqualTo(CONFIG.movesMax());
        BalancedCluster.forEach(
                after,
                (id, next) ->
                        before.partition(id)
                                .filter(old -> !old.equals(next))
                                .ifPresent(old -> check(id, old, next, delta)));
        for (PartitionMove move : after.balancer().run().moves()) {
            if (!before.balancer().run().moves().contains(move)) {
                checkStart(move, before, after);
            }
        }
    }

    private void check(
            TopicIdPartition id, PartitionImage old, PartitionImage next, MetadataDelta delta) {
        int replicationFactor = old.targetReplicas().size();
        assertThat(next.targetReplicas()).hasSize(replicationFactor);
        if (delta.changedBrokers().isEmpty()) {
            assertThat(next.isr().size())
                    .as("M11: %s became %s", old, next)
                    .isGreaterThanOrEqualTo(Math.min(old.isr().size(), replicationFactor));
        }
        if (delta.before().balancer().pinned().contains(id)) {
            assertThat(next.targetReplicas()).as("M12").isEqualTo(old.targetReplicas());
        }
        if (!next.targetReplicas().equals(old.targetReplicas())) {
            startedMoves++;
        }
    }

    private void checkStart(PartitionMove move, MetadataImage before, MetadataImage after) {
        assertThat(before.balancer().isEnabled()).isTrue();
        assertThat(move.explanation()).isNotBlank();
        List<Integer> held = before.partition(move.partition()).orElseThrow().replicas();
        for (int target : move.targets()) {
            if (!held.contains(target)) {
                assertThat(cluster.freeBytes(target, after))
                        .as("M13: %s", move)
                        .isGreaterThanOrEqualTo(
                                cluster.capacity(target) * (100 - CONFIG.diskPercentMax()) / 100);
            }
        }
        if (move.reason() == MoveReason.BROKER_LOST) {
            return;
        }
        assertThat(rackCount(move.after(), after))
                .as("racks of %s", move)
                .isGreaterThanOrEqualTo(rackCount(move.before(), after));
        long now = cluster.quorum.clock.epochMillis();
        for (BrokerImage broker : before.replicaHosts()) {
            Duration age = Duration.ofMillis(now - broker.stateSinceMillis());
            if (broker.fenced()) {
                assertThat(age)
                        .as("%s while broker %d is down", move, broker.id())
                        .isGreaterThanOrEqualTo(CONFIG.downTimeout());
            } else if (!before.balancer().run().isRequested()) {
                assertThat(age)
                        .as("%s after broker %d started", move, broker.id())
                        .isGreaterThanOrEqualTo(CONFIG.settleTime());
            }
        }
    }

    private static long rackCount(List<Integer> replicas, MetadataImage image) {
        return replicas.stream()
                .map(id -> image.broker(id).orElseThrow())
                .map(broker -> broker.rack().isEmpty() ? "broker " + broker.id() : broker.rack())
                .distinct()
                .count();
    }
}
