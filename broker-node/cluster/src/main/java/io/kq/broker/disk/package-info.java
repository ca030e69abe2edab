/**
 * Finds out whether this node's disks are stalled, or much slower than its peers'. Entry type:
 * {@link io.kq.broker.disk.DiskWatch}, which runs on an event loop of its own; each {@link
 * io.kq.broker.disk.SyncProbe} has a thread. Nothing here logs, because the log may be on such a
 * disk. May call {@code metadata} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.disk;

import org.jspecify.annotations.NullMarked;
