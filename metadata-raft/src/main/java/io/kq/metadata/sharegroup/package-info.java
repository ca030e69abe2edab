/**
 * The membership, assignment and start offsets of share groups (KIP-932), as pure decisions. The
 * records of a partition are tracked by its leader, not here. Any thread. Imports {@code group} and
 * {@code shard}.
 */
@NullMarked
package io.kq.metadata.sharegroup;

import org.jspecify.annotations.NullMarked;
