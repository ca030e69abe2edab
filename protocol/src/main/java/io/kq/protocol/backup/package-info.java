/**
 * Backups of a cluster's metadata. The command line writes them, and a node reads them to restore a
 * cluster. Start with {@link io.kq.protocol.backup.ClusterBackup} and {@link
 * io.kq.protocol.backup.BackupFile}. Thread-safe. May import {@code runtime}.
 */
@NullMarked
package io.kq.protocol.backup;

import org.jspecify.annotations.NullMarked;
