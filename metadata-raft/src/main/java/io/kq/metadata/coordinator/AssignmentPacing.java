package io.kq.metadata.coordinator;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupChange;
import io.kq.metadata.shard.ShardImage;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Delays a consumer group's next target assignment until a minimum interval has passed since the
 * last one, so that a burst of changes moves partitions only once. The group's interval is the
 * shortest that any member requests. Only KIP-848 members request one, so a group with a gRPC or
 * classic member is never delayed. A streams group also delays its first assignment.
 *
 * <p>This state is not replicated, and a new coordinator starts without it. Loop thread only.
 */
final class AssignmentPacing {

    /** How long the time of an assignment is remembered. It exceeds every configurable interval. */
    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    private record Member(String groupId, String memberId) {}

    private final MemberSessions sessions;
    private final Clock clock;

    /** The streams of the joins in progress, which have no session yet. */
    private final Map<Member, MemberStream> joining = new HashMap<>();

    /** When each group last got a target assignment. Groups without an interval have no entry. */
    private final Map<String, Long> assignedNanos = new HashMap<>();

    /** When the initial delay of each starting streams group ends. */
    private final Map<String, Long> startNanos = new HashMap<>();

    /** The groups that may be waiting for a delayed target assignment. */
    private final Set<String> delayed = new LinkedHashSet<>();

    AssignmentPacing(ShardImage image, MemberSessions sessions, Clock clock) {
        this.sessions = sessions;
        this.clock = clock;
        image.groups().keySet().forEach(groupId -> onChanged(groupId, image));
    }

    void onJoinStarted(Membership membership, MemberStream stream) {
        joining.put(new Member(membership.groupId(), membership.memberId()), stream);
    }

    void onJoinEnded(Membership membership, MemberStream stream) {
        joining.remove(new Member(membership.groupId(), membership.memberId()), stream);
    }

    /**
     * Whether the target assignment that {@code change} may cause must be delayed, because the last
     * one is too recent or the group has an initial delay.
     */
    boolean delays(GroupChange change) {
        ConsumerGroup before = change.before();
        return before.isEmpty()
                ? !change.initialDelay().isZero()
                : !change.memberIds().isEmpty() && isTooEarly(before.id(), change.memberIds());
    }

    /**
     * Records the time of an assignment or the start of an initial delay. Called once the change
     * that leads to {@code after} is part of the next log entry.
     */
    void onAccepted(GroupChange change, ConsumerGroup after) {
        if (after.epoch() == change.before().epoch()) {
            return;
        }
        if (after.isAssignmentDelayed()) {
            startNanos.put(after.id(), clock.nanoTime() + change.initialDelay().toNanos());
            assignedNanos.remove(after.id());
            return;
        }
        startNanos.remove(after.id());
        if (interval(after.id(), after.members().keySet()).isZero()) {
            assignedNanos.remove(after.id());
        } else {
            assignedNanos.put(after.id(), clock.nanoTime());
        }
    }

    /** Starts to track the group if a committed change has left its assignment delayed. */
    void onChanged(String groupId, ShardImage image) {
        if (ifDelayed(groupId, image).isPresent()) {
            delayed.add(groupId);
        }
    }

    /**
     * Returns the groups whose delayed assignment is due. A group is returned by every call until
     * its assignment is committed.
     */
    List<String> due(ShardImage image) {
        long now = clock.nanoTime();
        assignedNanos.values().removeIf(assigned -> now - assigned >= REMEMBERED.toNanos());
        startNanos.values().removeIf(start -> now - start >= 0);
        List<String> due = new ArrayList<>();
        for (String groupId : List.copyOf(delayed)) {
            Optional<ConsumerGroup> group = ifDelayed(groupId, image);
            if (group.isEmpty()) {
                delayed.remove(groupId);
            } else if (!isTooEarly(groupId, group.get().members().keySet())) {
                due.add(groupId);
            }
        }
        return due;
    }

    private static Optional<ConsumerGroup> ifDelayed(String groupId, ShardImage image) {
        return image.groupOrEmpty(groupId).ifConsumer().filter(ConsumerGroup::isAssignmentDelayed);
    }

    private boolean isTooEarly(String groupId, Set<String> memberIds) {
        Long start = startNanos.get(groupId);
        if (start != null && clock.nanoTime() - start < 0) {
            return true;
        }
        Long assigned = assignedNanos.get(groupId);
        return assigned != null
                && clock.nanoTime() - assigned < interval(groupId, memberIds).toNanos();
    }

    private Duration interval(String groupId, Set<String> memberIds) {
        return memberIds.stream()
                .map(memberId -> intervalOf(new Member(groupId, memberId)))
                .min(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    private Duration intervalOf(Member member) {
        return Optional.ofNullable(joining.get(member))
                .or(() ->
                        sessions.of(member.groupId(), member.memberId())
                                .flatMap(MemberSession::stream))
                .map(MemberStream::assignmentInterval)
                .orElse(Duration.ZERO);
    }
}
