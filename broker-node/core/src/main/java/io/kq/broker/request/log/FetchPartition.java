package io.kq.broker.request.log;

/**
 * One partition of a {@link SliceFetch}.
 *
 * @param bytesMax for this partition; exceeded only by the first batch of the whole fetch
 * @param currentEpoch the leader epoch that the consumer knows; negative: none
 * @param lastEpoch of the record before {@code offset}; negative: not known
 */
public record FetchPartition(
        PartitionRef partition, long offset, int bytesMax, int currentEpoch, int lastEpoch) {}
