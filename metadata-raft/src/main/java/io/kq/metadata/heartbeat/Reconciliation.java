package io.kq.metadata.heartbeat;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.protocol.TopicIdPartition;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which partitions a polling member may be consuming, and so when a revocation is complete.
 *
 * <p>The member's own report is not enough. It may still be applying an assignment that it received
 * after the one it reports, and it reports nothing about a partition that was assigned and revoked
 * between two of its heartbeats.
 *
 * <p>Any response may be lost without a sign: after a timeout, librdkafka repeats its request
 * unchanged. Only a report proves that an assignment has arrived. Not thread-safe.
 */
final class Reconciliation {

    private final Predicate<UUID> topicExists;

    /** The last report and every assignment sent since; null until a resumed member gets one. */
    private @Nullable Set<TopicIdPartition> held;

    /** What the member can own of its last report; null until a resumed member reports. */
    private @Nullable Set<TopicIdPartition> reported;

    /** Whether that report had other partitions too, so that it equals no assignment. */
    private boolean reportedOthers;

    /** The last assignment in a response; null before the first. */
    private @Nullable Set<TopicIdPartition> sent;

    /** The member's subscription at that time. */
    private @Nullable Subscription sentFor;

    private Reconciliation(Predicate<UUID> topicExists) {
        this.topicExists = topicExists;
    }

    /** For a member that joins, and so consumes nothing. */
    static Reconciliation ofJoiningMember(Predicate<UUID> topicExists) {
        Reconciliation joining = new Reconciliation(topicExists);
        joining.consumes(Set.of(), false);
        return joining;
    }

    /** For a member that an earlier coordinator may have sent any of its partitions. */
    static Reconciliation ofResumedMember(Predicate<UUID> topicExists) {
        return new Reconciliation(topicExists);
    }

    /**
     * The member reports that it consumes exactly {@code claims}. Those that it was not given are
     * not kept: a client can invent any number, and no memory limit counts them.
     */
    void reported(GroupMember member, Set<TopicIdPartition> claims) {
        Set<TopicIdPartition> owned = new HashSet<>();
        for (TopicIdPartition claim : claims) {
            if (member.assigned().containsKey(claim)
                    || member.revoking().containsKey(claim)
                    || (held != null && held.contains(claim))) {
                owned.add(claim);
            }
        }
        consumes(owned, owned.size() < claims.size());
    }

    private void consumes(Set<TopicIdPartition> owned, boolean others) {
        Set<TopicIdPartition> next = new HashSet<>(owned);
        if (sent != null) {
            next.addAll(sent);
        }
        held = next;
        reported = owned;
        reportedOthers = others;
    }

    private boolean hasReported(@Nullable Set<TopicIdPartition> assignment) {
        return reported != null && !reportedOthers && reported.equals(assignment);
    }

    /** The member has stopped consuming. */
    void stopped() {
        sent = null;
        consumes(Set.of(), false);
    }

    /** Whether the next response carries another assignment than the last one. */
    boolean hasNews(GroupMember member) {
        return !nextAssignment(member).equals(sent);
    }

    /**
     * The assignment for the next response, which counts as sent from here on.
     *
     * @param requested whether to send it even if the member has it
     * @return empty if the member has reported it
     */
    Optional<Set<TopicIdPartition>> send(GroupMember member, boolean requested) {
        Set<TopicIdPartition> assignment = nextAssignment(member);
        if (!requested && assignment.equals(sent) && hasReported(assignment)) {
            return Optional.empty();
        }
        Set<TopicIdPartition> next = held == null ? new HashSet<>(member.owned().keySet()) : held;
        next.addAll(assignment);
        held = next;
        sent = assignment;
        sentFor = member.info().subscription();
        return Optional.of(assignment);
    }

    /**
     * A client ignores an assignment that equals the one it has. If it lost the one in between, it
     * would never report, and the partitions of that one could not be released. It therefore gets
     * them, which are still its own, until it has reported them. That is not possible after it has
     * changed its subscription, because it may no longer look up those topics.
     */
    private Set<TopicIdPartition> nextAssignment(GroupMember member) {
        Set<TopicIdPartition> assigned = retained(member);
        if (sent == null
                || member.revoking().isEmpty()
                || !hasReported(assigned)
                || !member.info().subscription().equals(sentFor)) {
            return assigned;
        }
        Set<TopicIdPartition> assignment = new TreeSet<>(assigned);
        for (TopicIdPartition partition : member.revoking().keySet()) {
            if (sent.contains(partition) && mayConsume(partition)) {
                assignment.add(partition);
            }
        }
        return assignment;
    }

    /**
     * The member's partitions, during a revocation without those that it has not heard of. As in
     * Kafka, they follow when it has reported the revocation: some clients do not load the offsets
     * of partitions that arrive together with one.
     */
    private Set<TopicIdPartition> retained(GroupMember member) {
        if (held == null || !isRevoking(member)) {
            return member.assigned().keySet();
        }
        Set<TopicIdPartition> known = new TreeSet<>(member.assigned().keySet());
        known.retainAll(held);
        return known;
    }

    /** Whether {@code member} may still consume a partition that it must give up. */
    boolean isRevoking(GroupMember member) {
        return !member.revoking().isEmpty() && !hasRevoked(member);
    }

    /** What the member is to give up, although its target and its last response both have it. */
    Set<TopicIdPartition> needlessRevocations(ConsumerGroup group, String memberId) {
        Set<TopicIdPartition> partitions = new HashSet<>();
        group.member(memberId).ifPresent(member -> partitions.addAll(member.revoking().keySet()));
        partitions.retainAll(group.target().of(memberId));
        partitions.retainAll(sent == null ? Set.of() : sent);
        return partitions;
    }

    /** Whether {@code member} is revoking partitions and certainly consumes none of them. */
    boolean hasRevoked(GroupMember member) {
        return !member.revoking().isEmpty()
                && member.revoking().keySet().stream().noneMatch(this::mayConsume);
    }

    /** A client never reports a topic that was deleted before it could look up its name. */
    private boolean mayConsume(TopicIdPartition partition) {
        if (held == null || reported == null) {
            return true;
        }
        return reported.contains(partition)
                || (held.contains(partition) && topicExists.test(partition.topicId()));
    }

    /** Whether a revocation is in progress that the member may have no reason to report. */
    boolean needsReport(GroupMember member) {
        if (member.revoking().isEmpty()) {
            return false;
        }
        return reported == null
                || (hasReported(sent) && hasReported(retained(member)) && !hasRevoked(member));
    }
}
