package io.kq.metadata.heartbeat;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.heartbeat.StreamsHeartbeat.Joining;
import io.kq.metadata.heartbeat.StreamsHeartbeat.Settings;
import io.kq.metadata.streams.StreamsJoin;
import io.kq.metadata.streams.StreamsState;
import io.kq.metadata.streams.TopicProblem;
import io.kq.metadata.streams.Topology;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;

/**
 * Serves the members of streams groups (KIP-1071) as polling members, and adds the group's status
 * from committed state to each response. Any thread.
 *
 * @param partitionCounts a topic's count in this node's metadata, or 0; quick, any thread
 */
public record StreamsMembers(PollingMembers polling, ToIntFunction<String> partitionCounts) {
    /** Applies a heartbeat. It fails like {@link PollingMembers#heartbeat}. */
    public CompletableFuture<StreamsReply> heartbeat(
            CoordinatorLoop coordinator, StreamsHeartbeat heartbeat, Settings settings) {
        MemberHeartbeat member = asPolling(heartbeat, settings);
        // Only a member can request a shutdown, so that comes before a leave and after a join.
        if (member.epoch() < MemberHeartbeat.JOIN) {
            return requestShutdown(coordinator, heartbeat)
                    .thenCompose(done -> polling.heartbeat(coordinator, member, settings.timing()))
                    .thenApply(StreamsReply::left);
        }
        return polling.heartbeat(coordinator, member, settings.timing())
                .thenCompose(
                        reply -> requestShutdown(coordinator, heartbeat).thenApply(done -> reply))
                .thenApply(reply -> reply(group(coordinator, member), heartbeat, reply, settings));
    }

    private static MemberHeartbeat asPolling(StreamsHeartbeat heartbeat, Settings settings) {
        Optional<Topology> topology = heartbeat.joining().map(Joining::topology);
        Duration initialDelay = Duration.ofMillis(settings.initialDelayMillis());
        StreamsClient streams =
                new StreamsClient(
                        topology.map(one -> new StreamsJoin(one, initialDelay)),
                        heartbeat.joining().map(Joining::profile),
                        settings.standbyReplicas());
        MemberHeartbeat member = heartbeat.member();
        return new MemberHeartbeat(
                        member.groupId(),
                        member.memberId(),
                        member.epoch(),
                        member.instanceId(),
                        new MemberHeartbeat.Client(
                                member.client().id(),
                                member.client().host(),
                                Optional.empty(),
                                Optional.of(streams)),
                        member.changes(),
                        heartbeat.owned().map(TaskClaims::encode))
                .withTopicNames(topology.map(Topology::inputTopics));
    }

    private static ConsumerGroup group(CoordinatorLoop coordinator, MemberHeartbeat member) {
        return coordinator
                .committed()
                .groupOrEmpty(member.groupId())
                .ifConsumer()
                .orElseGet(() -> ConsumerGroup.empty(member.groupId()));
    }

    private static CompletableFuture<Boolean> requestShutdown(
            CoordinatorLoop coordinator, StreamsHeartbeat heartbeat) {
        MemberHeartbeat member = heartbeat.member();
        boolean isNew =
                heartbeat.requestsShutdown()
                        && group(coordinator, member)
                                .streams()
                                .filter(state -> state.shutdownRequester().isEmpty())
                                .isPresent();
        return isNew
                ? coordinator.submit(
                        coordinator
                                .decisions()
                                .changeStreams(
                                        member.groupId(),
                                        member.memberId(),
                                        state -> state.withShutdownRequest(member.memberId())))
                : completedFuture(false);
    }

    private StreamsReply reply(
            ConsumerGroup group,
            StreamsHeartbeat heartbeat,
            HeartbeatReply reply,
            Settings settings) {
        // The member may have been removed since its heartbeat was applied.
        StreamsState state =
                group.streams()
                        .filter(present -> group.member(reply.memberId()).isPresent())
                        .orElseThrow(() -> HeartbeatErrors.notAMember(group, heartbeat.member()));
        boolean lacksSources =
                state.problem()
                        .filter(one -> one.kind() == TopicProblem.Kind.MISSING_SOURCE_TOPICS)
                        .isPresent();
        int endpointEpoch = QueryEndpoints.epoch(group);
        boolean knowsEndpoints =
                heartbeat.joining().isEmpty() && endpointEpoch == heartbeat.endpointEpoch();
        return new StreamsReply(
                reply.memberId(),
                reply.memberEpoch(),
                lacksSources ? settings.missingSourceIntervalMillis() : reply.intervalMillis(),
                reply.assignment().map(claims -> TaskClaims.decode(claims, state.topology())),
                state.explainedProblem(),
                group.isAssignmentDelayed()
                        && group.members().values().stream()
                                .allMatch(member -> member.tasks().target().isEmpty()),
                state.shutdownRequester(),
                endpointEpoch,
                knowsEndpoints
                        ? Optional.empty()
                        : Optional.of(QueryEndpoints.of(group, state.topology(), partitionCounts)));
    }
}
