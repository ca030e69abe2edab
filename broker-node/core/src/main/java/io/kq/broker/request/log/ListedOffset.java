package io.kq.broker.request.log;

import io.kq.broker.partition.ReadSource;

/**
 * The result of an offset lookup.
 *
 * @param offset -1: there is no such record
 * @param timestampMillis of the record that a search found, otherwise -1
 * @param leaderEpoch as the method that returns it specifies
 */
public record ListedOffset(long offset, long timestampMillis, int leaderEpoch, ReadSource source) {}
