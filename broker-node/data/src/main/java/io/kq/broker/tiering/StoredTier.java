package io.kq.broker.tiering;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.log.io.LogBytes;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.Pages;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The manifests and objects of one partition in the store. It caches the last manifest and a few
 * pages. One thread at a time; blocking.
 */
public final class StoredTier implements Pages<ObjectStoreException> {

    private static final Logger LOG = LoggerFactory.getLogger(StoredTier.class);

    /** More than the levels of any manifest, so that a scan reads each page once. */
    private static final int CACHED_PAGES_MAX = 6;

    /** Next to an object of this size, the cost of one more request is negligible. */
    private static final int READ_BACK_BYTES = 1 << 20;

    private final ObjectStore store;
    private final TierKeys keys;
    private final Map<String, List<TierEntry>> pages =
            new LinkedHashMap<>(CACHED_PAGES_MAX, 1, /* accessOrder= */ true);
    private final List<String> written = new ArrayList<>();
    private String cachedName = "";
    private Manifest cached;
    private boolean hasReadBack;

    public StoredTier(ObjectStore store, TierKeys keys) {
        this.store = store;
        this.keys = keys;
        this.cached = Manifest.none(keys, "");
    }

    /** Whether a failure says that an object is missing or damaged. */
    static boolean isDamage(Exception failure) {
        return failure instanceof ObjectStoreException request
                ? request.kind() == Kind.NOT_FOUND || request.kind() == Kind.TRUNCATED
                : failure instanceof DamagedObjectException;
    }

    /** Keeps an outage of the store from being taken for the loss of an object. */
    public static void rethrowUnlessDamage(Exception failure) throws ObjectStoreException {
        if (failure instanceof ObjectStoreException request && !isDamage(request)) {
            throw request;
        }
    }

    ObjectStore store() {
        return store;
    }

    TierKeys keys() {
        return keys;
    }

    public Manifest manifest(TierPointer pointer) throws ObjectStoreException {
        if (pointer.sequence() == 0) {
            return Manifest.none(keys, "");
        }
        if (!cachedName.equals(pointer.manifest())) {
            cached =
                    ManifestCodec.decode(
                            store.get(keys.manifest(pointer.manifest())), keys, pointer);
            cachedName = pointer.manifest();
        }
        return cached;
    }

    @Override
    public List<TierEntry> read(TierEntry page) throws ObjectStoreException {
        List<TierEntry> entries = pages.get(page.name());
        if (entries == null) {
            entries = ManifestCodec.decodePage(store.get(keys.of(page)), page);
            pages.put(page.name(), entries);
            if (pages.size() > CACHED_PAGES_MAX) {
                pages.remove(pages.keySet().iterator().next());
            }
        }
        return entries;
    }

    public ObjectFooter footer(TierEntry object) throws ObjectStoreException {
        return FooterCodec.decode(
                store.get(keys.of(object), object.sizeBytes(), object.footerBytes()), object);
    }

    /** The log start offset that retention gives a partition with only these records. */
    public long retainedFrom(
            Manifest manifest, long startOffset, RetentionPolicy policy, long nowMillis)
            throws ObjectStoreException {
        long end = manifest.endOffset();
        return TierPolicy.retainedFrom(
                policy,
                startOffset,
                manifest.entries(),
                this,
                TierPolicy.notUploaded(List.of(), end, 0),
                end,
                nowMillis);
    }

    /** Of a tier that is not empty. */
    TierEntry lastObject(TierPointer pointer) throws ObjectStoreException {
        return manifest(pointer).objectAt(pointer.endOffset() - 1, this).orElseThrow();
    }

    /**
     * The producers at the end of a tier that is not empty. They are unknown if its last object is
     * lost: a partition that waited for it would have no leader, and only a leader can delete the
     * lost records.
     */
    ProducerSnapshot producersAtEnd(TierPointer pointer) throws ObjectStoreException {
        try {
            return footer(lastObject(pointer)).producers();
        } catch (ObjectStoreException | DamagedObjectException e) {
            rethrowUnlessDamage(e);
            LOG.error(
                    "The producers at the end of the remote tier are lost, a retried batch may be"
                            + " written twice partition={} reason={}",
                    keys.partition(),
                    e.getMessage());
            return ProducerSnapshot.unknownAt(pointer.endOffset());
        }
    }

    /**
     * Stores an object. Local records are deleted on its strength, so the first object and all
     * large ones are read back, which exposes a store that cannot serve them.
     */
    TierEntry write(String name, LogBytes batches, ObjectFooter footer, long nowMillis)
            throws ObjectStoreException {
        byte[] encoded = FooterCodec.encode(footer);
        TierEntry object = footer.entry(name, encoded.length, nowMillis);
        put(
                keys.of(object),
                ObjectContent.of(batches, 0, footer.sizeBytes()).then(ObjectContent.of(encoded)));
        if (!hasReadBack || object.sizeBytes() >= READ_BACK_BYTES) {
            footer(object);
            hasReadBack = true;
        } else {
            FooterCodec.decode(encoded, object);
        }
        return object;
    }

    /**
     * Stores a manifest after its new pages.
     *
     * @param kept the manifest must list all its offsets, since unlisted objects get deleted
     */
    public void write(ManifestDraft.Result draft, TierPointer pointer, TierPointer kept)
            throws ObjectStoreException {
        byte[] encoded = ManifestCodec.encode(draft.manifest());
        Manifest manifest = ManifestCodec.decode(encoded, keys, pointer);
        Invariant.check(
                manifest.sequence() > kept.sequence()
                        && manifest.startOffset() <= kept.startOffset()
                        && manifest.endOffset() >= kept.endOffset(),
                "the manifest of %s keeps the records of %s",
                pointer,
                kept);
        for (Map.Entry<TierEntry, List<TierEntry>> page : draft.newPages().entrySet()) {
            put(
                    keys.of(page.getKey()),
                    ObjectContent.of(ManifestCodec.encodePage(page.getValue())));
            read(page.getKey());
        }
        put(keys.manifest(pointer.manifest()), ObjectContent.of(encoded));
        cached = manifest;
        cachedName = pointer.manifest();
    }

