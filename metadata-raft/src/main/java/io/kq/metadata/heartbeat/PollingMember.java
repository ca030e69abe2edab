package io.kq.metadata.heartbeat;

import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.GroupOperation;
import io.kq.metadata.coordinator.MemberStream;
import io.kq.metadata.coordinator.Membership;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.StreamsAdmission;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the stream of one polling member: it keeps what the coordinator last pushed, and
 * answers heartbeats from that without a log entry. It lives until the coordinator fences it, at
 * the latest when the coordinator's term ends. Any thread; all state is guarded by this.
 */
final class PollingMember implements MemberStream {

    private static final int NO_VERSION = -1;

    private final CoordinatorLoop coordinator;
    private final Membership identity;
    private final Reconciliation reconciliation;
    private final Consumer<PollingMember> onFenced;

    /** The committed state of the member; null until its join is applied. */
    private @Nullable GroupMember current;

    /** Completes when the latest join is applied and {@link #current} shows it. */
    private CompletableFuture<Void> attached = new CompletableFuture<>();

    private boolean joinApplied;

    /** The highest epoch that the member has sent. A lower one is a delayed request. */
    private int acknowledgedEpoch;

    /** The assignment version whose release or cancellation is submitted. */
    private int releasedVersion = NO_VERSION;

    /** Completes when {@link #current} shows the outcome of that, or it has failed. */
    private CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    /** The epoch of the last response. */
    private int sentEpoch = MemberHeartbeat.JOIN;

    private int intervalMillis;

    /** Whether the last response asked for a report. */
    private boolean reportRequested;

    private boolean stopped;

    /** That of the group at the last heartbeat. */
    private volatile Duration assignmentInterval = Duration.ZERO;

    PollingMember(
            CoordinatorLoop coordinator,
            Membership identity,
            Predicate<UUID> topicExists,
            Consumer<PollingMember> onFenced) {
        this.coordinator = coordinator;
        this.identity = identity;
        this.reconciliation =
                identity.known()
                        ? Reconciliation.ofResumedMember(topicExists)
                        : Reconciliation.ofJoiningMember(topicExists);
        this.onFenced = onFenced;
    }

    Membership identity() {
        return identity;
    }

    /** Joins, or takes over the session of an existing member. Called once. */
    void attach(MemberTiming timing) {
        assignmentInterval = Duration.ofMillis(timing.assignmentIntervalMillis());
        coordinator.join(identity, this);
    }

    /** Whether it is a static member that has left temporarily. */
    synchronized boolean isStopped() {
        return stopped;
    }

    /** Applies a heartbeat once any join in progress is applied. */
    CompletableFuture<HeartbeatReply> heartbeat(MemberHeartbeat heartbeat, MemberTiming timing) {
        assignmentInterval = Duration.ofMillis(timing.assignmentIntervalMillis());
        return whenAttached()
                .thenCompose(ready -> update(heartbeat, timing.sessionMillis()))
                .thenRun(this::cancelNeedlessRevocation)
                .thenCompose(updated -> whenReleased())
                .thenApply(ready -> reply(heartbeat, timing));
    }

    /** Clients expect the response to a revocation's report to have their next epoch. */
    private synchronized CompletableFuture<Void> whenReleased() {
        return released;
    }

    /** See {@link PollingMembers#effectiveEpoch}. */
    synchronized int effectiveEpoch(int epoch) {
        return current != null && !stopped && epoch > MemberHeartbeat.JOIN && epoch == sentEpoch
                ? current.epoch()
                : epoch;
    }

    private synchronized CompletableFuture<Void> whenAttached() {
        return attached;
    }

    private synchronized CompletableFuture<Void> update(
            MemberHeartbeat heartbeat, int sessionMillis) {
        GroupMember member = member();
        boolean isStreams = member.info().streams().isPresent();
        if (isStreams != heartbeat.client().streams().isPresent()) {
            throw StreamsAdmission.otherProtocol(
                    identity.groupId(), isStreams ? "streams" : "consumer");
        }
        if (heartbeat.epoch() == MemberHeartbeat.LEAVE_STATIC) {
            stopped = true;
            reconciliation.stopped();
        } else if (stopped
                || heartbeat.epoch() < acknowledgedEpoch
                || heartbeat.epoch() > member.epoch()) {
            throw HeartbeatErrors.fencedEpoch(heartbeat.epoch(), member.epoch());
        } else {
            acknowledgedEpoch = heartbeat.epoch();
            heartbeat.owned().ifPresent(claims -> reconciliation.reported(member, claims));
        }
        coordinator.onActivity(this);
        releaseIfRevoked(member);
        MemberInfo info = heartbeat.applyTo(member.info()).withSessionMillis(sessionMillis);
        if (!stopped && !info.equals(member.info())) {
            if (attached.isDone()) {
                attached = new CompletableFuture<>();
            }
            coordinator.join(
                    new Membership(
                            identity.groupId(), member.id(), true, info, identity.resetsOffsets()),
                    this);
        }
        return attached;
    }

