package io.kq.broker.health;

import io.kq.broker.census.PartitionCensus;
import io.kq.broker.census.Scans;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How long a partition that this node leads has had uncommitted records without committing any.
 * Until a new leader has committed what it inherited, it serves no reads either. Sampling keeps
 * this off the write path.
 */
public final class ReplicationWatch {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private record Position(TopicIdPartition partition, int leaderEpoch, long highWatermark) {}

    private final PartitionCensus census;
    private final PartitionRegistry partitions;
    private final Clock clock;

    /** When each position with records above it was first seen. Replaced by each sample. */
    private volatile Map<Position, Long> sinceNanos = Map.of();

    private volatile Optional<WorkAge> oldest = Optional.empty();

    public ReplicationWatch(PartitionCensus census, PartitionRegistry partitions, Clock clock) {
        this.census = census;
        this.partitions = partitions;
        this.clock = clock;
    }

    /** As of the last sample, so that a late sample does not pass for a stall. Any thread. */
    public Optional<WorkAge> oldest() {
        return oldest;
    }

    /** Samples until {@code timers} is closed. */
    public void run(Scans scans, EventLoop timers) {
        var _ =
                scans.run(this::sample)
                        .whenComplete((age, failure) -> {
                            if (failure == null) {
                                oldest = age;
                            } else {
                                Bugs.reportIfBug(
                                        "Failed to check the progress of replication", failure);
                            }
                            timers.schedule(INTERVAL, () -> run(scans, timers));
                        });
    }

    private Optional<WorkAge> sample() {
        long now = clock.nanoTime();
        Map<Position, Long> next = new HashMap<>();
        census.take()
                .led()
                // These commit nothing by design, and have a finding of their own.
                .filter(partition -> !ClientWatch.isUnwritable(partition))
                .flatMap(partition -> uncommitted(partition.id()).stream())
                .forEach(position -> next.put(position, sinceNanos.getOrDefault(position, now)));
        sinceNanos = next;
        return next.values().stream()
                .map(since -> new WorkAge("", Duration.ofNanos(now - since)))
                .reduce(WorkAge::older);
    }

    private Optional<Position> uncommitted(TopicIdPartition id) {
        PartitionLeader leader;
        try {
            leader = partitions.leaderOf(id);
        } catch (RejectedException notLeading) {
            return Optional.empty();
        }
        long logEndOffset = leader.reads().logEndOffset();
        long highWatermark = leader.reads().highWatermark();
        return highWatermark < logEndOffset
                ? Optional.of(new Position(id, leader.leaderEpoch(), highWatermark))
                : Optional.empty();
    }
}
