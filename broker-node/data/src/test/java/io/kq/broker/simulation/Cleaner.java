package io.kq.broker.simulation;

import io.kq.broker.compaction.CompactedPartition;
import io.kq.log.PartitionLog;
import io.kq.log.compaction.CompactionResources;
import io.kq.log.compaction.KeyOffsets;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a broker's real compaction passes, in place of the {@code LogCleaner}'s thread. Where that
 * thread would be throttled, the rest of the cluster runs, so a pass meets appends, truncations and
 * crashes.
 */
final class Cleaner {

    private final Cluster cluster;
    private final Broker broker;

    Cleaner(Cluster cluster, Broker broker) {
        this.cluster = cluster;
        this.broker = broker;
    }

    /** A pass is an event of its own, because other tasks must not run inside a thread's task. */
    void start() {
        cluster.within(400, this::compactOne);
    }

    private void compactOne() {
        if (broker.isAlive()) {
            List<CompactedPartition> partitions = new ArrayList<>(broker.registry.compacted());
            if (cluster.bug == PlantedBug.FOLLOWERS_NOT_COMPACTED) {
                partitions.removeIf(partition ->
                        topic(partition).in(broker.membership.image()).leader() != broker.id);
            }
            if (!partitions.isEmpty() && !broker.threads.isPaused()) {
                compact(cluster.anyOf(partitions));
            }
            start();
        }
    }

    private void compact(CompactedPartition partition) {
        PartitionLog log = partition.log();
        long endBefore = log.logEndOffset();
        // With room for only a few keys, a pass ends inside a segment or a batch.
        long slots = cluster.chance(25) ? 8 : 512;
        CompactionResources means =
                new CompactionResources(slots * KeyOffsets.SLOT_BYTES, bytes -> throttle());
        String event = "n" + broker.id + " compacts " + topic(partition) + ": ";
        try {
            log.compact(
                            cluster.bug.compactionPolicy(partition.policy()),
                            means,
                            partition.committedEnd(),
                            cluster.time.clock().epochMillis())
                    .ifPresent(report -> cluster.trace(event + report));
        } catch (RejectedException e) {
            cluster.trace(event + e.code());
        }
        if (!broker.isAlive()) {
            cluster.reached(Milestone.CRASH_DURING_COMPACTION);
        } else if (log.logEndOffset() > endBefore) {
            cluster.reached(Milestone.APPEND_DURING_COMPACTION);
        }
    }

    private void throttle() {
        if (cluster.isFaulty() && cluster.chance(2)) {
            try {
                cluster.runFor(1 + cluster.random.nextInt(100));
            } catch (RuntimeException e) {
                // The pass would take it for its own.
                cluster.fail("an event during compaction", e);
            }
        }
        if (!broker.isAlive()) {
            throw new RejectedException(ErrorCode.NOT_READY, "the process has ended");
        }
    }

    private static Topic topic(CompactedPartition partition) {
        return Topic.valueOf(partition.name().topic());
    }
}
