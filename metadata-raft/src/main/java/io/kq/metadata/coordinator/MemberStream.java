package io.kq.metadata.coordinator;

import io.kq.metadata.group.GroupMember;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * The coordinator's channel to one consumer group member, independent of the transport. Its methods
 * run on the coordinator's loop unless noted, and must not block.
 */
public interface MemberStream {

    /** Whether the member can still receive messages. Any thread. */
    boolean isOpen();

    /** The shortest time between two target assignments that this member asks for. Any thread. */
    default Duration assignmentInterval() {
        return Duration.ZERO;
    }

    /**
     * Confirms a join. It precedes the assignments, and is repeated after each subscription change.
     */
    void joined(GroupMember member);

    /**
     * Sends the member's complete assignment, with the partitions to revoke. It replaces the
     * previous one.
     *
     * @param committed the committed offsets of the assigned partitions
     * @param pending the assigned partitions whose offset a transaction may replace; the assignment
     *     is repeated when one becomes stable
     */
    void assignment(
            GroupMember member,
            Map<TopicIdPartition, CommittedOffset> committed,
            Set<TopicIdPartition> pending);

    /** Responds to a heartbeat. */
    void alive();

    /**
     * Ends the stream with an error: the join failed, the member was removed or has a newer stream,
     * or this node is no longer the coordinator.
     */
    void fenced(RejectedException error);
}
