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
 * The coordinator of one shard's groups on this node: at work while the node leads the shard. Any
 * thread may call; everything is done on the loop.
 */
public final class CoordinatorLoop implements AutoCloseable {

    private static final Duration RECHECK = Duration.ofMillis(100);

    private final int shard;
    private final CoordinatorPorts ports;
    private final TransactionEnvironment transactions;

    /** Null while another node leads. Loop. */
    private @Nullable CoordinatorTenure tenure;

    /** Of the latest term, in which there can be several tenures. Loop. */
    private @Nullable TopicSweep topicSweep;

    /** See {@link #onTermPublished}. Loop. */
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

    /** This node leads the shard and has applied the first entry of {@code term}. */
    public void onLeaderReady(long term) {
        ports.loop()
                .submit(
                        () -> {
                            if (!closed && (tenure == null || tenure.term() < term)) {
                                end();
                                begin(term);
                            }
                        });
    }

    /**
     * This node's metadata names it as the shard's coordinator in {@code term}, and the topics of
     * {@link #decisions} are at least as new as that metadata.
     */
    public void onTermPublished(long term) {
        ports.loop()
                .submit(
                        () -> {
                            publishedTerm = term;
                            checkTermPublished();
                        });
    }

    private void checkTermPublished() {
        if (topicSweep != null && topicSweep.term() == publishedTerm) {
            topicSweep.onTermPublished();
        }
    }

    /** This node does not lead the shard any more. */
    public void onNotLeader() {
        ports.loop().submit(this::end);
    }

    /**
     * A batch's outcome is unknown. If this node still leads, as it does after a refusal of its own
     * log, nobody else will go on.
     */
    private void onLost() {
        end();
        recheck();
    }

    private void recheck() {
        ports.loop().schedule(RECHECK, this::beginIfReady);
    }

    /** What kept this node's coordinator from its work when it became the leader may be over. */
    public void check() {
        if (!active) {
            ports.loop().submit(this::beginIfReady);
        }
    }

    private void beginIfReady() {
        OptionalLong term = ports.readyTerm().get();
        if (tenure == null && !closed && term.isPresent()) {
            begin(term.getAsLong());
        }
    }

    private void begin(long term) {
        if (topicSweep == null || topicSweep.term() != term) {
            topicSweep = new TopicSweep(term, ports.committed().get());
        }
        tenure = new CoordinatorTenure(shard, term, ports, transactions, topicSweep, this::onLost);
        checkTermPublished();
        active = true;
    }

    /**
     * Decides and writes {@code operation}.
     *
     * @return completes when it is applied; fails with what it is refused with, NOT_COORDINATOR,
     *     OVERLOADED, QUORUM_LOST, MESSAGE_TOO_LARGE
     */
    public <R> CompletableFuture<R> submit(ShardOperation<R> operation) {
        return enqueued((present, reply) -> present.enqueue(operation, reply));
    }

    /** The same, asked for by {@code stream}'s member, which is alive. */
    public <R> CompletableFuture<R> submit(ShardOperation<R> operation, MemberStream stream) {
        return enqueued(
                (present, reply) -> {
                    present.sessions().heard(stream, ports.clock().nanoTime());
                    present.enqueue(operation, reply);
                });
    }

    /** The same for what happens to a group's members. */
    public <R> CompletableFuture<R> submit(GroupOperation<R> operation) {
        return enqueued((present, reply) -> present.enqueue(operation, reply));
    }

