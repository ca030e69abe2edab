package io.kq.broker.partition.simulation;

import io.kq.protocol.tier.TierPointer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A partition's remote tier, whose log start stays at 0 while the replicas' local starts move. The
 * store and the commits are instant here; the tiering simulation has their faults.
 */
final class SimulatedTier {

    private final ReplicaLog records = new ReplicaLog();

    /** The pointer after the last commit of each leader epoch. */
    private final NavigableMap<Integer, TierPointer> pointers = new TreeMap<>();

    long end() {
        return records.end();
    }

    /** As the image that elects this epoch's leader shows it. */
    Optional<TierPointer> pointerBefore(int leaderEpoch) {
        return Optional.ofNullable(pointers.lowerEntry(leaderEpoch)).map(Map.Entry::getValue);
    }

    /** The leader of the newest epoch uploads committed records. */
    void upload(Replica leader, long toOffset) {
        checkContinuedBy(leader);
        ReplicaLog log = leader.log();
        for (long offset = end(); offset < Math.min(toOffset, leader.highWatermark()); offset++) {
            records.append(log.epochAt(offset), log.valueAt(offset));
            pointers.put(
                    leader.ledEpoch(),
                    new TierPointer(0, end(), "manifest", 0, end(), log.epochAt(offset), 0));
        }
    }

    /** The uploaded records, as a log that has deleted them all. */
    ReplicaLog asDeleted() {
        ReplicaLog copy = records.copy();
        copy.trim(copy.end());
        return copy;
    }

    /**
     * R20: every offset is in the tier or in the leader's log, and the same where it is in both.
     */
    void checkContinuedBy(Replica leader) {
        ReplicaLog log = leader.log();
        Violation.check(
                log.start() <= end() && end() <= log.end(),
                "R20",
                () -> "does not continue the tier at " + end() + ": " + leader);
        for (long offset = log.start(); offset < end(); offset++) {
            Violation.check(
                    log.hasValue(offset, records.valueAt(offset))
                            && log.epochAt(offset) == records.epochAt(offset),
                    "R20",
                    () -> "differs from " + records + ": " + leader);
        }
    }
}
