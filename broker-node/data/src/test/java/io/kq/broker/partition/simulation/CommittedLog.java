package io.kq.broker.partition.simulation;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * The committed records of a partition, and every record that a leader has deleted on purpose. It
 * learns both from what leaders do, never from what replicas save or report.
 */
final class CommittedLog {

    /** One leader writes each epoch, so these two identify a record in every history. */
    private record RecordId(long offset, int epoch) {}

    private final ReplicaLog records;
    private final Set<RecordId> deleted;

    /** Committed once, and lost in an election. A restored volume can bring them back. */
    private final Set<RecordId> lost;

    CommittedLog() {
        this(new ReplicaLog(), new HashSet<>(), new HashSet<>());
    }

    private CommittedLog(ReplicaLog records, Set<RecordId> deleted, Set<RecordId> lost) {
        this.records = records;
        this.deleted = deleted;
        this.lost = lost;
    }

    CommittedLog copy() {
        return new CommittedLog(records.copy(), new HashSet<>(deleted), new HashSet<>(lost));
    }

    /** Nothing is known before it: the log that won the last lossy election started there. */
    long start() {
        return records.start();
    }

    long end() {
        return records.end();
    }

    /**
     * Whether a leader may acknowledge this record as committed. A restored volume can bring back
     * records from before {@link #start}, and only the leader's log can tell what those are.
     */
    boolean confirms(ReplicaLog leader, long highWatermark, long offset, long value) {
        boolean restored = offset < Math.min(start(), highWatermark);
        return (restored ? leader : records).hasValue(offset, value);
    }

    /** Whether the log has the committed record of this offset, and has not deleted it. */
    boolean isIn(ReplicaLog log, long offset) {
        return offset >= log.start()
                && offset < log.end()
                && records.holds(offset)
                && log.epochAt(offset) == records.epochAt(offset)
                && log.valueAt(offset) == records.valueAt(offset);
    }

    /** A leader has deleted its records from {@code oldStart} up to its log start. */
    void deleted(ReplicaLog log, long oldStart) {
        for (long offset = oldStart; offset < log.start(); offset++) {
            deleted.add(new RecordId(offset, log.epochAt(offset)));
        }
    }

    private boolean wasDeleted(long offset) {
        return deleted.contains(new RecordId(offset, records.epochAt(offset)));
    }

    /**
     * Whether every committed record before the offset was deleted on purpose. Deleting a record
     * deletes all before it, so the last one tells.
     */
    boolean isDeletedBefore(long offset) {
        long last = Math.min(offset, end()) - 1;
        return last < start() || wasDeleted(last);
    }

    /** Whether the log has all committed records, apart from those deleted on purpose. */
    boolean isCompleteIn(ReplicaLog log) {
        if (log.end() < end() || !isDeletedBefore(log.start())) {
            return false;
        }
        return endIn(log) >= end();
    }

    /** The first undeleted record below {@code limit} that only {@code other} has; -1: none. */
    long firstLost(ReplicaLog winner, ReplicaLog other, long limit) {
        for (long offset = start(); offset < Math.min(limit, end()); offset++) {
            if (isIn(other, offset) && !isIn(winner, offset) && !wasDeleted(offset)) {
                return offset;
            }
        }
        return -1;
    }

    private long endIn(ReplicaLog log) {
        long offset = Math.max(log.start(), start());
        while (isIn(log, offset)) {
            offset++;
        }
        return offset;
    }

    /** Commits the leader's records up to the offset. What it has deleted is skipped. */
    void extend(ReplicaLog log, long to) {
        if (to > end() && !log.holds(end())) {
            records.restart(log.start());
        }
        for (long offset = end(); offset < to; offset++) {
            records.append(log.epochAt(offset), log.valueAt(offset));
        }
    }

    /** Whether the log's records from the committed end up to the offset were committed once. */
    boolean wasOnceCommitted(ReplicaLog log, long to) {
        for (long offset = Math.max(end(), log.start()); offset < to; offset++) {
            if (!lost.contains(new RecordId(offset, log.epochAt(offset)))) {
                return false;
            }
        }
        return true;
    }

    /** Forgets all but what the winner of a lossy election has of it below {@code limit}. */
    void keepOnly(ReplicaLog winner, long limit) {
        long kept = winner.start() < start() && !isIn(winner, start()) ? 0 : endIn(winner);
        for (long offset = start(); offset < end(); offset++) {
            lost.add(new RecordId(offset, records.epochAt(offset)));
        }
        records.restart(winner.start());
        extend(winner, Math.min(kept, limit));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CommittedLog that
                && records.equals(that.records)
                && deleted.equals(that.deleted)
                && lost.equals(that.lost);
    }

    @Override
    public int hashCode() {
        return Objects.hash(records, deleted, lost);
    }

    @Override
    public String toString() {
        return records.toString();
    }
}
