/**
 * The group and transaction coordinator of a shard. It queues operations, keeps one batch in
 * flight, and responds once that batch is applied. The entry point is {@link
 * io.kq.metadata.coordinator.CoordinatorLoop}.
 */
@NullMarked
package io.kq.metadata.coordinator;

import org.jspecify.annotations.NullMarked;
