package io.kq.broker.offsets;

import org.jspecify.annotations.Nullable;

/**
 * One record of the offsets topic. Nobody modifies its arrays.
 *
 * @param value null for a tombstone
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record OffsetsRecord(byte[] key, byte @Nullable [] value) {}
