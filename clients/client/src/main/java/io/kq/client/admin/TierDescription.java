package io.kq.client.admin;

import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.Optional;

/**
 * Where the records of a tiered partition are.
 *
 * @param remoteEndOffset the first offset that is not uploaded; -1 before the first upload
 * @param remoteBytes the size of the records in remote storage
 * @param local empty if the partition has no leader, or its leader did not respond
 */
public record TierDescription(
        TopicPartition partition, long remoteEndOffset, long remoteBytes, Optional<Local> local) {

    /**
     * The local tier, as the leader reports it.
     *
     * @param startOffset records below it are read from remote storage
     * @param sizeBytes the size of the leader's segments, whether uploaded or not
     * @param lagRecords the number of offsets that are not uploaded yet
     * @param lagAge how long the oldest of them has waited
     * @param uploadError why the last upload failed; empty if it succeeded
     */
    public record Local(
            long startOffset,
            long sizeBytes,
            long lagRecords,
            long lagBytes,
            Duration lagAge,
            Optional<String> uploadError) {}
}
