/**
 * The identity and the committed state of a partition's remote tier, which the metadata, the log
 * store and backups share. Entry type: {@link io.kq.protocol.tier.TierPointer}. Values; any thread.
 * May call {@code protocol}.
 */
@NullMarked
package io.kq.protocol.tier;

import org.jspecify.annotations.NullMarked;
