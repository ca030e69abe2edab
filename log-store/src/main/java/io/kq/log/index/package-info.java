/**
 * The sparse index of batch positions and leader epochs. The newest entries are in memory, and all
 * are written to RocksDB. The index is derived from the segments and can be rebuilt, so a stored
 * entry is trusted only if it matches its batch.
 *
 * <p>The entry points are {@link io.kq.log.index.PartitionIndex}, for one partition, and {@link
 * io.kq.log.index.IndexStore}, for a data directory. Entries are added under the log's append lock,
 * written by a background thread, and looked up on any thread. This is the only package that uses
 * RocksDB. May import segment, layout, protocol and runtime.
 */
@NullMarked
package io.kq.log.index;

import org.jspecify.annotations.NullMarked;
