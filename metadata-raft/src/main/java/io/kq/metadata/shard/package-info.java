/**
 * The replicated state of a coordination shard: the records of its groups, offsets and
 * transactions, and the immutable image that results from them. The entry point is {@link
 * io.kq.metadata.shard.ShardImage}. Rule numbers refer to docs/internals/groups.md.
 */
@NullMarked
package io.kq.metadata.shard;

import org.jspecify.annotations.NullMarked;
