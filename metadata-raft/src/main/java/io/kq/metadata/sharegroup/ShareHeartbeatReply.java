package io.kq.metadata.sharegroup;

import io.kq.protocol.TopicIdPartition;
import java.util.Optional;
import java.util.Set;

/**
 * The response to a share group member's heartbeat.
 *
 * @param memberEpoch for its next heartbeat; -1 after it has left
 * @param assignment all of its partitions; empty if they have not changed
 */
public record ShareHeartbeatReply(
        String memberId,
        int memberEpoch,
        int intervalMillis,
        Optional<Set<TopicIdPartition>> assignment) {}
