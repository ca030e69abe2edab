package io.kq.broker.tiering;

import io.kq.broker.partition.Hold;
import io.kq.log.PartitionLog;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * Keeps compaction from removing records that a restore point needs, but only for a limited time.
 * Any thread; may block on the disk.
 *
 * <p>Compaction may pass the newest point, up to what was stable {@link
 * BackupSettings#compactionWait} ago. The controller leaves out of a cut the compacted partitions
 * that are not uploaded within less than that. So no other partition of a point gets objects from a
 * log that was compacted beyond its cut, whichever replica uploads them, and no clocks have to
 * agree.
 */
final class CompactionLimit {
    private static final int SAMPLES_PER_WAIT = 16;

    /** The leader epoch of the record before the offset exposes a later truncation. */
    private record Sample(Moment at, long stableEnd, int leaderEpoch) {}

    /** Oldest first. Guarded by this. */
    private final Map<PartitionLog, List<Sample>> samples = new WeakHashMap<>();

    Hold holdOn(
            PartitionLog log,
            long committedEnd,
            MetadataImage image,
            PointPins pins,
            boolean rewriting,
            Moment now) {
        TopicIdPartition id = log.partition();
        Optional<TierPointer> copy = image.tiers().pointer(id).filter(any -> !rewriting);
        long end =
                Math.max(
                        copy.map(at -> pins.compactableEnd(id, at)).orElse(0L),
                        BackupSettings.compactionWait(image)
                                .filter(any -> BackupSettings.mayOvertakeCuts(id.topicId(), image))
                                .map(wait -> overdueEnd(log, committedEnd, wait, now))
                                .orElse(0L));
        // Like a replica that is behind, a copy that missed a tombstone would keep its key.
        boolean uploaded = end <= copy.map(TierPointer::endOffset).orElse(0L);
        return new Hold(Hold.Kind.BACKUP, "", end, !uploaded);
    }

    private synchronized long overdueEnd(
            PartitionLog log, long committedEnd, Duration wait, Moment now) {
        List<Sample> seen = samples.computeIfAbsent(log, any -> new ArrayList<>());
        try {
            if (seen.isEmpty()
                    || now.isAtLeast(
                            wait.dividedBy(SAMPLES_PER_WAIT), seen.get(seen.size() - 1).at())) {
                long stable = log.transactions().lastStableOffset(committedEnd);
                seen.add(new Sample(now, stable, epochBefore(stable, log)));
            }
            while (seen.size() > 1 && now.isAtLeast(wait, seen.get(1).at())) {
                seen.remove(0);
            }
            Sample oldest = seen.get(0);
            return now.isAtLeast(wait, oldest.at())
                            && epochBefore(oldest.stableEnd(), log) == oldest.leaderEpoch()
                    ? oldest.stableEnd()
                    : 0;
        } catch (RejectedException closedOrFailed) {
            return 0;
        }
    }

    private static int epochBefore(long offset, PartitionLog log) {
        return offset > log.logStartOffset() && offset <= log.logEndOffset()
                ? log.leaderEpochAt(offset - 1)
                : -1;
    }
}
