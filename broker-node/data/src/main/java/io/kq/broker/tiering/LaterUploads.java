package io.kq.broker.tiering;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.ObjectFooter.Block;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares a log with the objects that are newer than a pointer. Volumes that went back in time use
 * offsets and leader epochs again, so only the batches tell the two histories apart. Blocking.
 */
public record LaterUploads(ObjectStore store, TierKeys keys, TierPointer known) {
    private static final Logger LOG = LoggerFactory.getLogger(LaterUploads.class);

    private static final Comparator<StoredObject> BY_ATTEMPT =
            Comparator.comparingLong(LaterUploads::sequenceOf)
                    .thenComparingInt(object -> TierKeys.leaderEpochOf(object.name()))
                    .thenComparingLong(LaterUploads::baseOffsetOf)
                    .thenComparingLong(StoredObject::modifiedMillis);

    /** The log of a stopped node. */
    public interface LocalLog {
        long endOffset() throws IOException;

        Optional<RecordBatchHeader> batchAt(long offset) throws IOException;
    }

    private enum Match {
        SAME,
        DIFFERENT,
        UNKNOWN
    }

    /**
     * Whether the log has other records at uploaded offsets. In doubt it does if the uploads go
     * further, because an undiverged log then has nothing that the store lacks.
     */
    public boolean conflictWith(LocalLog log) throws IOException {
        List<StoredObject> later = list(keys.logPrefix());
        long manifestEnd = newestManifestEnd();
        if (later.isEmpty() && manifestEnd <= known.endOffset()) {
            return false;
        }
        long logEnd = log.endOffset();
        if (logEnd <= known.endOffset()) {
            return false;
        }
        boolean isBehind = manifestEnd > logEnd;
        Optional<StoredObject> last =
                later.stream().filter(object -> baseOffsetOf(object) < logEnd).max(BY_ATTEMPT);
        Optional<FoundObject> found = last.isEmpty() ? Optional.empty() : read(last.get());
        if (found.isEmpty()) {
            return isBehind;
        }
        long offset = Math.min(logEnd, found.get().entry().endOffset()) - 1;
        Match match =
                compare(
                        log.batchAt(offset),
                        batchAt(found.get(), offset),
                        baseOffsetOf(later.get(0)));
        return match == Match.DIFFERENT || (match == Match.UNKNOWN && isBehind);
    }

    /**
     * Copies the next sequence's objects to {@code set-aside/} if the log lacks their records. The
     * next commit turns them into orphans, and they may have the only copy.
     */
    void preserveMissingFrom(LedLog log) throws IOException {
        for (StoredObject object : list(keys.logPrefix())) {
            Optional<FoundObject> found = read(object);
            long last = found.map(one -> one.entry().endOffset() - 1).orElse(-1L);
            if (last >= known.endOffset() && !hasBatchOf(log, found.orElseThrow(), last)) {
                String copy = TierKeys.SET_ASIDE_UPLOADS + object.key();
                int size = Math.toIntExact(object.sizeBytes());
                store.put(copy, ObjectContent.of(store.get(object.key(), 0, size)));
                LOG.warn("Set aside uploaded records that the leader lacks key={}", copy);
            }
        }
    }

    private boolean hasBatchOf(LedLog log, FoundObject found, long offset) throws IOException {
        if (offset < log.localStartOffset() || offset >= log.logEndOffset()) {
            return false;
        }
        try (LogSlice slice = log.read(offset, offset + 1, RecordBatchHeader.SIZE_BYTES)) {
            if (slice.sizeBytes() == 0) {
                return false;
            }
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
            slice.read(0, bytes);
            return batchAt(found, offset).equals(Optional.of(RecordBatchHeader.read(bytes, 0)));
        }
    }

    /** A purge may have split the batch at {@code firstOffset}. */
    private static Match compare(
            Optional<RecordBatchHeader> inLog,
            Optional<RecordBatchHeader> inStore,
            long firstOffset) {
        if (inLog.isEmpty() || inStore.isEmpty()) {
            return Match.UNKNOWN;
        }
        RecordBatchHeader local = inLog.get();
        RecordBatchHeader stored = inStore.get();
        if (local.equals(stored)) {
            return Match.SAME;
        }
        if (local.recordCount() == 0 || stored.recordCount() == 0) {
            return Match.UNKNOWN;
        }
        boolean isSplit = stored.baseOffset() == firstOffset && local.baseOffset() < firstOffset;
        boolean mayBeRewritten =
                (isSplit || isCompacted(local) || isCompacted(stored))
                        && local.lastOffset() == stored.lastOffset()
                        && local.leaderEpoch() == stored.leaderEpoch()
                        && local.producerId() == stored.producerId();
        return mayBeRewritten ? Match.UNKNOWN : Match.DIFFERENT;
    }

    private static boolean isCompacted(RecordBatchHeader header) {
        return header.recordCount() != header.lastOffsetDelta() + 1
                || header.deleteHorizonMillis().isPresent();
    }

    private Optional<FoundObject> read(StoredObject object) throws ObjectStoreException {
        return object.cold() && store.archival(object.key()).isPresent()
                ? Optional.empty()
                : FoundObject.read(store, object);
    }

    /** Empty if it is damaged. */
    private Optional<RecordBatchHeader> batchAt(FoundObject found, long offset)
            throws ObjectStoreException {
        Block block = found.footer().blocks().get(found.footer().blockIndexOf(offset));
        try {
            byte[] bytes = store.get(keys.of(found.entry()), block.position(), block.sizeBytes());
            return BackupDownload.batchesOf(ByteBuffer.wrap(bytes), block).stream()
                    .map(BatchBytes::header)
                    .filter(header -> header.nextOffset() > offset)
                    .findFirst();
        } catch (ObjectStoreException e) {
            StoredTier.rethrowUnlessDamage(e);
            return Optional.empty();
        }
    }

    /** The objects may have expired. Returns -1 without a readable later manifest. */
    private long newestManifestEnd() throws ObjectStoreException {
        Optional<StoredObject> newest = list(keys.manifestPrefix()).stream().max(BY_ATTEMPT);
        if (newest.isEmpty()) {
            return -1;
        }
        StoredObject object = newest.get();
        TierPointer named =
                new TierPointer(keys.generation(), sequenceOf(object), object.name(), 0, 0, -1, 0);
        try {
            return object.cold() && store.archival(object.key()).isPresent()
                    ? -1
                    : ManifestCodec.decode(store.get(object.key()), keys, named).endOffset();
        } catch (ObjectStoreException | DamagedObjectException e) {
            StoredTier.rethrowUnlessDamage(e);
            return -1;
        }
    }

    /** The later manifests or objects with records under a prefix. */
    private List<StoredObject> list(String prefix) throws ObjectStoreException {
        return store.listAll(prefix).stream()
                .filter(object -> sequenceOf(object) > known.sequence())
                .filter(object -> !object.name().endsWith(".page"))
                .toList();
    }

    private static long sequenceOf(StoredObject object) {
        return TierKeys.sequenceOf(object.name()).orElse(0);
    }

    private static long baseOffsetOf(StoredObject object) {
        return TierKeys.baseOffsetOf(object.name()).orElse(0);
    }
}
