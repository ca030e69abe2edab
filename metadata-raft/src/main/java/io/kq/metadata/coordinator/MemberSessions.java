package io.kq.metadata.coordinator;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of all consumer group members in a shard. It sends committed assignments to their
 * streams, and finds the sessions that have expired. Sessions are not replicated: each new
 * coordinator rebuilds them from the committed image. Loop thread only.
 */
final class MemberSessions {

    /** By group and member. */
    private final Map<String, Map<String, MemberSession>> groups = new HashMap<>();

    private final Map<MemberStream, MemberSession> byStream = new HashMap<>();

    /**
     * Invariant: each session is checked no later than its expiry, unless its member is already
     * being removed.
     */
    private final Deadlines<MemberSession> deadlines = new Deadlines<>();

    /** Creates a session without a stream for every member in {@code image}. */
    MemberSessions(ShardImage image, long nowNanos) {
        for (GroupImage known : image.groups().values()) {
            known.ifConsumer()
                    .ifPresent(group ->
                            group.members()
                                    .values()
                                    .forEach(member ->
                                            put(new MemberSession(group.id(), member, nowNanos))));
        }
    }

    private void put(MemberSession session) {
        groups.computeIfAbsent(session.groupId, id -> new TreeMap<>())
                .put(session.memberId, session);
        scheduleCheck(session);
    }

    /**
     * Schedules the expiry check. Must follow every change that may bring a session's expiry
     * forward.
     */
    private void scheduleCheck(MemberSession session) {
        if (!session.isLeaving()) {
            deadlines.checkBy(session, session.expiryNanos());
        }
    }

    private @Nullable MemberSession get(String groupId, String memberId) {
        Map<String, MemberSession> members = groups.get(groupId);
        return members == null ? null : members.get(memberId);
    }

    /**
     * Notes a queued join, so that a reconnecting member does not expire while it awaits the
     * commit.
     */
    void onJoinStarted(Membership membership) {
        MemberSession session = get(membership.groupId(), membership.memberId());
        if (session != null) {
            session.onJoinStarted();
        }
    }

    /** Notes that a join was committed or rejected. */
    void onJoinEnded(Membership membership, long nowNanos) {
        MemberSession session = get(membership.groupId(), membership.memberId());
        if (session != null) {
            session.onJoinEnded(nowNanos);
            scheduleCheck(session);
        }
    }

    /** Attaches {@code stream} to a committed member, and fences the member's previous stream. */
    void attach(String groupId, GroupMember member, MemberStream stream, long nowNanos) {
        MemberSession session = get(groupId, member.id());
        if (session == null) {
            session = new MemberSession(groupId, member, nowNanos);
            put(session);
        }
        session.attach(stream, member, nowNanos)
                .ifPresent(old -> {
                    byStream.remove(old);
                    old.fenced(CoordinatorErrors.replaced(member.id()));
                });
        byStream.put(stream, session);
        scheduleCheck(session);
        stream.joined(member);
        if (!stream.isOpen()) {
            onDisconnect(stream, nowNanos);
        }
    }

    /** The session of a member, with or without a stream. */
    Optional<MemberSession> of(String groupId, String memberId) {
        return Optional.ofNullable(get(groupId, memberId));
    }

    /** The session that {@code stream} is attached to. */
    Optional<MemberSession> of(MemberStream stream) {
        return Optional.ofNullable(byStream.get(stream));
    }

    void onActivity(MemberStream stream, long nowNanos) {
        of(stream).ifPresent(session -> onActivity(session, nowNanos));
    }

    void onActivity(MemberSession session, long nowNanos) {
        session.onActivity(nowNanos);
        scheduleCheck(session);
    }

    /**
     * Records a heartbeat and responds to it, even while the member's join awaits its commit.
     * Otherwise joining members would give up on a busy coordinator, and add to its load by joining
     * again.
     */
    void onHeartbeat(MemberStream stream, long nowNanos) {
        onActivity(stream, nowNanos);
        stream.alive();
    }

    /** Cancels a removal that failed, so that {@link #takeExpired} reports the member again. */
    void cancelRemoval(ExpiredMember expired) {
        MemberSession session = get(expired.groupId(), expired.memberId());
        if (session != null) {
            session.cancelRemoval();
            scheduleCheck(session);
        }
    }

    void onDisconnect(MemberStream stream, long nowNanos) {
        MemberSession session = byStream.remove(stream);
        if (session != null) {
            session.detach(stream, nowNanos);
            scheduleCheck(session);
        }
    }

    /**
     * Reconciles a group's sessions with the committed image: sends changed assignments, and fences
     * the streams of removed members.
     */
    void sendAssignments(String groupId, ShardImage image, long nowNanos) {
        GroupImage known = image.groupOrEmpty(groupId);
        ConsumerGroup group = known.ifConsumer().orElseGet(() -> ConsumerGroup.empty(groupId));
        // A classic member has no stream to attach, so its session starts with its record.
        for (GroupMember member : group.members().values()) {
            if (member.info().isClassic() && get(groupId, member.id()) == null) {
                put(new MemberSession(groupId, member, nowNanos));
            }
        }
        Map<String, MemberSession> members = groups.get(groupId);
        if (members == null) {
            return;
        }

        for (MemberSession session : List.copyOf(members.values())) {
            Optional<GroupMember> member = group.member(session.memberId);
            if (member.isPresent()) {
                session.sendAssignment(known, member.get(), nowNanos);
                scheduleCheck(session);
            } else {
                members.remove(session.memberId);
                deadlines.remove(session);
                session.stream()
                        .ifPresent(stream -> {
                            byStream.remove(stream);
                            stream.fenced(
                                    CoordinatorErrors.gone(
                                            group, session.memberId, session.instanceId()));
                        });
            }
        }
        if (members.isEmpty()) {
            groups.remove(groupId);
        }
    }

    GroupActivity activity(long nowNanos) {
        int stalled = 0;
        for (Map<String, MemberSession> members : groups.values()) {
            stalled += members.values().stream().anyMatch(one -> one.isStalled(nowNanos)) ? 1 : 0;
        }
        return new GroupActivity(groups.size(), stalled);
    }

    boolean isEmpty() {
        return groups.isEmpty();
    }

    /** Extends the timers of all sessions by the length of a coordinator pause. */
    void extendTimers(long nanos) {
        groups.values()
                .forEach(members ->
                        members.values().forEach(session -> session.extendTimers(nanos)));
    }

    /**
     * A member whose session has expired.
     *
     * @param cause the reason, as text for operators
     */
    record ExpiredMember(String groupId, String memberId, String cause) {}

    /** Returns the members whose sessions have expired. Each expiry is reported only once. */
    Collection<ExpiredMember> takeExpired(long nowNanos) {
        List<ExpiredMember> expired = new ArrayList<>();
        for (MemberSession session : deadlines.takeDue(nowNanos)) {
            session.takeExpiryReason(nowNanos)
                    .ifPresent(cause ->
                            expired.add(
                                    new ExpiredMember(session.groupId, session.memberId, cause)));
            scheduleCheck(session);
        }
        return expired;
    }

    /** How often a session has been checked for expiry. */
    long checkCount() {
        return deadlines.checkCount();
    }

    /**
     * Drops all sessions and closes their streams, so that the members look for the next
     * coordinator.
     */
    void end(RejectedException error) {
        List<MemberStream> streams = List.copyOf(byStream.keySet());
        byStream.clear();
        groups.clear();
        deadlines.clear();
        streams.forEach(stream -> stream.fenced(error));
    }
}
