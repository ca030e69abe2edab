package io.kq.metadata.heartbeat;

import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.TopicProblem;
import java.util.List;
import java.util.Optional;

/**
 * The response to a streams member's heartbeat.
 *
 * @param tasks all that the member may run; empty if it already knows
 * @param awaitsFirstAssignment whether the group delays its assignment and has no tasks until then
 * @param shutdownRequester the member that asked all instances to stop; otherwise empty
 * @param endpoints empty if the member already knows those of {@code endpointEpoch}
 */
public record StreamsReply(
        String memberId,
        int memberEpoch,
        int intervalMillis,
        Optional<Tasks> tasks,
        Optional<TopicProblem> problem,
        boolean awaitsFirstAssignment,
        String shutdownRequester,
        int endpointEpoch,
        Optional<List<QueryEndpoints.Partitions>> endpoints) {
    static StreamsReply left(HeartbeatReply reply) {
        return new StreamsReply(
                reply.memberId(),
                reply.memberEpoch(),
                0,
                Optional.empty(),
                Optional.empty(),
                false,
                "",
                0,
                Optional.empty());
    }
}
