package io.kq.broker.tiering;

import io.kq.log.layout.UnconfirmedStart;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.ObjectFooter;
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
 * A partition's manifests and objects that are newer than a manifest that the metadata knows.
 * Blocking.
 */
public record LaterUploads(ObjectStore store, TierKeys keys, long knownSequence) {
    private static final Logger LOG = LoggerFactory.getLogger(LaterUploads.class);

    private static final Comparator<StoredObject> BY_ATTEMPT =
            Comparator.comparingLong(LaterUploads::sequenceOf)
                    .thenComparingInt(object -> TierKeys.leaderEpochOf(object.name()))
                    .thenComparingLong(LaterUploads::baseOffsetOf)
                    .thenComparingLong(StoredObject::modifiedMillis);

    /**
     * Whether they may have records that a log did not have at a start. What cannot be read may.
     * The newest manifest counts too, because the objects may have expired.
     */
    public boolean goBeyond(UnconfirmedStart start) throws ObjectStoreException {
        Optional<StoredObject> newest = list(keys.manifestPrefix()).stream().max(BY_ATTEMPT);
        if (newest.isPresent() && !manifestIsCovered(newest.get(), start)) {
            return true;
        }
        for (StoredObject object : list(keys.logPrefix())) {
            Optional<ObjectFooter> footer = read(object).map(FoundObject::footer);
            long end = footer.map(ObjectFooter::endOffset).orElse(0L);
            if (footer.isEmpty() || !start.covers(end, footer.get().epochAt(end - 1))) {
                return true;
            }
        }
        return false;
    }

    private boolean manifestIsCovered(StoredObject object, UnconfirmedStart start)
            throws ObjectStoreException {
        if (isArchived(object)) {
            return false;
        }
        TierPointer named =
                new TierPointer(keys.generation(), sequenceOf(object), object.name(), 0, 0, -1, 0);
        try {
            Manifest manifest = ManifestCodec.decode(store.get(object.key()), keys, named);
            long end = manifest.endOffset();
            return start.covers(end, end > manifest.startOffset() ? manifest.epochAt(end - 1) : -1);
        } catch (ObjectStoreException | DamagedObjectException e) {
            StoredTier.rethrowUnlessDamage(e);
            return false;
        }
    }

    /**
     * Copies the next sequence's objects to {@code set-aside/} if the log lacks their records. The
     * next commit turns them into orphans, and they may have the only copy.
     */
    void preserveMissingFrom(LedLog log, long uploadedEndOffset) throws IOException {
        for (StoredObject object : list(keys.logPrefix())) {
            Optional<FoundObject> found = read(object);
            long last = found.map(one -> one.entry().endOffset() - 1).orElse(-1L);
            if (last >= uploadedEndOffset && !hasBatchOf(log, found.orElseThrow(), last)) {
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

    private Optional<FoundObject> read(StoredObject object) throws ObjectStoreException {
        return isArchived(object) ? Optional.empty() : FoundObject.read(store, object);
    }

    private boolean isArchived(StoredObject object) throws ObjectStoreException {
        return object.cold() && store.archival(object.key()).isPresent();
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

    /** The later manifests or objects with records under a prefix. */
    private List<StoredObject> list(String prefix) throws ObjectStoreException {
        return store.listAll(prefix).stream()
                .filter(object -> sequenceOf(object) > knownSequence)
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
