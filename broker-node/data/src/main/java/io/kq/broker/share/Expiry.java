package io.kq.broker.share;

/**
 * What retention would delete of a partition.
 *
 * @param end the log start offset without the hold on jobs
 * @param forcedEnd the records before it exceed the size limit or the longest hold
 * @param oversizeEnd the records before it exceed the size limit
 */
record Expiry(long end, long forcedEnd, long oversizeEnd) {}
