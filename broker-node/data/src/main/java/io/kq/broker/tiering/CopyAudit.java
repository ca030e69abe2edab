package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.ObjectFooter.Block;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.record.Capability;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.tier.TierPointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for a partition's lost and archived objects; each pass lists them all. With the cluster
 * backup it also checks those whose records the leader still has, a few blocks in each pass, and
 * uploads lost ones again. One thread at a time; blocking.
 */
final class CopyAudit {
    private static final Logger LOG = LoggerFactory.getLogger(CopyAudit.class);
    private static final int UPLOAD_INTERVALS_PER_PASS = 12;

    /** A day by default, which is how often lifecycle rules run. */
    private static final int UPLOAD_INTERVALS_PER_PASS_WITHOUT_BACKUP = 288;

    private static final int PROBES_PER_PASS = 32;
    private static final int READ_BLOCKS_MAX = 16;
    private static final int READ_BYTES_MAX = 1 << 20;

    private final LedLog log;
    private final TierServices services;
    private OptionalLong dueNanos = OptionalLong.empty();

    /** Where the listing of this pass goes on. */
    private long listedEnd;

    /** Where the downloads go on; -1: anywhere, so that successive leaders read other blocks. */
    private long readEnd = -1;

    /** Where the probes of cold objects go on. It stays before an archived one. */
    private long probedEnd;

    private int probeCount;

    private Optional<String> unrepaired = Optional.empty();
    private volatile Optional<String> problem = Optional.empty();

    CopyAudit(LedLog log, TierServices services) {
        this.log = log;
        this.services = services;
    }

    /** What is wrong with the copy, until a pass leaves nothing unrepaired. Any thread. */
    Optional<String> problem() {
        return problem;
    }

    boolean isDue(Moment now) {
        if (dueNanos.isEmpty()) {
            postpone(1, now);
        }
        return now.nanos() - dueNanos.getAsLong() >= 0;
    }

    private void postpone(int intervals, Moment now) {
        dueNanos =
                OptionalLong.of(
                        now.nanos() + intervals * services.config().uploadInterval().toNanos());
    }

    /** Returns false if the copy needs a rewrite, which only a backup can have. */
    boolean step(TierPointer pointer, boolean isBackup, Moment now) throws IOException {
        // A step that keeps failing must not take every turn from the uploads.
        postpone(1, now);
        StoredTier stored = new StoredTier(services.store(), TierKeys.of(log.id(), pointer));
        Optional<TierEntry> lost = findRepairable(stored, pointer);
        boolean last = listedEnd >= pointer.endOffset();
        if (lost.isPresent()) {
            if (!repair(stored, lost.get())) {
                if (isBackup) {
                    return false;
                }
                unrepaired = problem;
            }
            listedEnd = Math.max(listedEnd, lost.get().endOffset());
        }
        if (last) {
            endPass();
        }
        postpone(last ? intervalsPerPass() : 0, now);
        return true;
    }

    private int intervalsPerPass() {
        return backsUp() || problem.isPresent()
                ? UPLOAD_INTERVALS_PER_PASS
                : UPLOAD_INTERVALS_PER_PASS_WITHOUT_BACKUP;
    }

    private boolean backsUp() {
        return services.image().get().brokerConfigs().backsUp();
    }

