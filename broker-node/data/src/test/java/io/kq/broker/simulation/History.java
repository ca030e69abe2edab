package io.kq.broker.simulation;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.simulation.Violation;
import io.kq.protocol.record.BatchRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What applications wrote to one topic and read from it. It knows nothing of replicas, markers or
 * segments.
 */
final class History {

    /** A response that took a consumer from one offset to another, with the records between. */
    private record Read(Isolation isolation, long from, long to, Set<Long> offsets, long millis) {}

    final Topic topic;
    final Ledger ledger;

    private final Cluster cluster;
    private final List<Write> writes = new ArrayList<>();
    private final NavigableMap<Long, Write> log = new TreeMap<>();
    private final List<Read> reads = new ArrayList<>();

    History(Cluster cluster, Topic topic) {
        this.cluster = cluster;
        this.topic = topic;
        this.ledger = new Ledger(topic);
    }

    /** The keys in use drift, so that later writes do not hide what went wrong with a key. */
    Write nextWrite(@Nullable Transaction transaction) {
        int id = writes.size();
        byte key = (byte) (id / 8 + cluster.random.nextInt(6));
        int valueBytes = cluster.chance(25) ? 0 : 1 + cluster.random.nextInt(300);
        Write write =
                new Write(id, key, valueBytes, cluster.time.clock().epochMillis(), transaction);
        writes.add(write);
        return write;
    }

    void stored(long offset, Write write) {
        ledger.saw(offset, write.id());
        log.put(offset, write);
    }

    /** Checks the records of a response. What it omits can only be judged by {@link #checkGaps}. */
    void read(Isolation isolation, long from, long to, List<BatchRecord> records) {
        Set<Long> offsets = new HashSet<>();
        long previous = from - 1;
        for (BatchRecord record : records) {
            long offset = record.offset();
            Write write = writes.get(Write.idOf(record));
            stored(offset, write);
            check(previous < offset && offset < to, "record out of order", offset);
            check(write.matches(record), "changed record", offset);
            if (isolation == Isolation.READ_COMMITTED && write.transaction() != null) {
                check(!write.transaction().isOpen(), "dirty read", offset);
                check(write.isCommitted(), "aborted read", offset);
            }
            offsets.add(offset);
            previous = offset;
        }
        reads.add(new Read(isolation, from, to, offsets, cluster.time.clock().epochMillis()));
    }

    /** Checks every record that a consumer skipped. All transactions must have ended. */
    void checkGaps() {
        for (Read read : reads) {
            log.subMap(read.from(), read.to())
                    .forEach((offset, write) -> {
                        if (!read.offsets().contains(offset)) {
                            checkSkipped(read, offset, write);
                        }
                    });
        }
        reads.clear();
    }

    private void checkSkipped(Read read, long offset, Write write) {
        if (!write.isCommitted() && read.isolation() == Isolation.READ_COMMITTED) {
            cluster.reached(Milestone.ABORTED_RECORD_HIDDEN);
            return;
        }
        check(topic.isCompacted(), "lost record", offset);
        if (!write.isCommitted()) {
            cluster.reached(Milestone.ABORTED_RECORD_REMOVED);
        } else if (isSuperseded(offset, write, read.millis())) {
            cluster.reached(Milestone.SUPERSEDED_RECORD_REMOVED);
        } else {
            check(write.isTombstone(), "lost record", offset);
            check(
                    read.millis() - write.sentMillis() >= Topic.DELETE_RETENTION_MILLIS,
                    "lost tombstone",
                    offset);
            cluster.reached(Milestone.TOMBSTONE_EXPIRED);
        }
    }

    private boolean isSuperseded(long offset, Write write, long millis) {
        return log.tailMap(offset, false).values().stream()
                .anyMatch(later ->
                        later.key() == write.key()
                                && later.isCommitted()
                                && later.sentMillis() <= millis);
    }

    /** A table that is built from all records of a replica must have no key that was deleted. */
    void checkDeletions(List<Long> scanned) {
        Map<Byte, Long> latest = latestByKey(log.keySet());
        latestByKey(scanned)
                .forEach((key, offset) ->
                        check(
                                at(offset).isTombstone() || offset.equals(latest.get(key)),
                                "resurrected key",
                                offset));
    }

    /** The offsets of the tombstones that no later record has superseded. */
    List<Long> latestTombstones() {
        return latestByKey(log.keySet()).values().stream()
                .filter(offset -> at(offset).isTombstone())
                .toList();
    }

    /** Whether these records are only the latest values of their keys. */
    boolean isFullyCompacted(List<Long> scanned) {
        Collection<Long> latest = latestByKey(log.keySet()).values();
        return scanned.stream()
                .allMatch(offset -> latest.contains(offset) && !at(offset).isTombstone());
    }

    private Map<Byte, Long> latestByKey(Collection<Long> offsets) {
        Map<Byte, Long> latest = new TreeMap<>();
        for (long offset : offsets) {
            if (at(offset).isCommitted()) {
                latest.put(at(offset).key(), offset);
            }
        }
        return latest;
    }

    private Write at(long offset) {
        return requireNonNull(log.get(offset));
    }

    private void check(boolean holds, String violation, long offset) {
        Violation.check(holds, violation, () -> topic + " at offset " + offset + ": " + at(offset));
    }
}
