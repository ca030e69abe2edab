package io.kq.metadata.coordinator;

import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The session of one consumer group member: its stream, its timers, and the last assignment that it
 * was sent. None of this is replicated. Time is passed in. Loop thread only.
 *
 * <p>The session expires if the member stays disconnected, sends no heartbeat for its session
 * timeout (rule 2), or does not revoke partitions within its rebalance timeout (rule 8).
 */
final class MemberSession {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** How long a dynamic member has to reconnect after its stream breaks (rule 2). */
    static final long GRACE_NANOS = 1_000 * NANOS_PER_MILLI;

    private static final int NO_VERSION = -1;

    final String groupId;
    final String memberId;
    private MemberInfo info;
    private @Nullable MemberStream stream;

    /** The start of the session timer: the last message, or the last connect or disconnect. */
    private long lastHeartbeatNanos;

    /** How long the member may be without a stream before its session expires. */
    private long disconnectTimeoutNanos;

    /**
     * The member's joins that await their commit. They suspend the disconnect timer, because a busy
     * coordinator can take longer than the grace period.
     */
    private int pendingJoins;

    private int sentVersion = NO_VERSION;

    /**
     * The partitions that the last assignment sent reported as having an offset in an open
     * transaction.
     */
    private Set<TopicIdPartition> sentPending = Set.of();

    /** Since when the member has had partitions to revoke; null if it has none. */
    private @Nullable Long revokingSinceNanos;

    /** Whether the expiry has been reported, and the member's removal is in progress. */
    private boolean leaving;

    /**
     * Creates a session without a stream. The member has its whole session timeout to connect, so
     * that a coordinator failover removes nobody (rule 16).
     */
    MemberSession(String groupId, GroupMember member, long nowNanos) {
        this.groupId = groupId;
        this.memberId = member.id();
        this.info = member.info();
        this.lastHeartbeatNanos = nowNanos;
        this.disconnectTimeoutNanos = sessionNanos();
    }

    private long sessionNanos() {
        return info.timeouts().sessionMillis() * NANOS_PER_MILLI;
    }

    /** Attaches the member's stream, and returns the stream that this replaces, if any. */
    @SuppressWarnings("ReferenceEquality")
    Optional<MemberStream> attach(MemberStream next, GroupMember member, long nowNanos) {
        MemberStream old = stream;
        stream = next;
        info = member.info();
        lastHeartbeatNanos = nowNanos;
        sentVersion = NO_VERSION;
        leaving = false; // a removed member can rejoin with the same UUID
        return old == next ? Optional.empty() : Optional.ofNullable(old);
    }

    /** Suspends the disconnect timer until the matching {@link #onJoinEnded}. */
    void onJoinStarted() {
        pendingJoins++;
    }

    void onJoinEnded(long nowNanos) {
        if (pendingJoins > 0 && --pendingJoins == 0 && stream == null) {
            lastHeartbeatNanos = nowNanos;
        }
    }

    /** Starts the disconnect timer, unless the member has another stream by now. */
    @SuppressWarnings("ReferenceEquality")
    void detach(MemberStream closed, long nowNanos) {
        if (stream == closed) {
            stream = null;
            lastHeartbeatNanos = nowNanos;
            disconnectTimeoutNanos = info.isStatic() ? sessionNanos() : GRACE_NANOS;
        }
    }

    String instanceId() {
        return info.instanceId();
    }

    Optional<MemberStream> stream() {
        return Optional.ofNullable(stream);
    }

    void onActivity(long nowNanos) {
        lastHeartbeatNanos = nowNanos;
    }

    /**
     * Updates the revocation timer, and sends the assignment if it has a new version or one of its
     * pending offsets has been resolved.
     */
    void sendAssignment(GroupImage group, GroupMember member, long nowNanos) {
        info = member.info();
        if (!member.isRevoking()) {
            revokingSinceNanos = null;
        } else if (revokingSinceNanos == null) {
            revokingSinceNanos = nowNanos;
        }
        MemberStream currentStream = stream;
        Set<TopicIdPartition> pending = group.pending().partitions();
        if (currentStream != null
                && (sentVersion != member.version() || !pending.containsAll(sentPending))) {
            sentVersion = member.version();
            sentPending =
                    pending.stream()
                            .filter(partition -> member.assigned().containsKey(partition))
                            .collect(Collectors.toUnmodifiableSet());
            Map<TopicIdPartition, CommittedOffset> committed = new HashMap<>();
            for (TopicIdPartition partition : member.assigned().keySet()) {
                CommittedOffset offset = group.offsets().get(partition);
                if (offset != null) {
                    committed.put(partition, offset);
                }
            }
            currentStream.assignment(member, committed, sentPending);
        }
    }

    /** Records that a classic member has fetched this version of its assignment. */
    void synced(int version) {
        sentVersion = version;
    }

    boolean hasSynced(int version) {
        return sentVersion == version;
    }

    /** Returns the reason if the session has expired. Each expiry is reported only once. */
    Optional<String> takeExpiryReason(long nowNanos) {
        if (leaving) {
            return Optional.empty();
        }
        Optional<String> cause = cause(nowNanos);
        leaving = cause.isPresent();
        return cause;
    }

    private Optional<String> cause(long nowNanos) {
        long silentNanos = nowNanos - lastHeartbeatNanos;
        if (stream == null && pendingJoins == 0 && silentNanos >= disconnectTimeoutNanos) {
            return Optional.of(
                    "was disconnected for " + disconnectTimeoutNanos / NANOS_PER_MILLI + " ms");
        }
        if (silentNanos >= sessionNanos()) {
            return Optional.of("sent no heartbeat for " + info.timeouts().sessionMillis() + " ms");
        }
        Long since = revokingSinceNanos;
        long rebalanceTimeoutNanos = info.timeouts().rebalanceMillis() * NANOS_PER_MILLI;
        return since != null && nowNanos - since >= rebalanceTimeoutNanos
                ? Optional.of(
                        "did not release partitions for "
                                + info.timeouts().rebalanceMillis()
                                + " ms")
                : Optional.empty();
    }

    /** The time at which the session expires, unless it changes before then. */
    long expiryNanos() {
        boolean disconnected = stream == null && pendingJoins == 0;
        long expiry =
                lastHeartbeatNanos
                        + (disconnected
                                ? Math.min(disconnectTimeoutNanos, sessionNanos())
                                : sessionNanos());
        Long since = revokingSinceNanos;
        if (since == null) {
            return expiry;
        }
        long revokedBy = since + info.timeouts().rebalanceMillis() * NANOS_PER_MILLI;
        return revokedBy - expiry < 0 ? revokedBy : expiry;
    }

    /** Whether the member's heartbeats or its revocation are overdue. */
    boolean isStalled(long nowNanos) {
        Long since = revokingSinceNanos;
        return GroupActivity.isSilent(
                        (nowNanos - lastHeartbeatNanos) / NANOS_PER_MILLI,
                        info.timeouts().sessionMillis())
                || (since != null && GroupActivity.isOverdue((nowNanos - since) / NANOS_PER_MILLI));
    }

    boolean isLeaving() {
        return leaving;
    }

    /** Extends the timers by the length of a coordinator pause. */
    void extendTimers(long nanos) {
        lastHeartbeatNanos += nanos;
        Long since = revokingSinceNanos;
        if (since != null) {
            revokingSinceNanos = since + nanos;
        }
    }

    /** Cancels a removal that failed, so that the expiry is reported again. */
    void cancelRemoval() {
        leaving = false;
    }
}
