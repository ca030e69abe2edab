package io.kq.metadata.coordinator;

import io.kq.metadata.completion.TransactionEnvironment;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.sharegroup.ShareGroupCoordinator;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The entry point to the group and transaction coordinator of one coordination shard on this node.
 * A shard is a Raft group that takes the place of a partition of Kafka's {@code __consumer_offsets}
 * and {@code __transaction_state}, and its leader is the coordinator.
 *
 * <p>While this node leads the shard, a {@link ActiveCoordinator} holds the operation queue and all
 * state that is not replicated, such as sessions and timers. It is discarded when the node loses
 * the leadership or the outcome of a batch is unknown, and the next one starts from committed
 * state. Without one, requests fail with NOT_COORDINATOR.
 *
 * <p>Any thread may call this class. It hands the work to the coordinator's event loop, which also
 * completes the returned futures, so their callbacks must not block. A write succeeds only after
 * its log entry is committed and applied on this node.
 */
public final class CoordinatorLoop implements AutoCloseable {

    private static final Duration RESTART_DELAY = Duration.ofMillis(100);

    private final int shard;
    private final CoordinatorPorts ports;
    private final TransactionEnvironment transactions;

    /** Null while this node is not the coordinator. Loop thread only. */
    private @Nullable ActiveCoordinator activeCoordinator;

    /**
     * Detects the topic deletions that groups have missed. There is one for each Raft term, and it
     * survives restarts of the coordinator within that term. Loop thread only.
     */
    private @Nullable TopicSweep topicSweep;

    /** The last term passed to {@link #onTermPublished}. Loop thread only. */
    private long publishedTerm = -1;

    private volatile Consumer<ShardBatch> observer = batch -> {};
    private volatile boolean active;
    private volatile boolean closed;

    /** A coordinator for groups only: it cannot reach partitions or get producer ids. */
    public CoordinatorLoop(int shard, CoordinatorPorts ports) {
        this(shard, ports, TransactionEnvironment.of(TransactionEnvironment.DEFAULT_ID_EXPIRATION));
    }

    public CoordinatorLoop(int shard, CoordinatorPorts ports, TransactionEnvironment transactions) {
        this.transactions = transactions;
        this.shard = shard;
        this.ports = ports;
    }

    /**
     * Starts the coordinator. This node leads the shard and has applied the first entry of {@code
     * term}, so its image has everything that earlier leaders committed.
     */
    public void onLeaderReady(long term) {
        ports.loop()
                .submit(() -> {
                    if (!closed && (activeCoordinator == null || activeCoordinator.term() < term)) {
                        end();
                        activate(term);
                    }
                });
    }

    /**
     * Reports that this node's metadata names it as the shard's coordinator in {@code term}, and
     * the topics of {@link #decisions} are at least as new as that metadata.
     */
    public void onTermPublished(long term) {
        ports.loop()
                .submit(() -> {
                    publishedTerm = term;
                    checkTermPublished();
                });
    }

    private void checkTermPublished() {
        if (topicSweep != null && topicSweep.term() == publishedTerm) {
            topicSweep.onTermPublished();
        }
    }

    /** Stops the coordinator, because this node no longer leads the shard. */
    public void onNotLeader() {
        ports.loop().submit(this::end);
    }

    /**
     * Stops the coordinator after a batch whose outcome is unknown, and schedules a restart. The
     * node may still lead, for example if its own log rejected the batch, and then no other node
     * takes over (rule 17).
     */
    private void onOutcomeUnknown() {
        end();
        scheduleRestart();
    }

    private void scheduleRestart() {
        ports.loop().schedule(RESTART_DELAY, this::activateIfReady);
    }

    /** Starts the coordinator if this node is ready to lead by now, and it is not running yet. */
    public void check() {
        if (!active) {
            ports.loop().submit(this::activateIfReady);
        }
    }

