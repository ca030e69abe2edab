package io.kq.client.admin;

import io.kq.protocol.TopicPartition;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A consumer group with its members and offsets.
 *
 * @param epoch the group epoch, which increases with every rebalance
 * @param reason the cause of the last rebalance
 * @param offsets the committed offsets
 * @param streams present for a streams group
 */
public record GroupDescription(
        GroupListing listing,
        int epoch,
        String reason,
        String assignor,
        List<Member> members,
        SortedMap<TopicPartition, Offset> offsets,
        Optional<StreamsDescription> streams) {
    /** Describes a group that is not a streams group. */
    public GroupDescription(
            GroupListing listing,
            int epoch,
            String reason,
            String assignor,
            List<Member> members,
            SortedMap<TopicPartition, Offset> offsets) {
        this(listing, epoch, reason, assignor, members, offsets, Optional.empty());
    }

    public GroupDescription {
        members = List.copyOf(members);
        offsets = Collections.unmodifiableSortedMap(new TreeMap<>(offsets));
    }

    /**
     * A member of the group.
     *
     * @param instanceId its {@code group.instance.id}; empty unless it is a static member
     * @param assigned the partitions that it may read
     * @param revoking the partitions that it has been asked to release
     * @param target its target assignment
     */
    public record Member(
            String memberId,
            String instanceId,
            String clientId,
            String host,
            int epoch,
            SortedSet<TopicPartition> assigned,
            SortedSet<TopicPartition> revoking,
            SortedSet<TopicPartition> target,
            Set<String> topics,
            String topicPattern) {
        public Member {
            assigned = Collections.unmodifiableSortedSet(new TreeSet<>(assigned));
            revoking = Collections.unmodifiableSortedSet(new TreeSet<>(revoking));
            target = Collections.unmodifiableSortedSet(new TreeSet<>(target));
            topics = Collections.unmodifiableSet(new TreeSet<>(topics));
        }
    }

    /**
     * A committed offset.
     *
     * @param offset the offset of the next record to read
     * @param author CLIENT, MIRROR or COORDINATOR; empty if it was not recorded, as for a client's
     *     commit in a topic that was never mirrored
     */
    public record Offset(
            long offset,
            OptionalInt leaderEpoch,
            String metadata,
            Instant committedAt,
            String author) {

        /** An offset whose author was not recorded. */
        public Offset(long offset, OptionalInt leaderEpoch, String metadata, Instant committedAt) {
            this(offset, leaderEpoch, metadata, committedAt, "");
        }
    }

    /** Returns the member that is assigned the partition, or is still revoking it. */
    public Optional<Member> owner(TopicPartition partition) {
        return members.stream()
                .filter(member ->
                        member.assigned().contains(partition)
                                || member.revoking().contains(partition))
                .findFirst();
    }

    /** Returns all partitions that have an owner or a committed offset. */
    public SortedSet<TopicPartition> partitions() {
        SortedSet<TopicPartition> all = new TreeSet<>(offsets.keySet());
        for (Member member : members) {
            all.addAll(member.assigned());
            all.addAll(member.revoking());
        }
        return all;
    }

    /** Returns the committed offsets without their metadata. */
    public Map<TopicPartition, Long> committed() {
        Map<TopicPartition, Long> committed = new TreeMap<>();
        offsets.forEach((partition, at) -> committed.put(partition, at.offset()));
        return committed;
    }
}
