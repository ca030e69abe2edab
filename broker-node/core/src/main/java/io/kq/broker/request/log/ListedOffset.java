package io.kq.broker.request.log;

import io.kq.broker.partition.ReadSource;

/**
 * The result of an offset lookup.
 *
 * @param offset -1 if there is no such record
 * @param timestampMillis the timestamp of the record that a search found, otherwise -1
 * @param leaderEpoch the leader's current epoch, or the epoch in which the offset was written,
 *     depending on the {@link OffsetLookups} method
 * @param source the role of the replica that responded
 */
public record ListedOffset(long offset, long timestampMillis, int leaderEpoch, ReadSource source) {}