    private void activateIfReady() {
        OptionalLong term = ports.readyTerm().get();
        if (activeCoordinator == null && !closed && term.isPresent()) {
            activate(term.getAsLong());
        }
    }

    private void activate(long term) {
        if (topicSweep == null || topicSweep.term() != term) {
            topicSweep = new TopicSweep(term, ports.committed().get());
        }
        activeCoordinator =
                new ActiveCoordinator(
                        shard, term, ports, transactions, topicSweep, this::onOutcomeUnknown);
        checkTermPublished();
        active = true;
    }

    /**
     * Queues {@code operation} for the next batch.
     *
     * @return completes when the batch is applied; fails with the operation's own error, or with
     *     NOT_COORDINATOR, OVERLOADED, QUORUM_LOST or MESSAGE_TOO_LARGE
     */
    public <R> CompletableFuture<R> submit(ShardOperation<R> operation) {
        return enqueued((coordinator, reply) -> coordinator.enqueue(operation, reply));
    }

    /** Queues a request of {@code stream}'s member, and counts it as a heartbeat. */
    public <R> CompletableFuture<R> submit(ShardOperation<R> operation, MemberStream stream) {
        return enqueued((coordinator, reply) -> {
            coordinator.sessions().onActivity(stream, ports.clock().nanoTime());
            coordinator.enqueue(operation, reply);
        });
    }

    /** Queues a membership change. The future completes as for any other operation. */
    public <R> CompletableFuture<R> submit(GroupOperation<R> operation) {
        return enqueued((coordinator, reply) -> coordinator.enqueue(operation, reply));
    }

