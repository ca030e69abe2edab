package io.kq.broker.backup;

import io.kq.protocol.backup.ClusterBackup;
import java.util.List;

/** The parts of a backup that the metadata image lacks. One thread; blocking. */
public interface BackupSource {

    /**
     * Adds the groups and schemas.
     *
     * @param earlier the groups of the previous backup, for queue partitions that are offline
     * @throws RejectedException a coordinator or the registry is unavailable
     */
    ClusterBackup complete(ClusterBackup metadata, List<ClusterBackup.Group> earlier)
            throws InterruptedException;

    /**
     * Whether the registry has changed since the last {@link #complete}.
     *
     * @throws RejectedException the registry is unavailable
     */
    boolean hasNewSchemas() throws InterruptedException;
}
