package io.kq.broker.tiering;

import io.kq.broker.partition.TopicSettings;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.SegmentFacts;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the cluster backup asks of one led partition: how far its copy may be trimmed and
 * swept, and when the compacted log replaces it. One thread at a time.
 */
final class BackupUpkeep {

    /** Records that compaction has removed stay in the current copy for at most this long. */
    static final Duration REWRITE_AFTER = Duration.ofDays(1);

    private final LedLog log;
    private final Supplier<PointPins> pins;
    private final Supplier<TopicSettings> settings;

    /** The compacted part of the log when this leader last copied it. */
    private @Nullable Compacted copied;

    private @Nullable Moment checkedAt;
    private volatile boolean rewriting;

    private @Nullable TierUpload rewrite;
    private long lastLocalStart;

    /** Every pass that removes a record changes it. */
    private record Compacted(long endOffset, long sizeBytes) {}

    BackupUpkeep(LedLog log, Supplier<PointPins> pins, Supplier<TopicSettings> settings) {
        this.log = log;
        this.pins = pins;
        this.settings = settings;
    }

    /**
     * Where the copy should start. It follows the restore points and not the log, because Kafka
     * Streams deletes records that a point in progress has yet to consume.
     */
    long startOf(TierPointer pointer, long localStart) {
        lastLocalStart = localStart;
        if (localStart > pointer.endOffset() || (rewriting && localStart == pointer.endOffset())) {
            return localStart;
        }
        long pinned = pins.get().newest(log.id(), pointer).map(TierPointer::startOffset).orElse(0L);
        return Math.min(localStart, Math.max(pinned, purgedEnd(pointer)));
    }

    /** The log start when the topic was last seen without tiering. */
    long lastLocalStart() {
        return lastLocalStart;
    }

    PointPins pins() {
        return pins.get();
    }

    long purgedEnd(TierPointer pointer) {
        return pins.get().purgedEnd(TierKeys.of(log.id(), pointer));
    }

    /** Whether records have waited too long for a cut to outrun the {@link CompactionLimit}. */
    boolean isUploadUrgent(TopicImage topic, Duration lagAge, MetadataImage image) {
        return (isCompacted(topic) || image.tiers().formerlyCompacted().contains(topic.id()))
                && BackupSettings.compactionWait(image)
                        .filter(wait -> lagAge.compareTo(wait.dividedBy(4)) >= 0)
                        .isPresent();
    }

    boolean isCompacted(TopicImage topic) {
        return !topic.isTiered()
                && (log.compactedEndOffset() > log.localStartOffset()
                        || settings.get().includes(TopicConfig.CLEANUP_POLICY, topic, "compact"));
    }

    /**
     * Tombstones must stay meanwhile, because the values of their keys may be copied already. Any
     * thread.
     */
    boolean isRewriting() {
        return rewriting;
    }

    void beginRewrite() {
        rewriting = true;
        copied = compacted();
    }

    /**
     * Call it after a check of the store. If the log is compacted beyond the copy, an earlier
     * leader may have copied a value whose tombstone this one has removed.
     */
    boolean beginRewriteIfUnusable(TierPointer pointer, boolean damaged) {
        boolean unusable =
                !pointer.isEmpty() && (damaged || log.compactedEndOffset() > pointer.endOffset());
        if (unusable) {
            beginRewrite();
        }
        return unusable;
    }

    /** Whether the log has what a rewrite needs now. Ends the rewrite of an empty copy. */
    boolean canRewrite(TierPointer pointer, long localStart) {
        if (pointer.isEmpty()) {
            endRewrite();
        }
        return rewriting
                && localStart < pointer.endOffset()
                && log.stableEndOffset() >= pointer.endOffset();
    }

    /**
     * The upload that replaces the copy. It starts again if the copy or the log start has moved.
     */
    TierUpload resumeRewrite(
            StoredTier stored,
            TierPointer pointer,
            TopicImage topic,
            long localStart,
            Supplier<TierKeys.Attempt> attempts,
            Moment now)
            throws IOException {
        if (rewrite == null || !rewrite.resume(pointer, localStart, attempts.get())) {
            rewrite =
                    TierUpload.rewrite(
                            stored,
                            pointer,
                            topic.name(),
                            localStart,
                            attempts.get(),
                            now.millis());
        }
        return rewrite;
    }

    /** An upload can be published only once, so a failed attempt needs a new one. */
    void discardUpload() {
        rewrite = null;
    }

    void endRewrite() {
        discardUpload();
        rewriting = false;
    }

    /** Begins a rewrite if compaction has left the copy too large or too old. Blocking. */
    void check(
            TopicImage topic, StoredTier stored, TierPointer pointer, Duration interval, Moment now)
            throws ObjectStoreException {
        if (rewriting || (checkedAt != null && !now.isAtLeast(interval, checkedAt))) {
            return;
        }
        checkedAt = now;
        long localStart = log.localStartOffset();
        if (pointer.isEmpty()
                || log.compactedEndOffset() <= localStart
                || log.compactedEndOffset() > pointer.endOffset()
                || compacted().equals(copied)) {
            return;
        }
        long copiedAtMillis =
                stored.manifest(pointer)
                        .objectAt(pointer.startOffset(), stored)
                        .orElseThrow()
                        .uploadedAtMillis();
        long ageMillisMax =
                Math.min(
                        REWRITE_AFTER.toMillis(),
                        settings.get().number(TopicConfig.MAX_COMPACTION_LAG_MS, topic));
        if (pointer.sizeBytes() > 2 * log.bytesFrom(localStart)
                || now.millis() - copiedAtMillis >= ageMillisMax) {
            beginRewrite();
        }
    }

    private Compacted compacted() {
        long end = log.compactedEndOffset();
        return new Compacted(
                end,
                log.segments().stream()
                        .filter(segment -> segment.endOffset() <= end)
                        .mapToLong(SegmentFacts::sizeBytes)
                        .sum());
    }
}
