/**
 * Metadata backups in the object store. Entry types: {@link io.kq.broker.backup.BackupUploader},
 * which writes them on one thread of the active controller's node, and {@link
 * io.kq.broker.backup.StoredBackups}. May call broker.request, log.remote, metadata, protocol and
 * runtime.
 */
@NullMarked
package io.kq.broker.backup;

import org.jspecify.annotations.NullMarked;
