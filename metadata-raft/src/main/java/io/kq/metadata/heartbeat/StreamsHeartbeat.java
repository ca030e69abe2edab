package io.kq.metadata.heartbeat;

import io.kq.metadata.streams.StreamsProfile;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.Topology;
import java.util.Optional;

/**
 * One heartbeat of a member of a streams group.
 *
 * @param member the fields that it shares with a consumer's, without topics or partitions
 * @param joining present exactly if the member joins
 * @param owned the tasks that the member runs; empty if unchanged since its last heartbeat
 * @param endpointEpoch that of the last response
 * @param requestsShutdown whether all instances of the application are to stop
 */
public record StreamsHeartbeat(
        MemberHeartbeat member,
        Optional<Joining> joining,
        Optional<Tasks> owned,
        int endpointEpoch,
        boolean requestsShutdown) {
    /** What a member sends only when it joins. */
    public record Joining(Topology topology, StreamsProfile profile) {}

    /**
     * The settings of a streams group.
     *
     * @param missingSourceIntervalMillis the heartbeat interval while source topics are missing.
     *     The client fails after two of them.
     */
    public record Settings(
            MemberTiming timing,
            int standbyReplicas,
            int initialDelayMillis,
            int missingSourceIntervalMillis) {}
}
