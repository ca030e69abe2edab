package io.kq.metadata.coordinator;

import io.kq.metadata.classic.JoinRequest;
import io.kq.metadata.classic.JoinResponse;
import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.classic.SyncRequest;
import io.kq.metadata.classic.SyncResponse;
import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.GroupError;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The requests of Kafka's classic group protocol to one shard's coordinator. Any thread may call;
 * futures complete on the coordinator's loop, so their callbacks must not block.
 *
 * <p>Outcomes of the protocol are {@link GroupError}s in the responses. A future fails with a
 * {@link io.kq.protocol.RejectedException} if the coordinator cannot decide: NOT_COORDINATOR,
 * QUORUM_LOST and OVERLOADED are retriable; LIMIT_EXCEEDED, FAILED_PRECONDITION and
 * MESSAGE_TOO_LARGE name a limit.
 */
public final class ClassicCoordinator {

    private final CoordinatorLoop loop;

    ClassicCoordinator(CoordinatorLoop loop) {
        this.loop = loop;
    }

    /**
     * Handles JoinGroup. Completes when the member has joined the group's next generation, which
     * may take the rebalance timeout. Fails with UPGRADE_NEEDED below {@code metadata.version} 3.
     */
    public CompletableFuture<JoinResponse> join(JoinRequest request) {
        return loop.enqueued((coordinator, reply) -> coordinator.classic().join(request, reply));
    }

    /** Handles SyncGroup. Completes when the group leader's assignment is committed. */
    public CompletableFuture<SyncResponse> sync(SyncRequest request) {
        return loop.enqueued((coordinator, reply) -> coordinator.classic().sync(request, reply));
    }

    /**
     * Handles Heartbeat. The response comes from committed state, and does not wait for the log.
     */
    public CompletableFuture<GroupError> heartbeat(
            String groupId, MemberIdentity member, int generation) {
        return loop.enqueued((coordinator, reply) -> {
            GroupError error = coordinator.classic().heartbeat(groupId, member, generation);
            if (coordinator.isStalled()) {
                // This node cannot commit, so a newer coordinator may be running the
                // member's session timeout. The error makes the member look for it.
                reply.completeExceptionally(coordinator.quorumLost());
            } else {
                reply.complete(error);
            }
        });
    }

    /**
     * Handles LeaveGroup, with one result per member, in order. If a member id is empty, the
     * instance id identifies a static member.
     */
    public CompletableFuture<List<GroupError>> leave(String groupId, List<MemberIdentity> members) {
        List<MemberIdentity> leaving = List.copyOf(members);
        return loop.enqueued(
                (coordinator, reply) -> coordinator.classic().leave(groupId, leaving, reply));
    }

    /**
     * A Kafka client's commit to a group of any type, since its request does not name the type.
     * Completes when the offsets are replicated.
     *
     * @param generation a classic member's generation, a consumer group member's epoch, or negative
     *     for a client that is not a member
     * @param retentionMillis if positive, the offsets are kept at least this long
     */
    public CompletableFuture<CommitOutcome> commit(
            String groupId,
            MemberIdentity member,
            int generation,
            Map<TopicIdPartition, Commit> commits,
            long retentionMillis) {
        KafkaCommit commit =
                new KafkaCommit(
                        loop.decisions(), groupId, member, generation, commits, retentionMillis);
        return loop.enqueued((coordinator, reply) -> {
            var _ = coordinator.classic().heartbeat(groupId, member, generation);
            coordinator.enqueue(commit, reply);
        });
    }
}