    /** A lost object whose records the leader still has. */
    private Optional<TierEntry> findRepairable(StoredTier stored, TierPointer pointer)
            throws ObjectStoreException {
        long repairsFrom =
                backsUp()
                        ? Math.max(pointer.startOffset(), log.localStartOffset())
                        : pointer.endOffset();
        listedEnd = Math.max(listedEnd, pointer.startOffset());
        try {
            Optional<TierEntry> lost =
                    listedEnd < pointer.endOffset()
                            ? findMissing(stored, pointer, repairsFrom)
                            : Optional.empty();
            return lost.isEmpty()
                            && listedEnd >= pointer.endOffset()
                            && repairsFrom < pointer.endOffset()
                    ? findCorrupt(stored, pointer, repairsFrom)
                    : lost;
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.REJECTED) {
                throw e;
            }
            // An archived object or manifest stays so, however often it is tried.
            unrepaired = Optional.of(e.getMessage());
            listedEnd = pointer.endOffset();
            return Optional.empty();
        }
    }

    private void endPass() {
        problem = unrepaired;
        if (unrepaired.isEmpty() && probeCount < PROBES_PER_PASS) {
            probedEnd = 0;
        }
        unrepaired = Optional.empty();
        probeCount = 0;
        listedEnd = 0;
    }

    private static Optional<String> lossOf(String key) {
        return Optional.of("the object " + key + " is missing or damaged");
    }

    private boolean repair(StoredTier stored, TierEntry object) throws IOException {
        String key = stored.keys().of(object);
        problem = lossOf(key);
        LOG.warn("An object is missing or damaged, uploading its records again key={}", key);
        int level = services.image().get().cluster().metadataVersion();
        return new ObjectRepair(log, stored, Capability.PADDED_OBJECTS.isSupportedAt(level))
                .run(object);
    }

    /** Compares one page of the listing with the manifest. */
    private Optional<TierEntry> findMissing(
            StoredTier stored, TierPointer pointer, long repairsFrom) throws ObjectStoreException {
        TierKeys keys = stored.keys();
        Manifest manifest = stored.manifest(pointer);
        TierEntry first = manifest.objectAt(listedEnd, stored).orElseThrow();
        NavigableMap<String, StoredObject> page = new TreeMap<>();
        services.store()
                .list(keys.logPrefix(), keys.logPrefix(first.baseOffset()), ObjectStore.PAGE_MAX)
                .forEach(object -> page.put(object.name(), object));
        while (listedEnd < pointer.endOffset()) {
            TierEntry entry = manifest.objectAt(listedEnd, stored).orElseThrow();
            StoredObject found = page.get(entry.name());
            if (found != null && found.sizeBytes() >= entry.sizeBytes() + entry.footerBytes()) {
                probe(found, entry);
            } else if (page.size() == ObjectStore.PAGE_MAX
                    && entry.name().compareTo(page.lastKey()) > 0
                    && !entry.equals(first)) {
                break;
            } else if (!entry.isHole()) {
                // A hole is a loss that an operator has accepted.
                if (entry.endOffset() <= repairsFrom) {
                    unrepaired = unrepaired.or(() -> lossOf(keys.of(entry)));
                } else if (!stored.isIntact(entry)) {
                    return Optional.of(entry);
                }
            }
            listedEnd = entry.endOffset();
        }
        return Optional.empty();
    }

    /** A listing does not show whether a cold object can be read, so each costs a request. */
    private void probe(StoredObject object, TierEntry entry) throws ObjectStoreException {
        boolean isNext = entry.endOffset() > probedEnd;
        boolean isOldest = probeCount == 0;
        if (object.cold()
                && unrepaired.isEmpty()
                && probeCount < PROBES_PER_PASS
                && (isNext || isOldest)) {
            unrepaired = services.store().archival(object.key());
            probeCount++;
            if (isNext && unrepaired.isEmpty()) {
                probedEnd = entry.endOffset();
            }
        }
    }

    private Optional<TierEntry> findCorrupt(StoredTier stored, TierPointer pointer, long start)
            throws ObjectStoreException {
        if (readEnd < 0) {
            readEnd =
                    start
                            + Math.floorMod(
                                    services.random().nextLong(), pointer.endOffset() - start);
        } else if (readEnd < start || readEnd >= pointer.endOffset()) {
            readEnd = start;
        }
        long bytes = 0;
        for (int i = 0;
                i < READ_BLOCKS_MAX && bytes < READ_BYTES_MAX && readEnd < pointer.endOffset();
                i++) {
            TierEntry entry = stored.manifest(pointer).objectAt(readEnd, stored).orElseThrow();
            if (entry.isHole()) {
                readEnd = entry.endOffset();
                continue;
            }
            try {
                bytes += readBlock(stored, entry);
            } catch (ObjectStoreException | DamagedObjectException e) {
                StoredTier.rethrowUnlessDamage(e);
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    private int readBlock(StoredTier stored, TierEntry entry) throws ObjectStoreException {
        ObjectFooter footer = stored.footer(entry);
        Block block = footer.blocks().get(footer.blockIndexOf(readEnd));
        byte[] bytes =
                stored.store().get(stored.keys().of(entry), block.position(), block.sizeBytes());
        List<BatchBytes> batches = BackupDownload.batchesOf(ByteBuffer.wrap(bytes), block);
        if (batches.isEmpty()) {
            throw new DamagedObjectException("a batch fails its checksum");
        }
        readEnd = batches.get(batches.size() - 1).header().nextOffset();
        return bytes.length + entry.footerBytes();
    }
}