    <R> CompletableFuture<R> enqueued(BiConsumer<ActiveCoordinator, CompletableFuture<R>> enqueue) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        ports.loop()
                .submit(() -> {
                    ActiveCoordinator coordinator = activeCoordinator;
                    if (coordinator == null) {
                        reply.completeExceptionally(CoordinatorErrors.notCoordinator(shard));
                    } else {
                        enqueue.accept(coordinator, reply);
                    }
                });
        return reply;
    }

    /** Runs {@code action} on the loop, or drops it if this node is not the coordinator. */
    private void ifActive(Consumer<ActiveCoordinator> action) {
        ports.loop()
                .submit(() -> {
                    if (activeCoordinator != null) {
                        action.accept(activeCoordinator);
                    }
                });
    }

    /**
     * Handles a member that joins, reconnects or changes its subscription. The response, or the
     * error, is sent on {@code stream}.
     */
    public void join(Membership membership, MemberStream stream) {
        CompletableFuture<GroupMember> joined =
                enqueued((coordinator, reply) -> {
                    coordinator.sessions().onJoinStarted(membership);
                    coordinator.pacing().onJoinStarted(membership, stream);
                    if (!membership.known() && membership.streams().isEmpty()) {
                        coordinator.classic().upgrade(membership.groupId());
                    }
                    coordinator.enqueue(ports.decisions().join(membership), reply);
                });
        var _ =
                joined.whenComplete((member, failure) ->
                        ports.loop().submit(() -> joined(membership, member, failure, stream)));
    }

    private void joined(
            Membership membership,
            @Nullable GroupMember member,
            @Nullable Throwable failure,
            MemberStream stream) {
        ActiveCoordinator coordinator = activeCoordinator;
        long now = ports.clock().nanoTime();
        if (coordinator != null) {
            coordinator.sessions().onJoinEnded(membership, now);
            coordinator.pacing().onJoinEnded(membership, stream);
        }
        if (failure != null) {
            Bugs.reportIfBug("Failed to add a member", failure);
            stream.fenced(RejectionCodec.fromThrowable(failure));
        } else if (member == null) {
            throw new IllegalStateException("joined as nobody");
        } else if (coordinator == null) {
            stream.fenced(CoordinatorErrors.notCoordinator(shard).indefinite());
        } else {
            coordinator.sessions().attach(membership.groupId(), member, stream, now);
            coordinator
                    .sessions()
                    .sendAssignments(membership.groupId(), ports.committed().get(), now);
        }
    }

    /**
     * Updates the groups after topics were created, expanded or deleted.
     *
     * @param removed the ids of deleted topics, whose offsets are deleted too
     */
    public void topicsChanged(TopicIndex changed, Set<UUID> removed) {
        ifActive(coordinator -> coordinator.topicsChanged(changed, removed));
    }

    /** Restarts the session timeout of {@code stream}'s member. */
    public void onActivity(MemberStream stream) {
        ifActive(
                coordinator -> coordinator.sessions().onActivity(stream, ports.clock().nanoTime()));
    }

    /** Handles a heartbeat: restarts the member's session timeout, and responds on the stream. */
    public void onHeartbeat(MemberStream stream) {
        ifActive(coordinator ->
                coordinator.sessions().onHeartbeat(stream, ports.clock().nanoTime()));
    }

    /** Handles a disconnect. The member is removed unless it reconnects in time (rule 2). */
    public void onDisconnect(MemberStream stream) {
        ifActive(coordinator ->
                coordinator.sessions().onDisconnect(stream, ports.clock().nanoTime()));
    }

    /**
     * Removes {@code stream}'s member. A static member is only disconnected, so that it gets its
     * assignment back if it restarts within its session timeout (rule 5).
     */
    public void leave(Membership membership, MemberStream stream) {
        if (membership.info().isStatic()) {
            onDisconnect(stream);
        } else {
            var _ =
                    submit(
                            ports.decisions()
                                    .leave(
                                            membership.groupId(),
                                            Set.of(membership.memberId()),
                                            "left"));
        }
    }

    /** The requests of Kafka's classic group protocol, and Kafka clients' commits. */
    public ClassicCoordinator classic() {
        return new ClassicCoordinator(this);
    }

    /** The requests about share groups. */
    public ShareGroupCoordinator shareGroups() {
        return new LocalShareGroups(this);
    }

    /** The requests about transactions. */
    public TransactionCoordinator transactions() {
        return new TransactionCoordinator(this, ports.committed());
    }

    /**
     * Counts the groups that have members, and those that are stalled or not ready. This visits
     * every member. All counts are zero while this node is not the coordinator.
     */
    public CompletableFuture<GroupActivity> activity() {
        return CompletableFuture.supplyAsync(
                () ->
                        activeCoordinator == null
                                ? GroupActivity.NONE
                                : activeCoordinator
                                        .sessions()
                                        .activity(ports.clock().nanoTime())
                                        .plus(activeCoordinator.classic().activity())
                                        .plus(
                                                GroupActivity.ofStreams(
                                                        committed(), ports.clock().epochMillis())),
                ports.loop()::submit);
    }

    /** The shard with all entries that this node has applied. */
    public ShardImage committed() {
        return ports.committed().get();
    }

    /**
     * Replaces the observer of this coordinator's batches. It is called on any thread, once {@link
     * #committed} includes the batch, and must not block. It misses the batches whose outcome the
     * coordinator did not learn.
     */
    public void observe(Consumer<ShardBatch> next) {
        observer = next;
    }

    /** Passes an applied batch of this coordinator to the observer. */
    public void onApplied(ShardBatch batch) {
        observer.accept(batch);
    }

    /** Returns the factory of the operations that {@code submit} accepts. */
    public GroupDecisions decisions() {
        return ports.decisions();
    }

    /** Whether the coordinator is running. It may have been replaced without knowing it yet. */
    public boolean isActive() {
        return active;
    }

    private void end() {
        ActiveCoordinator old = activeCoordinator;
        activeCoordinator = null;
        active = false;
        if (old != null) {
            old.end();
        }
    }

    /** Stops the coordinator for good. The event loop is left for its owner to close. */
    @Override
    public void close() {
        closed = true;
        onNotLeader();
    }
}
