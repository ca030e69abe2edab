package io.kq.broker.restore;

import io.kq.broker.tiering.ManifestRebuild;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.tier.TierPointer;
import java.util.List;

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
                        .filter(
                                one ->
                                        one.equals(known.manifest())
                                                || sequenceOf(one) > known.sequence())
                        .sorted()
                        .toList()) {
            try {
                Manifest manifest =
                        stored.manifest(
                                new TierPointer(
                                        keys.generation(), sequenceOf(name), name, 0, 0, -1, 0));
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

    private Manifest trimmed(Manifest manifest, long cutOffset, StoredTier stored)
            throws ObjectStoreException {
        ManifestDraft draft = new ManifestDraft(manifest);
        draft.startAt(known.startOffset(), stored);
        draft.endAt(manifest.objectAt(cutOffset - 1, stored).orElseThrow().endOffset(), stored);
        return draft.unpaged();
    }

    private static long sequenceOf(String name) {
        return TierKeys.sequenceOf(name).orElse(0);
    }
}
