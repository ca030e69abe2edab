package io.kq.broker.restore;

import io.kq.broker.tiering.ManifestRebuild;
import io.kq.broker.tiering.ObjectTrim;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.ObjectListing;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.tier.TierPointer;
import java.util.List;
import java.util.Optional;

/**
 * Finds the objects that a restore point has of one partition. Once retention has deleted the
 * point's own manifest, a later one lists what is left. Changes nothing. Blocking.
 *
 * @param known the point's pointer
 */
record PointManifest(ObjectStore store, TierKeys keys, String topic, TierPointer known) {

    /**
     * A manifest from the first retained offset to the object that contains the cut.
     *
     * @param names of the partition's manifests
     */
    Manifest find(List<String> names, long cutOffset) throws ObjectStoreException {
        if (known.startOffset() >= cutOffset) {
            return Manifest.emptyAt(keys, topic, cutOffset);
        }
        StoredTier stored = new StoredTier(store, keys);
        for (String name :
                names.stream()
                        .filter(one ->
                                one.equals(known.manifest()) || sequenceOf(one) > known.sequence())
                        .sorted()
                        .toList()) {
            try {
                Manifest manifest =
                        stored.manifest(
                                new TierPointer(
                                        keys.generation(), sequenceOf(name), name, 0, 0, -1, 0));
                if (!name.equals(known.manifest())
                        && manifest.startOffset() > known.startOffset()) {
                    Optional<Manifest> longer = withEarlierObjects(manifest.startOffset());
                    if (longer.isPresent() && longer.get().startOffset() < cutOffset) {
                        return trimmed(longer.get(), cutOffset, stored);
                    }
                }
                if (manifest.startOffset() >= cutOffset) {
                    return Manifest.emptyAt(keys, topic, cutOffset);
                }
                // A later object at the cut is of a rewrite, which lacks superseded records.
                if (manifest.objectAt(cutOffset - 1, stored)
                                .filter(last -> sequenceOf(last.name()) <= known.sequence())
                                .isPresent()
                        && !stored.canFillHole(
                                manifest, Math.max(known.startOffset(), manifest.startOffset()))) {
                    return trimmed(manifest, cutOffset, stored);
                }
                break;
            } catch (ObjectStoreException | DamagedObjectException e) {
                StoredTier.rethrowUnlessDamage(e);
            }
        }
        return trimmed(ManifestRebuild.run(store, keys, topic, known), cutOffset, stored);
    }

    /** Objects before a later manifest's start show that the point's own was lost, not swept. */
    private Optional<Manifest> withEarlierObjects(long laterStart) throws ObjectStoreException {
        ObjectListing listing = new ObjectListing(store, keys.logPrefix());
        while (listing.hasNext()) {
            String name = listing.next().name();
            long base = TierKeys.baseOffsetOf(name).orElse(-1);
            if (base >= Math.min(laterStart, known.endOffset())) {
                break;
            }
            if (TierKeys.hasRecords(name) && sequenceOf(name) <= known.sequence()) {
                return Optional.of(ManifestRebuild.run(store, keys, topic, known.startingAt(base)))
                        .filter(rebuilt -> rebuilt.entries().stream().noneMatch(TierEntry::isHole));
            }
        }
        return Optional.empty();
    }

    private Manifest trimmed(Manifest manifest, long cutOffset, StoredTier stored)
            throws ObjectStoreException {
        ManifestDraft draft = new ManifestDraft(manifest);
        draft.startAt(known.startOffset(), stored);
        draft.endAt(manifest.objectAt(cutOffset - 1, stored).orElseThrow().endOffset(), stored);
        Manifest listed = draft.unpaged();
        return new ObjectTrim(stored).resolve(listed, listed.startOffset());
    }

    private static long sequenceOf(String name) {
        return TierKeys.sequenceOf(name).orElse(0);
    }
}
