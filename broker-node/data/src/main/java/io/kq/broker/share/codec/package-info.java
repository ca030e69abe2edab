/**
 * The stored form of a share partition's snapshot. Entry type: {@link
 * io.kq.broker.share.codec.SnapshotCodec}. Pure. Imports {@code broker.partition.core.share} and
 * the generated messages.
 */
@NullMarked
package io.kq.broker.share.codec;

import org.jspecify.annotations.NullMarked;
