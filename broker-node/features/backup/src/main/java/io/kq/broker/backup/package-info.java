/**
 * Metadata backups and restore points ({@link io.kq.broker.backup.PointWriter}) in the object
 * store. Entry types: {@link io.kq.broker.backup.BackupUploader}, which writes them on one thread
 * of the active controller's node, and {@link io.kq.broker.backup.StoredBackups}. May call
 * broker.request, broker.tiering, log.remote, metadata, protocol and runtime.
 */
@NullMarked
package io.kq.broker.backup;

import org.jspecify.annotations.NullMarked;
