package io.kq.broker.tiering;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectListing;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives a manifest from the names and footers of a partition's objects. Only {@link #storePages}
 * changes the store. One thread at a time; blocking.
 *
 * <p>Failed attempts leave several objects at one base offset. The committed one has the highest
 * sequence and leader epoch among them, because nobody uploads from an offset again after a commit.
 * Attempts that tie have the same records, and the committed one ends where the next object starts.
 */
public final class ManifestRebuild {

    private static final Comparator<StoredObject> BY_ATTEMPT =
            Comparator.comparingLong(ManifestRebuild::sequenceOf)
                    .thenComparingInt(object -> TierKeys.leaderEpochOf(object.name()));

    private final ObjectStore store;
    private final Manifest from;
    private final long sequenceMax;
    private final long endOffsetMax;
    private final ObjectListing listing;
    private final ManifestDraft draft;

    /** The latest attempts at the base offset that the listing has reached. */
    private final List<StoredObject> candidates = new ArrayList<>();

    private final Map<TierEntry, List<TierEntry>> unstoredPages = new LinkedHashMap<>();
    private long endOffset;

    private ManifestRebuild(ObjectStore store, Manifest from, long sequenceMax, long endOffsetMax) {
        this.store = store;
        this.from = from;
        this.sequenceMax = sequenceMax;
        this.endOffsetMax = endOffsetMax;
        this.listing = new ObjectListing(store, from.keys().logPrefix());
        this.draft = new ManifestDraft(from);
        this.endOffset = from.endOffset();
    }

    /** Begins to rebuild the manifest of a committed pointer. */
    static ManifestRebuild of(ObjectStore store, TierKeys keys, String topic, TierPointer pointer) {
        return new ManifestRebuild(
                store,
                Manifest.emptyAt(keys, topic, pointer.startOffset()),
                pointer.sequence(),
                pointer.endOffset());
    }

    /** The whole rebuild of a committed pointer's manifest. */
    public static Manifest run(ObjectStore store, TierKeys keys, String topic, TierPointer pointer)
            throws ObjectStoreException {
        ManifestRebuild rebuild = of(store, keys, topic, pointer);
        rebuild.advance(Long.MAX_VALUE);
        return rebuild.result(0);
    }

    /**
     * A manifest with the intact objects of later sequences appended, committed or not.
     *
     * @param from none of those objects starts inside its entries
     */
    public static Manifest extend(ObjectStore store, Manifest from) throws ObjectStoreException {
        ManifestRebuild rebuild = new ManifestRebuild(store, from, Long.MAX_VALUE, Long.MAX_VALUE);
        rebuild.advance(Long.MAX_VALUE);
        return rebuild.draft.unpaged();
    }

    /** Examines some objects, and returns whether it is done. It can go on after a failure. */
    boolean advance(long countMax) throws ObjectStoreException {
        for (long count = 0; count < countMax; count++) {
            if (!listing.hasNext()) {
                appendCandidate(endOffsetMax);
                return true;
            }
            StoredObject object = listing.peek();
            if (TierKeys.hasRecords(object.name())
                    && sequenceOf(object) > from.sequence()
                    && sequenceOf(object) <= sequenceMax
                    && baseOf(object) < endOffsetMax) {
                consider(object);
            }
            listing.next();
        }
        return false;
    }

    /**
     * Moves the older entries from the heap to pages, which are orphans until a manifest with the
     * attempt's sequence is committed. It can be repeated after a failure.
     */
    void storePages(TierKeys.Attempt attempt, int pageEntries) throws ObjectStoreException {
        unstoredPages.putAll(draft.finish(attempt, pageEntries, 0).newPages());
        for (Map.Entry<TierEntry, List<TierEntry>> page : unstoredPages.entrySet()) {
            store.put(
                    from.keys().of(page.getKey()),
                    ObjectContent.of(ManifestCodec.encodePage(page.getValue())));
        }
        unstoredPages.clear();
    }

    private void consider(StoredObject object) throws ObjectStoreException {
        if (!candidates.isEmpty()) {
            int order = BY_ATTEMPT.compare(object, candidates.get(0));
            if (order < 0 || (baseOf(object) > endOffset && isTrimmedCandidate(object))) {
                return;
            }
            if (baseOf(object) > baseOf(candidates.get(0))) {
                appendCandidate(baseOf(object));
            } else if (order > 0) {
                candidates.clear();
            }
        }
        candidates.add(object);
    }

    /** A reclaim undoes a purge, and so needs the whole object if it is still there. */
    private boolean isTrimmedCandidate(StoredObject object) throws ObjectStoreException {
        for (StoredObject candidate : candidates) {
            if (TierKeys.isTrimmedName(object.name(), candidate.name())
                    && FoundObject.read(store, candidate)
                            .filter(whole -> whole.entry().endOffset() > baseOf(object))
                            .isPresent()) {
                return true;
            }
        }
        return false;
    }

    private void appendCandidate(long nextBaseOffset) throws ObjectStoreException {
        List<FoundObject> intact = new ArrayList<>();
        if (nextBaseOffset > endOffset) {
            for (StoredObject candidate : candidates) {
                FoundObject.read(store, candidate).ifPresent(intact::add);
            }
        }
        candidates.clear();
        intact.stream()
                .filter(found -> found.entry().endOffset() > endOffset)
                .filter(found -> found.entry().endOffset() <= nextBaseOffset)
                .max(Comparator.comparingLong(found -> found.entry().endOffset()))
                .ifPresent(this::append);
    }

    private void append(FoundObject found) {
        appendHole(found.entry().baseOffset(), found.entry().newestMillis());
        draft.append(found.entry(), found.footer().epochs());
        endOffset = found.entry().endOffset();
    }

    private void appendHole(long toOffset, long timestampMillis) {
        if (endOffset < toOffset) {
            draft.append(TierEntry.hole(endOffset, toOffset, timestampMillis), List.of());
            endOffset = toOffset;
        }
    }

    /** Once it is done: a manifest that has all offsets of the pointer. */
    Manifest result(long nowMillis) {
        appendHole(endOffsetMax, nowMillis);
        return draft.unpaged();
    }

    private static long sequenceOf(StoredObject object) {
        return TierKeys.sequenceOf(object.name()).orElseThrow();
    }

    private static long baseOf(StoredObject object) {
        return TierKeys.baseOffsetOf(object.name()).orElseThrow();
    }
}
