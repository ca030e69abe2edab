package io.kq.broker.backup;

import io.kq.protocol.backup.ClusterBackup;

/** The parts of a backup that the metadata image lacks. One thread; blocking. */
public interface BackupSource {

    /**
     * Adds the groups and schemas.
     *
     * @throws RejectedException a coordinator or the registry is unavailable
     */
    ClusterBackup complete(ClusterBackup metadata) throws InterruptedException;

    /**
     * Whether the registry has changed since the last {@link #complete}.
     *
     * @throws RejectedException the registry is unavailable
     */
    boolean hasNewSchemas() throws InterruptedException;
}
