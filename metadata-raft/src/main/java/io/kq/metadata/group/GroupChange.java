package io.kq.metadata.group;

import io.kq.metadata.assignor.Assignor;
import io.kq.metadata.assignor.Assignors;
import io.kq.metadata.assignor.GroupSpec;
import io.kq.metadata.assignor.GroupSpec.MemberSpec;
import io.kq.metadata.assignor.TargetAssignment;
import io.kq.metadata.streams.StreamsJoin;
import io.kq.metadata.streams.StreamsState;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Several things that happen to a group, and the group after them. The target is made once for all
 * of them, so that many members that join at the same time cost one assignment. Single thread,
 * single use.
 */
public final class GroupChange {

    private final ConsumerGroup before;
    private final SortedMap<String, GroupMember> members;
    private TargetAssignment target;
    private final List<String> reasons = new ArrayList<>();
    private final Set<UUID> goneTopics = new HashSet<>();
    private boolean joinedWithReset;
    private boolean joinedWithoutReset;
    private Optional<StreamsState> streams;
    private Duration initialDelay = Duration.ZERO;

    public GroupChange(ConsumerGroup before) {
        this.before = before;
        this.members = new TreeMap<>(before.members());
        this.target = before.target();
        this.streams = before.streams();
        if (before.isAssignmentDelayed()) {
            reasons.add(before.reason().substring(ConsumerGroup.DELAYED.length()));
        }
    }

    /**
     * A member joins, or says something else of itself than before. Who has the {@code
     * group.instance.id} of another one takes that one's place, share and partitions: that one is
     * no member any more (rule 5).
     */
    public GroupChange join(String memberId, MemberInfo info) {
        return join(memberId, info, Optional.empty());
    }

    /** The same for a member that may bring a topology; see {@link StreamsAdmission#admit}. */
    public GroupChange join(String memberId, MemberInfo info, Optional<StreamsJoin> join) {
        streams = StreamsAdmission.admit(before.id(), streams, members.size(), info, join);
        initialDelay = join.map(StreamsJoin::initialDelay).orElse(initialDelay);
        GroupMember known = members.get(memberId);
        GroupMember replaced = known == null ? instance(info.instanceId()) : null;
        if (known != null) {
            anewIf(!known.info().wantsTheSameAs(info), memberId + " subscribed otherwise");
            members.put(memberId, known.with(info));
        } else if (replaced != null) {
            members.remove(replaced.id());
            anewIf(
                    !replaced.info().wantsTheSameAs(info),
                    memberId + " took the place of " + replaced.id());
            members.put(memberId, replaced.replacedBy(memberId, info, before.epoch()));
            inherit(replaced.id(), memberId);
        } else {
            anewIf(true, memberId + " joined");
            members.put(memberId, GroupMember.joining(memberId, info));
        }
        return this;
    }

    /** Notes whether a member that joined applies its reset policy to new partitions. */
    public void joinedWith(boolean resetsOffsets) {
        joinedWithReset |= resetsOffsets;
        joinedWithoutReset |= !resetsOffsets;
    }

    /**
     * Whether the group remembers its topics after this change (rule 19). It starts to when a
     * member joins that needs it, and stops when one that does not is the first in an empty group.
     *
     * @param did whether it remembers any now
     */
    public boolean remembersTopics(boolean did) {
        if (streams.isPresent()) {
            return false; // The application's own reset policy applies.
        }
        return joinedWithoutReset || (did && !(joinedWithReset && before.members().isEmpty()));
    }

    /** Updates the state of a streams group. Has no effect in another group. */
    public GroupChange updateStreams(UnaryOperator<StreamsState> update) {
        streams = streams.map(update);
        return this;
    }

    /** How long the first assignment waits, if this change starts a streams group. */
    public Duration initialDelay() {
        return before.isEmpty() && !members.isEmpty() && streams.isPresent()
                ? initialDelay
                : Duration.ZERO;
    }

    /** The group before all this. */
    public ConsumerGroup before() {
        return before;
    }

    /** Whether it is a member by now. */
    public boolean has(String memberId) {
        return members.containsKey(memberId);
    }

    /** The members after the changes so far. */
    public Set<String> memberIds() {
        return Collections.unmodifiableSet(members.keySet());
    }

    /** See {@link PatternLimits#require}. */
    public void requirePatternLimits(String memberId, MemberInfo info, TopicIndex topics) {
        PatternLimits.require(members.values(), memberId, info, topics);
    }

    private void anewIf(boolean different, String reason) {
        if (different) {
            reasons.add(reason);
        }
    }

    /** The first one, and how many more there are. */
    private String reason() {
        return reasons.get(0)
                + (reasons.size() > 1 ? " (and " + (reasons.size() - 1) + " more)" : "");
    }

    private @Nullable GroupMember instance(String instanceId) {
        for (GroupMember member : members.values()) {
            if (!instanceId.isEmpty() && member.info().instanceId().equals(instanceId)) {
                return member;
            }
        }
        return null;
    }

    private void inherit(String from, String to) {
        Map<String, Set<TopicIdPartition>> shares = new HashMap<>(target.byMember());
        Set<TopicIdPartition> share = shares.remove(from);
        shares.put(to, share == null ? Set.of() : share);
        target = new TargetAssignment(shares);
    }

    /**
     * A member has left, or is taken for dead: what it owned is free at once (rule 2).
     *
     * @param how for people, such as "left"
     */
    public GroupChange leave(String memberId, String how) {
        anewIf(members.remove(memberId) != null, memberId + " " + how);
        return this;
    }

    /**
     * A member has done what it was told in {@code version}: it reads nothing any more of what it
     * had to release. A word about an older version says nothing of the present one (rule 6).
     */
    public GroupChange released(String memberId, int version) {
        GroupMember member = members.get(memberId);
        if (member != null && member.version() == version) {
            members.put(memberId, member.released());
        }
        return this;
    }

