package io.kq.broker.restore;

import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.tier.TierPointer;
import java.util.List;
import java.util.Optional;

/**
 * What the store has of one partition.
 *
 * @param leaderEpoch the highest that has written to it; -1: none
 * @param expiringCount the offsets that retention deletes once the cluster runs
 * @param damage which records are lost, for a person
 * @param repair what was wrong without costing a record that the backup knows of
 * @param replacement the manifest that the pointer names, if it is yet to be written
 */
record RecoveredTier(
        TierKeys keys,
        TierPointer pointer,
        int leaderEpoch,
        long expiringCount,
        Optional<String> damage,
        Optional<String> repair,
        Optional<Replacement> replacement) {

    /**
     * A new manifest.
     *
     * @param kept the offsets that the store has objects for, and its highest sequence
     * @param copies the new objects that it lists
     */
    record Replacement(ManifestDraft.Result draft, TierPointer kept, List<TierCut.Copy> copies) {}

    /** Blocking. */
    void writeReplacement(ObjectStore store) throws ObjectStoreException {
        if (replacement.isPresent()) {
            for (TierCut.Copy copy : replacement.get().copies()) {
                copy.write(store, keys);
            }
            new StoredTier(store, keys)
                    .write(replacement.get().draft(), pointer, replacement.get().kept());
        }
    }
}
