package io.kq.log.compaction;

/**
 * The memory and disk bandwidth that one compaction pass may use.
 *
 * @param keyMapBytes the memory for the keys of the dirty range; the rest of the range is left to
 *     the next pass
 * @param throttle is told of every byte read and written
 */
public record CompactionResources(long keyMapBytes, Throttle throttle) {}
