package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.record.Capability;
import io.kq.protocol.backup.ClusterBackup;

/**
 * The offset before which a partition's records have expired for all restore points. A leader
 * stores it before it sweeps them. Without it, a restore could not tell that from the loss of an
 * object and of the manifests that list it. Blocking.
 */
public record ExpiredEnd(ObjectStore store, TierKeys keys) {

    /** Whether it accounts for every sweep since a point's cut. */
    public static boolean isRecordedFor(ClusterBackup point) {
        return Capability.RECORDED_EXPIRY.isSupportedBy(point);
    }

    /** Returns 0 if nothing has expired. */
    public long read() throws ObjectStoreException {
        return Math.max(0, stored().read());
    }

    void raiseTo(long offset) throws ObjectStoreException {
        stored().raiseTo(offset);
    }

    private StoredMaximum stored() {
        return new StoredMaximum(store, keys, "expired");
    }
}