    private void put(String key, ObjectContent content) throws ObjectStoreException {
        written.add(key);
        store.put(key, content);
    }

    /** The keys that it has tried to write since the last call. */
    List<String> takeWritten() {
        List<String> taken = List.copyOf(written);
        written.clear();
        return taken;
    }

    /** Deletes an object, page or manifest that a committed pointer does not need. */
    void delete(String name, TierPointer committed) throws ObjectStoreException {
        Invariant.check(
                TierKeys.sequenceOf(name).orElse(Long.MAX_VALUE) <= committed.sequence()
                        && !name.equals(committed.manifest())
                        && (committed.isEmpty() || !manifest(committed).references(name, this)),
                "%s is deleted only if neither %s nor a later pointer needs it",
                name,
                committed);
        store.delete(
                TierKeys.baseOffsetOf(name).isPresent()
                        ? keys.logPrefix() + name
                        : keys.manifest(name));
    }

    /**
     * Why the manifest of a pointer should be rebuilt; empty if it should not.
     *
     * @param deep whether to read all pages, and look for the lost objects of holes
     */
    Optional<String> reasonToRebuild(TierPointer pointer, boolean deep)
            throws ObjectStoreException {
        try {
            Manifest manifest = manifest(pointer);
            return deep && canFillHole(manifest, pointer.startOffset())
                    ? Optional.of("a lost object is back")
                    : Optional.empty();
        } catch (ObjectStoreException | DamagedObjectException e) {
            rethrowUnlessDamage(e);
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The same offsets from a log start on, with a hole for each object whose footer is lost. */
    public Manifest withHoles(Manifest manifest, long startOffset) throws ObjectStoreException {
        List<TierEntry> entries = new ArrayList<>();
        long offset = startOffset;
        while (offset < manifest.endOffset()) {
            TierEntry entry = manifest.objectAt(offset, this).orElseThrow();
            entries.add(
                    isIntact(entry)
                            ? entry
                            : TierEntry.hole(
                                    entry.baseOffset(), entry.endOffset(), entry.newestMillis()));
            offset = entry.endOffset();
        }
        return new Manifest(
                keys,
                manifest.topic(),
                manifest.sequence(),
                manifest.writtenAtMillis(),
                startOffset,
                manifest.epochs(),
                entries);
    }

    /** Whether its footer can be read. */
    boolean isIntact(TierEntry object) throws ObjectStoreException {
        try {
            footer(object);
            return true;
        } catch (ObjectStoreException | DamagedObjectException e) {
            rethrowUnlessDamage(e);
            return false;
        }
    }

    /** Whether the first object of a hole is in the store again. It reads all pages. */
    public boolean canFillHole(Manifest manifest, long startOffset) throws ObjectStoreException {
        long offset = startOffset;
        while (offset < manifest.endOffset()) {
            TierEntry entry = manifest.objectAt(offset, this).orElseThrow();
            // The first object can begin before the log start.
            if (entry.isHole()
                    && hasObjectFor(
                            entry,
                            offset,
                            offset == startOffset ? keys.logPrefix() : keys.logPrefix(offset))) {
                return true;
            }
            offset = entry.endOffset();
        }
        return false;
    }

    private boolean hasObjectFor(TierEntry hole, long offset, String prefix)
            throws ObjectStoreException {
        for (StoredObject object : store.list(prefix, "", ObjectStore.PAGE_MAX)) {
            if (TierKeys.baseOffsetOf(object.name()).orElse(Long.MAX_VALUE) <= offset) {
                long end =
                        FoundObject.read(store, object)
                                .map(found -> found.entry().endOffset())
                                .orElse(offset);
                if (offset < end && end <= hole.endOffset()) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Refuses to work on a tier that has had later commits than the metadata shows, as after a
     * restore from an older backup. Its newer objects would be taken for orphans.
     *
     * @return whether the next sequence has a manifest or new records, which may never have been
     *     committed
     */
    @CanIgnoreReturnValue
    boolean requireNotAhead(TierPointer pointer) throws ObjectStoreException {
        boolean hasNext = false;
        String prefix = keys.manifestPrefix();
        for (StoredObject found : store.listAll(prefix)) {
            long sequence = TierKeys.sequenceOf(found.key().substring(prefix.length())).orElse(0);
            if (sequence > pointer.sequence() + 1) {
                throw new RejectedException(
                        ErrorCode.FAILED_PRECONDITION,
                        "the store has the manifest "
                                + found.key()
                                + ", but the metadata ends at manifest "
                                + pointer.sequence()
                                + ", so it is older than the store; see docs/operate/restore.md"
                                + "#volumes-that-are-older-than-the-object-store");
            }
            hasNext |= sequence > pointer.sequence();
        }
        return hasNext || hasObjectAfter(pointer);
    }

    private boolean hasObjectAfter(TierPointer pointer) throws ObjectStoreException {
        String end = keys.logPrefix(pointer.endOffset());
        return store.list(keys.logPrefix(), end, ObjectStore.PAGE_MAX).stream()
                .map(StoredObject::name)
                .filter(TierKeys::hasRecords)
                .anyMatch(name -> TierKeys.sequenceOf(name).orElse(0) == pointer.sequence() + 1);
    }
}
