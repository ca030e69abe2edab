/**
 * Adds metadata backups and restore points to a node: {@link
 * io.kq.broker.feature.backup.BackupFeature}, which starts a thread for each task. Imports {@code
 * broker.feature}, the core, the registry and the backup's packages.
 */
@NullMarked
package io.kq.broker.feature.backup;

import org.jspecify.annotations.NullMarked;