    /**
     * Cancels the revocation of partitions that a member has not been told of (rule 6). Those that
     * are not in its target are revoked again. Ignored unless {@code version} is its current one.
     */
    public GroupChange cancelRevocation(
            String memberId, int version, Set<TopicIdPartition> partitions) {
        GroupMember member = members.get(memberId);
        if (member != null && member.version() == version) {
            Map<TopicIdPartition, Integer> revoking = new HashMap<>(member.revoking());
            revoking.keySet().removeAll(partitions);
            Map<TopicIdPartition, Integer> assigned = member.owned();
            assigned.keySet().removeAll(revoking.keySet());
            members.put(memberId, member.with(member.epoch(), assigned, revoking));
        }
        return this;
    }

    /** Topics are gone for good. */
    public GroupChange topicsGone(Set<UUID> topicIds) {
        goneTopics.addAll(topicIds);
        return this;
    }

    /** All those that are. */
    public Set<UUID> goneTopics() {
        return Collections.unmodifiableSet(goneTopics);
    }

    /** The group afterwards; the same one if nothing has happened. */
    public ConsumerGroup done(TopicIndex topics) {
        GroupSpec spec = spec(topics);
        Map<UUID, Integer> counts = spec.partitionCounts();
        Optional<StreamsChange> tasks = streamsChange(topics, counts);
        if (tasks.isPresent()) {
            return reasons.isEmpty()
                    ? tasks.get().kept(before.epoch(), before.reason())
                    : tasks.get().assigned(before.epoch() + 1, reason());
        }
        ConsumerGroup next = group(before.epoch(), before.reason(), counts, target);
        if (!reasons.isEmpty()) {
            Assignor assignor = Assignors.of(next.assignor()).orElseThrow();
            next = group(before.epoch() + 1, reason(), counts, assignor.assign(spec));
        }
        return handedOver(next);
    }

    /**
     * The group afterwards if its assignment has to wait: it keeps its epoch and what is still
     * valid of its target. Empty if no assignment is needed. {@link #done} may follow.
     */
    public Optional<ConsumerGroup> delayed(TopicIndex topics) {
        GroupSpec spec = spec(topics);
        Optional<StreamsChange> tasks = streamsChange(topics, spec.partitionCounts());
        if (reasons.isEmpty()) {
            return Optional.empty();
        }
        String reason = ConsumerGroup.DELAYED + reasons.get(0);
        if (tasks.isPresent()) {
            // The first members need an epoch: 0 would mean that they are still joining.
            int epoch = before.isEmpty() ? before.epoch() + 1 : before.epoch();
            return Optional.of(tasks.get().kept(epoch, reason));
        }
        TargetAssignment kept = stillSubscribed(spec.members());
        return Optional.of(handedOver(group(before.epoch(), reason, spec.partitionCounts(), kept)));
    }

    /** Empty unless it is a streams group, which has further reasons for an assignment. */
    private Optional<StreamsChange> streamsChange(TopicIndex topics, Map<UUID, Integer> counts) {
        Optional<StreamsChange> change =
                streams.map(state -> new StreamsChange(before, state, members, topics, counts));
        change.flatMap(StreamsChange::reason).ifPresent(why -> anewIf(reasons.isEmpty(), why));
        return change;
    }

    /** The assignor's input. Changed topics are one more reason for an assignment. */
    private GroupSpec spec(TopicIndex topics) {
        SortedMap<String, MemberSpec> specs = new TreeMap<>();
        Map<UUID, Integer> counts = new TreeMap<>();
        SubscribedTopics subscriptions = new SubscribedTopics(topics);
        boolean holdsHidden = false;
        for (GroupMember member : members.values()) {
            SortedMap<UUID, Integer> subscribed = subscriptions.of(member.info());
            holdsHidden |=
                    member.info().aclClient().isPresent()
                            && target.of(member.id()).stream()
                                    .anyMatch(one -> !subscribed.containsKey(one.topicId()));
            counts.putAll(subscribed);
            specs.put(
                    member.id(),
                    new MemberSpec(
                            member.info().instanceId(),
                            subscribed.keySet(),
                            target.of(member.id()),
                            member.assigned()));
        }
        anewIf(
                reasons.isEmpty() && !counts.equals(before.partitionCounts()),
                "its topics are other ones, or have more partitions");
        anewIf(
                reasons.isEmpty() && holdsHidden,
                "a member may no longer describe one of its topics");
        return new GroupSpec(specs, counts);
    }

    private ConsumerGroup handedOver(ConsumerGroup next) {
        SortedMap<String, GroupMember> moved = new TreeMap<>(members);
        HandOver.proceed(next, moved);
        return new ConsumerGroup(
                next.id(),
                next.epoch(),
                next.reason(),
                next.partitionCounts(),
                moved,
                next.target());
    }

    /** A member must not keep a topic that it has unsubscribed from, or that is deleted. */
    private static TargetAssignment stillSubscribed(SortedMap<String, MemberSpec> specs) {
        Map<String, Set<TopicIdPartition>> kept = new HashMap<>();
        specs.forEach((memberId, spec) -> {
            Set<TopicIdPartition> partitions = new TreeSet<>(spec.target());
            partitions.removeIf(partition -> !spec.topics().contains(partition.topicId()));
            kept.put(memberId, partitions);
        });
        return new TargetAssignment(kept);
    }

    private ConsumerGroup group(
            int epoch, String reason, Map<UUID, Integer> counts, TargetAssignment shares) {
        return new ConsumerGroup(before.id(), epoch, reason, counts, members, shares);
    }
}
