/**
 * Stores a node's partition replicas. The entry points are {@link io.kq.log.LogStore}, for all logs
 * in the node's data directories, and {@link io.kq.log.PartitionLog}, for one of them. Appends run
 * under the caller's partition lock, and reads on any thread. The segments are the source of truth,
 * and the index can always be rebuilt from them.
 *
 * <p>May import {@code protocol} and {@code runtime}. The subpackages ({@code segment}, {@code
 * index}, {@code recovery}, {@code producer}, {@code disk}, {@code io}) never import this one.
 */
@NullMarked
package io.kq.log;

import org.jspecify.annotations.NullMarked;
