package io.kq.broker.tiering;

import io.kq.log.io.LogBytes;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.BatchIndex;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to write the manifest that follows a pointer, with at most one new object unless it
 * is a {@link #rewrite}. Blocking. Nothing that it writes counts until the controller has committed
 * the result.
 *
 * <p>Invariants: each object contains the offset at which the previous one ends, and has only
 * committed records.
 */
final class TierUpload {

    private static final Logger LOG = LoggerFactory.getLogger(TierUpload.class);

    private final StoredTier stored;
    private final TierPointer pointer;

    private final long nowMillis;
    private final Manifest before;
    private final ManifestDraft draft;
    private final int tierEpoch;
    private int lastEpoch;
    private TierKeys.Attempt attempt;

    /** Where the next object starts. */
    private long endOffset;

    TierUpload(
            StoredTier stored,
            TierPointer pointer,
            String topic,
            TierKeys.Attempt attempt,
            long nowMillis)
            throws ObjectStoreException {
        this(
                stored,
                pointer,
                pointer.isEmpty() ? Manifest.none(stored.keys(), topic) : stored.manifest(pointer),
                attempt,
                nowMillis);
    }

    /** Continues {@code before} in place of the pointer's own manifest. */
    TierUpload(
            StoredTier stored,
            TierPointer pointer,
            Manifest before,
            TierKeys.Attempt attempt,
            long nowMillis)
            throws ObjectStoreException {
        this.stored = stored;
        this.pointer = pointer;
        this.attempt = attempt;
        this.nowMillis = nowMillis;
        this.before = before;
        this.draft = new ManifestDraft(before);
        this.tierEpoch = before.epochAt(pointer.endOffset());
        this.lastEpoch = pointer.lastEpoch();
        this.endOffset = pointer.endOffset();
        draft.startAt(pointer.startOffset(), stored);
    }

    /** Replaces all objects of a backup with the log from its local start, which is inside it. */
    static TierUpload rewrite(
            StoredTier stored,
            TierPointer pointer,
            String topic,
            long localStart,
            TierKeys.Attempt attempt,
            long nowMillis)
            throws ObjectStoreException {
        TierUpload upload =
                new TierUpload(
                        stored,
                        pointer.startingAt(localStart),
                        Manifest.none(stored.keys(), topic),
                        attempt,
                        nowMillis);
        upload.endOffset = upload.pointer.startOffset();
        return upload;
    }

    /**
     * Whether a rewrite can go on. It then takes new names, because its last put may have failed.
     */
    boolean resume(TierPointer current, long localStart, TierKeys.Attempt next) {
        attempt = next;
        return current.generation() == pointer.generation()
                && current.sequence() == pointer.sequence()
                && localStart <= endOffset;
    }

    /** Whether it has every offset of its pointer. */
    boolean isComplete() {
        return endOffset >= pointer.endOffset();
    }

    /** Uploads the next batches of the log; {@code localStart} was read before the pointer. */
    void addNext(LedLog log, long localStart, int maxBytes) throws IOException {
        long end = endOffset;
        try (LogSlice slice =
                log.read(Math.max(end, localStart), log.stableEndOffset(), maxBytes)) {
            long base = slice.sizeBytes() > 0 ? slice.baseOffset() : localStart;
            if (base > end) {
                addGap(end, base);
            } else if (slice.sizeBytes() > 0) {
                Invariant.checkOrder(
                        slice.nextOffset(),
                        log.highWatermark(),
                        "uploaded end <= high watermark",
                        log.id());
                LogBytes batches = bytesOf(slice);
                BatchIndex index = indexOf(slice, batches);
                if (base >= end || !addRestOfBatch(log, slice)) {
                    add(
                            batches,
                            index.with(
                                    slice.abortedTransactions(),
                                    producersAt(log, slice.nextOffset())));
                }
            }
        }
    }

    private static ProducerSnapshot producersAt(LedLog log, long offset) {
        return log.producersAt(offset)
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.OFFSET_OUT_OF_RANGE,
                                "the records were deleted during their upload"));
    }

    /**
     * Adds the part of the first batch that the tier lacks. At the tier's start, the other part is
     * deleted and may be purged. Elsewhere it is a placeholder: replicas compact independently, so
     * one's can span the end of another's upload. A topic that was compacted gets there if it was
     * tiered before its {@link CompactionReports}.
     *
     * @return false if the batch must be uploaded whole
     */
    private boolean addRestOfBatch(LedLog log, LogSlice slice) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
        slice.read(0, start);
        RecordBatchHeader first = RecordBatchHeader.read(start, 0);
        if (endOffset > pointer.startOffset() && !first.isPlaceholder()) {
            throw new DamagedObjectException(
                    "the tier ends inside a batch, at offset " + endOffset);
        }
        ByteBuffer rest;
        try {
            rest = TrimmedBatch.read(bytesOf(slice), 0, endOffset).bytes();
        } catch (DamagedObjectException malformed) {
            // Brokers do not parse every batch, and such a one must not stop the uploads.
            return false;
        }
        addBatch(
                rest,
                slice.abortedTransactions().stream()
                        .filter(aborted -> aborted.firstOffset() < first.nextOffset())
                        .toList(),
                producersAt(log, first.nextOffset()));
        return true;
    }

    private static BatchIndex indexOf(LogSlice slice, LogBytes batches) throws IOException {
        try {
            return BatchIndex.of(batches, slice.sizeBytes(), slice.baseOffset());
        } catch (DamagedObjectException e) {
            // This quarantines the replica, so that one with intact records takes over.
            slice.verify();
            throw e;
        }
    }

    /**
     * The leader has lost segments that were not uploaded. A batch without records stands for their
     * offsets, so that the older objects stay readable. Readers report it as damage.
     */
    private void addGap(long fromOffset, long toOffset) throws IOException {
        long end = Math.min(toOffset, fromOffset + Integer.MAX_VALUE);
        LOG.error(
                "Records are in neither the local log nor the remote tier, reads of them will fail"
                        + " partition={} from={} to={}",
                stored.keys().partition(),
                fromOffset,
                end);
        addBatch(
                BatchFilter.lostRecords(fromOffset, end - 1, Math.max(0, tierEpoch)),
                List.of(),
                ProducerSnapshot.unknownAt(end));
        // A replica that still has these records must not be taken for one of another history.
        lastEpoch = -1;
    }

    /** Uploads an object of one batch, which starts at the tier's end. */
    private void addBatch(
            ByteBuffer batch, List<AbortedTransaction> aborted, ProducerSnapshot producers)
            throws IOException {
        int size = batch.remaining();
        LogBytes bytes =
                (target, position) -> {
                    int count = (int) Math.min(target.remaining(), size - position);
                    target.put(batch.slice(batch.position() + (int) position, count));
                    return count;
                };
        add(bytes, BatchIndex.of(bytes, size, endOffset).with(aborted, producers));
    }

    private void add(LogBytes batches, ObjectFooter footer) throws ObjectStoreException {
        Invariant.check(
                footer.baseOffset() <= endOffset && endOffset < footer.endOffset(),
                "an object does not continue the tier: offsets %d to %d after %d in %s",
                footer.baseOffset(),
                footer.endOffset(),
                endOffset,
                stored.keys().partition());
        draft.append(
                stored.write(attempt.objectName(footer.baseOffset()), batches, footer, nowMillis),
                footer.epochs());
        lastEpoch = footer.epochAt(footer.endOffset() - 1);
        endOffset = footer.endOffset();
    }

    static LogBytes bytesOf(LogSlice slice) {
        return (target, position) -> {
            int count = (int) Math.min(target.remaining(), slice.sizeBytes() - position);
            slice.read((int) position, target.slice(target.position(), count));
            target.position(target.position() + count);
            return count;
        };
    }

    /** Stores the manifest, and returns the pointer to commit. */
    TierPointer finish(int pageEntries) throws ObjectStoreException {
        ManifestDraft.Result result = draft.finish(attempt, pageEntries, nowMillis);
        Manifest manifest = result.manifest();
        TierPointer next =
                new TierPointer(
                        pointer.generation(),
                        attempt.sequence(),
                        attempt.manifestName(),
                        manifest.startOffset(),
                        manifest.endOffset(),
                        lastEpoch,
                        manifest.sizeBytes());
        stored.write(result, /* pointer= */ next, /* kept= */ pointer);
        return next;
    }

    /** The names that its commit makes unnecessary; empty if only a listing can tell. */
    Optional<List<String>> superseded() {
        if (pointer.isEmpty() || before.sequence() != pointer.sequence()) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>(List.of(pointer.manifest()));
        if (before.startOffset() < pointer.startOffset()) {
            for (TierEntry entry : before.entries()) {
                if (entry.isPage() && entry.baseOffset() < pointer.startOffset()) {
                    return Optional.empty();
                }
                if (entry.endOffset() <= pointer.startOffset()) {
                    names.add(entry.name());
                }
            }
        }
        return Optional.of(names);
    }
}