    private synchronized HeartbeatReply reply(MemberHeartbeat heartbeat, MemberTiming timing) {
        GroupMember member = member();
        if (stopped) {
            return new HeartbeatReply(
                    member.id(), MemberHeartbeat.LEAVE_STATIC, 0, Optional.empty());
        }
        // This response can be lost too. Every other one has the assignment, for a client that
        // does not send its partitions after an error.
        reportRequested = reconciliation.needsReport(member) && !reportRequested;
        if (reportRequested) {
            throw HeartbeatErrors.fullStateRequired();
        }
        // As in Kafka, a member stays in the epoch that it knows until it has revoked.
        if (sentEpoch == MemberHeartbeat.JOIN || !reconciliation.isRevoking(member)) {
            sentEpoch = member.epoch();
        }
        boolean changed =
                heartbeat.owned().isPresent()
                        || reconciliation.hasNews(member)
                        || heartbeat.epoch() != member.epoch();
        Optional<Set<TopicIdPartition>> assignment =
                reconciliation.send(member, heartbeat.isFull());
        intervalMillis = timing.intervalAfter(changed ? 0 : intervalMillis);
        return new HeartbeatReply(member.id(), sentEpoch, intervalMillis, assignment);
    }

    private GroupMember member() {
        GroupMember member = current;
        if (member == null) {
            throw new IllegalStateException("the member is attached but has no state");
        }
        return member;
    }

    private void releaseIfRevoked(GroupMember member) {
        if (releasedVersion != member.version() && reconciliation.hasRevoked(member)) {
            endRevocation(
                    member,
                    coordinator
                            .decisions()
                            .released(identity.groupId(), member.id(), member.version()));
        }
    }

    /**
     * The target may have returned partitions to the member since it took them away, as when
     * another member joined and left again. Kafka revokes nothing then, because it reconciles a
     * member only in its heartbeats.
     */
    private synchronized void cancelNeedlessRevocation() {
        GroupMember member = member();
        if (releasedVersion == member.version() || member.revoking().isEmpty()) {
            return;
        }
        Set<TopicIdPartition> kept =
                coordinator
                        .committed()
                        .groupOrEmpty(identity.groupId())
                        .ifConsumer()
                        .map(group -> reconciliation.needlessRevocations(group, member.id()))
                        .orElse(Set.of());
        if (!kept.isEmpty()) {
            endRevocation(
                    member,
                    coordinator
                            .decisions()
                            .cancelRevocation(
                                    identity.groupId(), member.id(), member.version(), kept));
        }
    }

    /** The operation must change the member's version, unless another one has. */
    private void endRevocation(GroupMember member, GroupOperation<Boolean> operation) {
        releasedVersion = member.version();
        if (released.isDone()) {
            released = new CompletableFuture<>();
        }
        var _ =
                coordinator
                        .submit(operation)
                        .whenComplete((done, failure) -> {
                            if (failure != null) {
                                retryReleaseOnNextHeartbeat();
                            }
                        });
    }

    private void retryReleaseOnNextHeartbeat() {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            releasedVersion = NO_VERSION;
            waiting = released;
        }
        waiting.complete(null);
    }

    /** Only silence ends the session of a polling member, never the loss of a connection. */
    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public Duration assignmentInterval() {
        return assignmentInterval;
    }

    @Override
    public synchronized void joined(GroupMember member) {
        joinApplied = true;
    }

    @Override
    public void assignment(
            GroupMember member,
            Map<TopicIdPartition, CommittedOffset> committed,
            Set<TopicIdPartition> pending) {
        CompletableFuture<Void> waiting;
        CompletableFuture<Void> release;
        synchronized (this) {
            current = TaskClaims.view(member);
            releaseIfRevoked(current);
            release = releasedVersion == member.version() ? null : released;
            waiting = joinApplied ? attached : null;
            joinApplied = false;
        }
        if (release != null) {
            release.complete(null);
        }
        if (waiting != null) {
            waiting.complete(null);
        }
    }

    @Override
    public void alive() {}

    @Override
    public void fenced(RejectedException why) {
        onFenced.accept(this);
        CompletableFuture<Void> waiting;
        CompletableFuture<Void> release;
        synchronized (this) {
            waiting = attached;
            release = released;
            attached = CompletableFuture.failedFuture(why);
        }
        release.completeExceptionally(why);
        waiting.completeExceptionally(why);
    }
}
