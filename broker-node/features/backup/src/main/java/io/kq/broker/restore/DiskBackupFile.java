package io.kq.broker.restore;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.config.StartRefusedException;
import io.kq.metadata.restore.DiskBackup;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes a backup of what a stopped voter has of the metadata. Blocking. */
public final class DiskBackupFile {

    private DiskBackupFile() {}

    /**
     * Writes the file, and says what is in it.
     *
     * @throws StartRefusedException the node has no metadata, or it cannot be read or written
     */
    public static void write(Path file, StoppedNode node, long nowMillis, PrintStream out) {
        Path raft = node.raftDirectory();
        DirectoryIdentity identity =
                new IdentityFile(node.firstDirectory())
                        .written()
                        .filter(found -> found.hasCluster() && Files.isDirectory(raft))
                        .orElseThrow(() ->
                                StartRefusedException.failed(
                                        "NO_METADATA",
                                        "node "
                                                + node.id()
                                                + " has no metadata in "
                                                + node.firstDirectory(),
                                        "run this on a node that was a voter"));
        ClusterBackup backup;
        try {
            backup = DiskBackup.take(raft, identity.clusterId(), nowMillis);
        } catch (IOException | RuntimeException e) {
            throw StartRefusedException.failed(
                    "METADATA_UNREADABLE",
                    "the metadata in " + raft + " cannot be read: " + e.getMessage(),
                    "run this on another node that was a voter");
        }
        try {
            BackupFile.write(file, backup);
        } catch (IOException e) {
            throw StartRefusedException.failed(
                    "FILE_UNUSABLE",
                    file + " cannot be written: " + FileProblem.of(e),
                    "choose another file");
        }
        out.println("Wrote " + file + ": " + backup.contents() + ".");
    }
}
