package io.kq.broker.request.log;

/**
 * One partition of a {@link SliceFetch}.
 *
 * @param bytesMax the partition's limit, which only the first batch of the whole fetch may exceed
 * @param currentEpoch the leader epoch that the consumer knows; negative if it knows none
 * @param lastEpoch the leader epoch of the record before {@code offset}; negative if unknown
 */
public record FetchPartition(
        PartitionRef partition, long offset, int bytesMax, int currentEpoch, int lastEpoch) {}
