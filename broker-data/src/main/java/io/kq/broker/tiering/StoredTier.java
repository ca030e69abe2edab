package io.kq.broker.tiering;

import io.kq.log.io.LogBytes;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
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
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The manifests and objects of one partition in the store, for one step. Blocking. */
final class StoredTier implements Pages<ObjectStoreException> {

    private static final Logger LOG = LoggerFactory.getLogger(StoredTier.class);

    private final ObjectStore store;
    private final TierKeys keys;
    private final Map<String, List<TierEntry>> pages = new HashMap<>();
    private final List<String> written = new ArrayList<>();

    StoredTier(ObjectStore store, TierKeys keys) {
        this.store = store;
        this.keys = keys;
    }

    TierKeys keys() {
        return keys;
    }

    Manifest manifest(TierPointer pointer) throws ObjectStoreException {
        return pointer.sequence() == 0
                ? Manifest.none(keys, "")
                : ManifestCodec.decode(store.get(keys.manifest(pointer.manifest())), keys, pointer);
    }

    @Override
    public List<TierEntry> read(TierEntry page) throws ObjectStoreException {
        List<TierEntry> entries = pages.get(page.name());
        if (entries == null) {
            entries = ManifestCodec.decodePage(store.get(keys.of(page)), page);
            pages.put(page.name(), entries);
        }
        return entries;
    }

    ObjectFooter footer(TierEntry object) throws ObjectStoreException {
        return FooterCodec.decode(
                store.get(keys.of(object), object.sizeBytes(), object.footerBytes()), object);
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
            if (e instanceof ObjectStoreException failure && failure.kind().isOutage()) {
                throw failure;
            }
            LOG.error(
                    "The producers at the end of the remote tier are lost, a retried batch may be"
                            + " written twice partition={} reason={}",
                    keys.partition(),
                    e.getMessage());
            return ProducerSnapshot.unknownAt(pointer.endOffset());
        }
    }

    /**
     * Stores an object. Its footer is read back, since local records are deleted on its strength.
     */
    TierEntry write(String name, LogBytes batches, ObjectFooter footer, long nowMillis)
            throws ObjectStoreException {
        byte[] encoded = FooterCodec.encode(footer);
        TierEntry object = footer.entry(name, encoded.length, nowMillis);
        put(
                keys.of(object),
                ObjectContent.of(batches, 0, footer.sizeBytes()).then(ObjectContent.of(encoded)));
        footer(object);
        return object;
    }

    /** Stores a manifest after its new pages, and reads each back. */
    void write(ManifestDraft.Result draft, TierPointer pointer) throws ObjectStoreException {
        for (Map.Entry<TierEntry, List<TierEntry>> page : draft.newPages().entrySet()) {
            put(
                    keys.of(page.getKey()),
                    ObjectContent.of(ManifestCodec.encodePage(page.getValue())));
            read(page.getKey());
        }
        put(
                keys.manifest(pointer.manifest()),
                ObjectContent.of(ManifestCodec.encode(draft.manifest())));
        manifest(pointer);
    }

    private void put(String key, ObjectContent content) throws ObjectStoreException {
        written.add(key);
        store.put(key, content);
    }

    /** Deletes what this step has tried to write. No commit may have named any of it. */
    void discardWritten() throws ObjectStoreException {
        for (String key : written) {
            store.delete(key);
        }
    }

    /**
     * Refuses to work on a tier that has had later commits than the metadata shows, as after a
     * restore from an older backup. Its newer objects would be taken for orphans.
     */
    void requireNotAhead(TierPointer pointer) throws ObjectStoreException {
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
                                + ", so it is older than the store");
            }
        }
    }
}
