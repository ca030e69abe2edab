package io.kq.broker.schema;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.runtime.io.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The schemas of the backup that a node was restored from. They wait in its data directory until
 * the node leads the registry's topic and has added what that lacks.
 */
public final class PendingRestore {

    private static final String FILE = "schemas.restore";

    private final Path file;

    private volatile boolean pending;

    public PendingRestore(Path dataDirectory) {
        this.file = dataDirectory.resolve(FILE);
        this.pending = Files.exists(file);
    }

    /** Keeps the backup's schemas, even if it has none: then ids are skipped. */
    public void write(ClusterBackup backup) throws IOException {
        BackupFile.write(
                file,
                new ClusterBackup(
                        backup.clusterId(),
                        backup.takenAtMillis(),
                        ClusterBackup.Rules.NONE,
                        List.of(),
                        List.of(),
                        backup.schemas()));
    }

    /** Whether the leader must call {@link #apply} before it serves. Never blocks. */
    public boolean isPending() {
        return pending;
    }

    /**
     * Completes the restore.
     *
     * @return whether one was pending
     */
    public synchronized boolean apply(RegistryWriter writer, RegistryLog log) {
        if (!pending) {
            return false;
        }
        try {
            writer.restore(log, BackupFile.read(file).schemas());
            DurableFile.delete(file);
            pending = false;
            return true;
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    "The schemas in " + file + " cannot be restored: " + e.getMessage());
        }
    }
}
