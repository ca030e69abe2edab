package io.kq.metadata.balancer;

import io.kq.protocol.TopicPartition;
import java.util.List;

/**
 * A move that made no progress for the move timeout.
 *
 * @param brokers those that it waited for
 * @param revertCount how often in a row it has been reverted; 0: it cannot be, and is in progress
 */
public record StalledMove(TopicPartition partition, List<Integer> brokers, int revertCount) {

    public StalledMove {
        brokers = List.copyOf(brokers);
    }

    public boolean isReverted() {
        return revertCount > 0;
    }
}