    <R> CompletableFuture<R> enqueued(BiConsumer<CoordinatorTenure, CompletableFuture<R>> enqueue) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        ports.loop()
                .submit(
                        () -> {
                            CoordinatorTenure present = tenure;
                            if (present == null) {
                                reply.completeExceptionally(
                                        CoordinatorRefusals.notCoordinator(shard));
                            } else {
                                enqueue.accept(present, reply);
                            }
                        });
        return reply;
    }

    /** Runs {@code what} if this node coordinates. */
    private void whileActive(Consumer<CoordinatorTenure> what) {
        ports.loop()
                .submit(
                        () -> {
                            if (tenure != null) {
                                what.accept(tenure);
                            }
                        });
    }

    /**
     * {@code stream}'s member joins, comes back, or says something else of itself. It is told over
     * the stream, also of a refusal.
     */
    public void join(Membership membership, MemberStream stream) {
        CompletableFuture<GroupMember> joined =
                enqueued(
                        (present, reply) -> {
                            present.sessions().joins(membership);
                            present.pacing().onJoinStarted(membership, stream);
                            if (!membership.known()) {
                                present.classic().upgrade(membership.groupId());
                            }
                            present.enqueue(ports.decisions().join(membership), reply);
                        });
        var unused =
                joined.whenComplete(
                        (member, failure) ->
                                ports.loop()
                                        .submit(() -> joined(membership, member, failure, stream)));
    }

    private void joined(
            Membership membership,
            @Nullable GroupMember member,
            @Nullable Throwable failure,
            MemberStream stream) {
        CoordinatorTenure present = tenure;
        long now = ports.clock().nanoTime();
        if (present != null) {
            present.sessions().joinDone(membership, now);
            present.pacing().onJoinEnded(membership, stream);
        }
        if (failure != null) {
            Bugs.reportIfBug("Failed to add a member", failure);
            stream.fenced(RejectionCodec.fromThrowable(failure));
        } else if (member == null) {
            throw new IllegalStateException("joined as nobody");
        } else if (present == null) {
            stream.fenced(CoordinatorRefusals.notCoordinator(shard).indefinite());
        } else {
            present.sessions().attach(membership.groupId(), member, stream, now);
            present.sessions().tell(membership.groupId(), ports.committed().get(), now);
        }
    }

    /** Topics have come, grown or gone; {@code removed} will not come back. */
    public void topicsChanged(TopicIndex changed, Set<UUID> removed) {
        whileActive(present -> present.topicsChanged(changed, removed));
    }

    /** {@code stream}'s member is alive. */
    public void heard(MemberStream stream) {
        whileActive(present -> present.sessions().heard(stream, ports.clock().nanoTime()));
    }

    /** The same, and it is answered. */
    public void beaten(MemberStream stream) {
        whileActive(present -> present.sessions().beaten(stream, ports.clock().nanoTime()));
    }

    /** {@code stream} is gone, and its member perhaps. */
    public void broken(MemberStream stream) {
        whileActive(present -> present.sessions().broken(stream, ports.clock().nanoTime()));
    }

    /**
     * {@code stream}'s member leaves. A static one keeps its place: its name comes back (rule 5).
     */
    public void leave(Membership membership, MemberStream stream) {
        if (membership.info().isStatic()) {
            broken(stream);
        } else {
            var unused =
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

    /** Visits every member, and writes nothing. Empty while another node coordinates. */
    public CompletableFuture<GroupActivity> activity() {
        return CompletableFuture.supplyAsync(
                () ->
                        tenure == null
                                ? GroupActivity.NONE
                                : tenure.sessions()
                                        .activity(ports.clock().nanoTime())
                                        .plus(tenure.classic().activity()),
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

    /** A batch of this coordinator was applied. */
    public void onApplied(ShardBatch batch) {
        observer.accept(batch);
    }

    /** What it can be asked to do. */
    public GroupDecisions decisions() {
        return ports.decisions();
    }

    /** Whether this node leads the shard, as far as it knows. Any thread. */
    public boolean isActive() {
        return active;
    }

    private void end() {
        CoordinatorTenure old = tenure;
        tenure = null;
        active = false;
        if (old != null) {
            old.end();
        }
    }

    /** Ends its tenure, if it has one. The loop belongs to whoever made it. */
    @Override
    public void close() {
        closed = true;
        onNotLeader();
    }
}
