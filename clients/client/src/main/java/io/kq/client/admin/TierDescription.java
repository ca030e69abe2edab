package io.kq.client.admin;

import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.Optional;

/**
 * Where the records of a tiered partition are.
 *
 * @param remoteEndOffset the first offset that is not uploaded; -1 before the first upload
 * @param remoteBytes of the records in remote storage
 * @param local empty if the partition has no leader, or its leader did not respond
 */
public record TierDescription(
        TopicPartition partition, long remoteEndOffset, long remoteBytes, Optional<Local> local) {

    /**
     * What the leader reports.
     *
     * @param startOffset records below it are read from remote storage
     * @param sizeBytes of the leader's segments, uploaded or not
     * @param lagRecords offsets that are not uploaded yet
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
