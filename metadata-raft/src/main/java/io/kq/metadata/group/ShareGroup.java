package io.kq.metadata.group;

import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.protocol.TopicIdPartition;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A share group (KIP-932): its members consume the same partitions together. Immutable.
 *
 * @param topics the topics that it follows, by name. A partition that one of them gains starts at
 *     its beginning. Invariant: each of their partitions is in {@code starts}.
 * @param starts where it begins in each partition. They are keyed by topic id and removed only with
 *     the topic, so that a coordinator with old metadata cannot lose one.
 */
public record ShareGroup(
        String id,
        int epoch,
        String reason,
        PSortedMap<String, ShareGroupMember> members,
        PSortedMap<String, Topic> topics,
        PSortedMap<TopicIdPartition, ShareStart> starts)
        implements Group {

    /** In {@link #topics}, one that does not exist. */
    public static final Topic AWAITED = new Topic(new UUID(0, 0), 0);

    /** A group that has never had a member or an offset. */
    public static ShareGroup empty(String id) {
        return new ShareGroup(id, 0, "", TreePMap.empty(), TreePMap.empty(), TreePMap.empty());
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    @Override
    public ConsumerGroup asConsumer() {
        throw GroupTypes.mismatch(id, "share", "consumer");
    }

    @Override
    public ClassicGroup asClassic() {
        throw GroupTypes.mismatch(id, "share", "classic");
    }

    @Override
    public ShareGroup asShare() {
        return this;
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.onShare(this);
    }

    public Optional<ShareGroupMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    /** The topics that a member subscribes to, in order. */
    public Set<String> subscribedNames() {
        Set<String> names = new TreeSet<>();
        members.values().forEach(member -> names.addAll(member.profile().topicNames()));
        return names;
    }

    public ShareGroup inEpoch(int next, String why) {
        return new ShareGroup(id, next, why, members, topics, starts);
    }

    /** The group with a new or changed member. */
    public ShareGroup with(ShareGroupMember member) {
        return new ShareGroup(id, epoch, reason, members.plus(member.id(), member), topics, starts);
    }

    public ShareGroup without(String memberId) {
        return new ShareGroup(id, epoch, reason, members.minus(memberId), topics, starts);
    }

    public ShareGroup withTopics(Map<String, Topic> changed, Collection<String> removed) {
        return new ShareGroup(
                id, epoch, reason, members, topics.minusAll(removed).plusAll(changed), starts);
    }

    public ShareGroup withStarts(
            Map<TopicIdPartition, ShareStart> changed, Collection<TopicIdPartition> removed) {
        return new ShareGroup(
                id, epoch, reason, members, topics, starts.minusAll(removed).plusAll(changed));
    }
}
