package io.kq.broker.restore;

import io.kq.broker.backup.Coverage;
import io.kq.broker.backup.StoredBackups;
import io.kq.log.remote.ObjectStoreException;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * Where groups resume after a restore of every uploaded record. Partitions end at different times,
 * so the newest offsets can be past work whose output is lost.
 *
 * @param groups as they were at {@code takenAtMillis}
 */
record ResumePoint(Basis basis, long takenAtMillis, List<Group> groups) {

    /** For an upload to finish once it is due. A shorter interval implies faster uploads. */
    private static final Duration UPLOAD_TIME = Duration.ofMinutes(1);

    /** Why it was chosen. */
    enum Basis {
        /** The store has every record that was written before it. */
        COVERED,
        /** The backups have no log ends, and it is older than the upload interval. */
        ESTIMATED,
        /** The backups have no log ends, and none is that old. */
        OLDEST,
        /** Records from before every backup are lost, so the groups start over. */
        LOG_START,
        /** The operator asked for the newest offsets. */
        LATEST
    }

    static ResumePoint at(ClusterBackup backup, Basis basis) {
        return new ResumePoint(basis, backup.takenAtMillis(), backup.groups());
    }

    /**
     * Finds the newest backup from which no work is skipped. Blocking.
     *
     * @param restored the newest backup with the store's pointers
     */
    static ResumePoint find(StoredBackups backups, ClusterBackup restored, Duration uploadInterval)
            throws ObjectStoreException {
        Duration slack = Collections.min(List.of(uploadInterval, UPLOAD_TIME));
        long uploadedBefore = restored.takenAtMillis() - uploadInterval.plus(slack).toMillis();
        Iterator<String> keys = backups.keysOf(restored.clusterId()).iterator();
        ClusterBackup backup = restored;
        while (!Coverage.isCovered(backup, restored)) {
            boolean estimate = !Coverage.recordsLogEnds(backup);
            if (estimate && backup.takenAtMillis() <= uploadedBefore) {
                return at(backup, Basis.ESTIMATED);
            }
            if (!keys.hasNext()) {
                return estimate
                        ? at(backup, Basis.OLDEST)
                        : new ResumePoint(Basis.LOG_START, 0, List.of());
            }
            backup =
                    backups.firstUsable(List.of(keys.next()), reason -> {})
                            .map(StoredBackups.Stored::backup)
                            .orElse(backup);
        }
        return at(backup, Basis.COVERED);
    }
}
