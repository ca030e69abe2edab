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
 * Keeps the target assignments of a consumer group an interval apart, so that a burst of changes
 * moves partitions once. The interval is the shortest that a member asks for. Only polling members
 * ask for one, so a group with a gRPC or classic member is never delayed. A streams group also
 * delays its first assignment. Soft state of one coordinator term; loop thread only.
 */
final class AssignmentPacing {

    /** Longer than any interval that can be configured. */
    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    private record Member(String groupId, String memberId) {}

    private final MemberSessions sessions;
    private final Clock clock;

    /** The streams of the joins in progress, which have no session yet. */
    private final Map<Member, MemberStream> joining = new HashMap<>();

    /** When each group with an interval got its last target. */
    private final Map<String, Long> assignedNanos = new HashMap<>();

    /** When the initial delay of each starting streams group ends. */
    private final Map<String, Long> startNanos = new HashMap<>();

    /** The groups that may be waiting for a target. */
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

    /** Whether the last assignment is too recent for one that {@code change} may cause. */
    boolean delays(GroupChange change) {
        ConsumerGroup before = change.before();
        return before.isEmpty()
                ? !change.initialDelay().isZero()
                : !change.memberIds().isEmpty() && isTooEarly(before.id(), change.memberIds());
    }

    /** The change that leads to {@code after} is part of the next log entry. */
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

    /** A change of the group is committed. */
    void onChanged(String groupId, ShardImage image) {
        if (ifDelayed(groupId, image).isPresent()) {
            delayed.add(groupId);
        }
    }

    /** The groups whose delayed assignment is due. Each is returned until it has one. */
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
                .or(
                        () ->
                                sessions.of(member.groupId(), member.memberId())
                                        .flatMap(MemberSession::stream))
                .map(MemberStream::assignmentInterval)
                .orElse(Duration.ZERO);
    }
}
