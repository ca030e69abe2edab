package io.kq.broker.restore;

import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;

/**
 * What the store has of one partition.
 *
 * @param leaderEpoch the highest that has written to it; -1: none
 * @param damage what is missing, for a person
 * @param replacement the manifest that the pointer names, if it is yet to be written
 */
record RecoveredTier(
        TierKeys keys,
        TierPointer pointer,
        int leaderEpoch,
        Optional<String> damage,
        Optional<Manifest> replacement) {

    /** Blocking. */
    void writeReplacement(ObjectStore store) throws ObjectStoreException {
        if (replacement.isPresent()) {
            store.put(
                    keys.manifest(pointer.manifest()),
                    ObjectContent.of(ManifestCodec.encode(replacement.get())));
        }
    }
}
