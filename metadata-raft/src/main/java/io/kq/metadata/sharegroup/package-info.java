/**
 * The membership, assignment and start offsets of share groups (KIP-932), as pure decisions. Start
 * at {@link io.kq.metadata.sharegroup.ShareMembership}; docs/internals/share-membership.md has the
 * rules. A partition's records are tracked by its leader, not here. Imports {@code group}.
 */
@NullMarked
package io.kq.metadata.sharegroup;

import org.jspecify.annotations.NullMarked;
