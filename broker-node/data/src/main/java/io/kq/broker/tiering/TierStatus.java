package io.kq.broker.tiering;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.Optional;

/**
 * A tiered partition, as its leader sees it.
 *
 * @param lagRecords offsets after the end of the tier
 * @param lagAge how long the oldest of them has waited
 * @param lastError why tiering makes no progress; empty once it does again
 */
public record TierStatus(
        TopicIdPartition id,
        TopicPartition name,
        long localBytes,
        long remoteBytes,
        long lagRecords,
        long lagBytes,
        Duration lagAge,
        Optional<String> lastError) {}
