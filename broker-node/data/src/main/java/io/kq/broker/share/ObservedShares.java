package io.kq.broker.share;

import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.fetch.BatchScan;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.core.share.Deferral;
import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Caches the last description of each share partition that this node leads. The cache lets the
 * metrics cover queues without workers, which are not loaded, and report the age of the oldest job.
 * Thread-safe; never blocks.
 */
public final class ObservedShares {

    /**
     * How long a description is kept. Coordinators describe their groups far more often, so an
     * older one belongs to a deleted group.
     */
    private static final Duration EXPIRY = Duration.ofMinutes(2);

    private static final int ENTRY_BYTES = 512;

    /** Enough to look past markers and aborted batches. */
    private static final int SCAN_BYTES = 16 << 10;

    private static final long NO_TIMESTAMP = -1;

    private record Key(String groupId, TopicPartition partition) {}

    /**
     * One description.
     *
     * @param oldestMillis the timestamp of the oldest unfinished record's batch, or when it became
     *     due
     * @param deletedBefore the total of deleted records when the partition became idle
     */
    private record Observation(
            PartitionLeader leader,
            ShareBacklog backlog,
            long atMillis,
            long oldestMillis,
            long deletedBefore) {

        /**
         * The age of the oldest unfinished record. It stops growing once that record is finished,
         * because the next record's timestamp is not known yet.
         */
        Duration age(ShareBacklog current, long nowMillis) {
            if (current.backlog() <= 0 || oldestMillis == NO_TIMESTAMP) {
                return Duration.ZERO;
            }
            long untilMillis =
                    current.oldestOffset() == backlog.oldestOffset() ? nowMillis : atMillis;
            return Duration.ofMillis(Math.max(0, untilMillis - oldestMillis));
        }

        ShareReport asIdle(Key key) {
            long deleted = Math.max(0, backlog.totals().deleted() - deletedBefore);
            return new ShareReport(
                    key.groupId(),
                    key.partition(),
                    backlog,
                    new ShareTotals(0, 0, 0, 0, deleted),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    private final StoreBudget memory;
    private final Executor disk;
    private final Clock clock;
    private final Map<Key, Observation> observations = new ConcurrentHashMap<>();

    public ObservedShares(StoreBudget memory, Executor disk, Clock clock) {
        this.memory = memory;
        this.disk = disk;
        this.clock = clock;
    }

    /**
     * Records a description. It takes effect asynchronously, once the oldest record's timestamp has
     * been read.
     */
    public void observe(
            String groupId,
            PartitionLeader leader,
            GroupRules group,
            ShareBacklog backlog,
            boolean loaded) {
        if (backlog.backlog() < 0) {
            return;
        }
        Key key = new Key(groupId, leader.partition());
        Observation first =
                new Observation(
                        leader,
                        backlog,
                        clock.epochMillis(),
                        NO_TIMESTAMP,
                        backlog.totals().deleted());
        Observation last = observations.computeIfAbsent(key, absent -> tryCharge() ? first : null);
        if (last == null) {
            return;
        }
        disk.execute(() -> {
            long deletedBefore = (loaded ? first : last).deletedBefore();
            Observation next =
                    new Observation(
                            leader,
                            backlog,
                            clock.epochMillis(),
                            oldestMillis(leader, group, backlog, last),
                            deletedBefore);
            observations.replace(key, next);
        });
    }

    /**
     * Reserves memory for an entry, unless that would take from the half of the budget that is left
     * for sessions and loaded share partitions.
     */
    private boolean tryCharge() {
        return memory.room() > memory.usage().limit() / 2 && memory.tryAdd(ENTRY_BYTES);
    }

    private long oldestMillis(
            PartitionLeader leader, GroupRules group, ShareBacklog backlog, Observation last) {
        if (backlog.backlog() == 0) {
            return NO_TIMESTAMP;
        }
        if (last.oldestMillis() != NO_TIMESTAMP
                && last.leader().equals(leader)
                && last.backlog().oldestOffset() == backlog.oldestOffset()) {
            return last.oldestMillis();
        }
        try {
            Deferral deferral = group.deferral(leader.topicId());
            return deferral.delays()
                    ? dueMillis(
                            new LogPreviews(leader, group, disk), deferral, backlog.oldestOffset())
                    : timestamp(leader, group.isolation(), backlog.oldestOffset());
        } catch (RejectedException unreadable) {
            // The leadership or the log start has moved. The next description reads again.
            return NO_TIMESTAMP;
        }
    }

    private long dueMillis(LogPreviews log, Deferral deferral, long offset) {
        return log.readNow(new Preview.Request(offset, 1)).entries().stream()
                .mapToLong(record -> deferral.dueMillis(record, clock.epochMillis()))
                .findFirst()
                .orElse(NO_TIMESTAMP);
    }

    private static long timestamp(PartitionLeader leader, Isolation isolation, long offset) {
        try (BatchScan scan = BatchScan.read(leader.readReplica(), offset, isolation, SCAN_BYTES)) {
            return scan.headers().stream()
                    .filter(batch -> !batch.isControl() && batch.recordCount() > 0)
                    .mapToLong(RecordBatchHeader::maxTimestamp)
                    .findFirst()
                    .orElse(NO_TIMESTAMP);
        }
    }

    /** The reports of the loaded share partitions and of the idle ones, with their ages. */
    public List<ShareReport> complete(List<ShareReport> loaded) {
        expire();
        long nowMillis = clock.epochMillis();
        Map<Key, Observation> idle = new HashMap<>(observations);
        List<ShareReport> all = new ArrayList<>();
        for (ShareReport report : loaded) {
            Observation seen = idle.remove(new Key(report.groupId(), report.partition()));
            all.add(seen == null ? report : report.withAge(seen.age(report.backlog(), nowMillis)));
        }
        idle.forEach((key, seen) ->
                all.add(seen.asIdle(key).withAge(seen.age(seen.backlog(), nowMillis))));
        return all;
    }

    /** Removes the description of a partition whose offsets the group has deleted. */
    public void forget(String groupId, TopicPartition partition) {
        if (observations.remove(new Key(groupId, partition)) != null) {
            memory.add(-ENTRY_BYTES);
        }
    }

    /** Forgets deleted groups, and partitions that this node no longer leads. */
    public void expire() {
        long oldestKept = clock.epochMillis() - EXPIRY.toMillis();
        observations.forEach((key, seen) -> {
            if ((!seen.leader().isLeading() || seen.atMillis() < oldestKept)
                    && observations.remove(key, seen)) {
                memory.add(-ENTRY_BYTES);
            }
        });
    }
}
