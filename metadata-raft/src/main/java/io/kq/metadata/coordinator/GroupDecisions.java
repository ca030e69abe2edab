package io.kq.metadata.coordinator;

import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.CommitRule;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupChange;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.PatternMatches;
import io.kq.metadata.group.StreamsAdmission;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.GroupRemoved;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecord.OffsetsRemoved;
import io.kq.metadata.shard.ShardRecord.TopicsKnown;
import io.kq.metadata.streams.StreamsState;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Creates the operations on a shard's consumer groups and offsets, and checks the shard's limits.
 * Rule numbers in this package refer to docs/internals/groups.md.
 *
 * <p>An operation computes records and a response from a {@link ShardImage}, the current topics and
 * the limits, and changes none of them. Any thread may create one; it is decided on the
 * coordinator's loop. The only mutable state here is the cache of topic pattern matches.
 */
public final class GroupDecisions {

    /**
     * The most groups in one shard. Every voter keeps all groups in memory and reloads them after a
     * restart, so without a limit a client that uses a new group id for each run would exhaust the
     * heap of all voters.
     */
    static final int GROUPS_MAX = 25_000;

    private final Supplier<TopicIndex> topics;
    private final ShardLimits limits;
    private final IntSupplier metadataVersion;
    private final PatternMatches patterns = new PatternMatches();

    /**
     * Creates the decisions of one shard.
     *
     * @param topics supplies the current topics for each decision
     * @param metadataVersion the cluster's version, which limits the records that may be written
     */
    public GroupDecisions(
            Supplier<TopicIndex> topics, ShardLimits limits, IntSupplier metadataVersion) {
        this.topics = topics;
        this.limits = limits;
        this.metadataVersion = metadataVersion;
    }

    /** Creates the decisions of a shard without a shared heap or eviction. */
    public GroupDecisions(
            Supplier<TopicIndex> topics, LongSupplier offsetBytesMax, IntSupplier metadataVersion) {
        this(
                topics,
                new ShardLimits(offsetBytesMax, StoreHeap.UNLIMITED, () -> false, () -> true),
                metadataVersion);
    }

    /** Creates the decisions of a shard in a cluster at the latest {@code metadata.version}. */
    public GroupDecisions(Supplier<TopicIndex> topics, LongSupplier offsetBytesMax) {
        this(topics, offsetBytesMax, () -> FeatureLevel.METADATA_LATEST);
    }

    int metadataVersion() {
        return metadataVersion.getAsInt();
    }

    private static GroupImage existing(ShardImage image, String id) {
        return image.group(id).orElseThrow(() -> CoordinatorErrors.groupNotFound(id));
    }

    /**
     * Checks that the group exists, or that the shard has room for another one.
     *
     * @throws RejectedException FAILED_PRECONDITION if the shard has {@link #GROUPS_MAX} groups
     */
    static void requireRoom(ShardImage image, String id) {
        if (image.groups().size() >= GROUPS_MAX && image.group(id).isEmpty()) {
            throw CoordinatorErrors.tooManyGroups(GROUPS_MAX);
        }
    }

    /**
     * Checks the memory limit of groups and members, which is half that of committed offsets.
     *
     * @throws RejectedException LIMIT_EXCEEDED if the limit is reached
     */
    void requireMemory(ShardImage image) {
        long bytesMax = limits.limit(limits.members(image));
        if (image.groupBytes() >= bytesMax) {
            throw CoordinatorErrors.groupsTooLarge(bytesMax);
        }
    }

    /**
     * Checks the higher memory limit that applies to the existing members of classic groups. It is
     * 1.5 times that of {@link #requireMemory}, so that they can still rebalance in a full shard.
     *
     * @throws RejectedException LIMIT_EXCEEDED if the limit is reached
     */
    void requireReserve(ShardImage image) {
        long bytesMax = limits.limitWithReserve(limits.members(image), 2);
        if (image.groupBytes() >= bytesMax) {
            throw CoordinatorErrors.groupsTooLarge(bytesMax);
        }
    }

    public ShardLimits limits() {
        return limits;
    }

    /**
     * Returns the current topics, with a fresh limit on the regex matching that one operation may
     * do.
     */
    TopicIndex topics() {
        return patterns.lookup(topics.get());
    }

    PatternMatches patterns() {
        return patterns;
    }

    /** Returns the group after the change, with its new target assignment if it needs one. */
    ConsumerGroup after(GroupChange change) {
        return change.done(topics());
    }

    /**
     * Returns the records that update the group's {@link KnownTopics} after a change, if any. A
     * group stores the partition counts of its topics in order to recognize partitions that are
     * created later (rule 19).
     */
    List<ShardRecord> knownTopicsUpdate(GroupImage known, GroupChange change, ConsumerGroup after) {
        if (!change.remembersTopics(!known.topics().equals(KnownTopics.NONE))) {
            return knownTopicsRecords(known, KnownTopics.NONE);
        }
        return knownTopicsRecords(
                known, known.topics().after(after, topics()).without(change.goneTopics()));
    }

    /**
     * Returns the records that update the group's {@link KnownTopics} when no topic was deleted.
     */
    List<ShardRecord> knownTopicsUpdate(GroupImage known, ConsumerGroup after) {
        return known.topics().equals(KnownTopics.NONE)
                ? List.of()
                : knownTopicsRecords(known, known.topics().after(after, topics()));
    }

    /**
     * Stores {@code next}, and commits offset 0 for the partitions that were created since the last
     * update, so that no reset policy skips their records. These commits carry the time of the
     * group's last use, so they do not extend its retention.
     */
    private List<ShardRecord> knownTopicsRecords(GroupImage known, KnownTopics next) {
        if (next.equals(known.topics())) {
            return List.of();
        }
        Set<TopicIdPartition> newPartitions =
                new HashSet<>(known.topics().newPartitionsIn(next, topics()));
        newPartitions.removeAll(known.partitionsWithOffsets());
        List<ShardRecord> records = new ArrayList<>();
        records.add(new TopicsKnown(known.group().id(), next));
        if (!newPartitions.isEmpty()) {
            CommittedOffset first =
                    new CommittedOffset(
                            0,
                            -1,
                            "",
                            known.lastUsedMillis(),
                            OffsetAuthor.COORDINATOR.storedAt(metadataVersion()));
            Map<TopicIdPartition, CommittedOffset> initialOffsets = new HashMap<>();
            newPartitions.forEach(partition -> initialOffsets.put(partition, first));
            records.add(new OffsetsCommitted(known.group().id(), initialOffsets));
        }
        return Collections.unmodifiableList(records);
    }

    /**
     * Adds a member or updates its subscription and settings. Replies with the resulting member.
     */
    public GroupOperation<GroupMember> join(Membership membership) {
        return new GroupOperation<>() {
            @Override
            public String groupId() {
                return membership.groupId();
            }

            @Override
            public void addTo(GroupChange change) {
                if (membership.known() && !change.has(membership.memberId())) {
                    throw CoordinatorErrors.gone(
                            change.before(), membership.memberId(), membership.info().instanceId());
                }
                change.requirePatternLimits(membership.memberId(), membership.info(), topics());
                change.join(membership.memberId(), membership.info(), membership.streams());
                change.joinedWith(membership.resetsOffsets());
            }

            @Override
            public void requireCompatible(Group group) {
                if (group instanceof ClassicGroup other
                        && !other.isEmpty()
                        && !membership.known()) {
                    throw membership.streams().isPresent()
                            ? StreamsAdmission.otherProtocol(other.id(), "classic")
                            : CoordinatorErrors.classicGroup(other);
                }
            }

            // A member that reconnects, or replaces a static one, needs no more memory unless its
            // subscription has changed.
            @Override
            public boolean mayGrow(ConsumerGroup group) {
                MemberInfo info = membership.info();
                return group.members().values().stream()
                        .filter(member ->
                                member.id().equals(membership.memberId())
                                        || (info.isStatic()
                                                && info.instanceId()
                                                        .equals(member.info().instanceId())))
                        .noneMatch(
                                member -> member.info().subscription().equals(info.subscription()));
            }

            @Override
            public GroupMember reply(ConsumerGroup after) {
                return after.member(membership.memberId())
                        .orElseThrow(() ->
                                CoordinatorErrors.gone(
                                        after,
                                        membership.memberId(),
                                        membership.info().instanceId()));
            }
        };
    }

    /**
     * Removes members that left or whose sessions expired (rule 2). Unknown ids are ignored.
     *
     * @param reason the reason, as text for operators
     */
    public GroupOperation<Boolean> leave(String groupId, Set<String> memberIds, String reason) {
        return change(groupId, change -> memberIds.forEach(id -> change.leave(id, reason)));
    }

    /**
     * Records that a member has stopped consuming the partitions that assignment {@code version}
     * revoked. Only then may another member get them (rule 6).
     */
    public GroupOperation<Boolean> released(String groupId, String memberId, int version) {
        return change(
                groupId,
                change -> {
                    if (!change.has(memberId)) {
                        throw CoordinatorErrors.unknownMember(groupId, memberId);
                    }
                    change.released(memberId, version);
                });
    }

    /** Updates the state of a streams group for one of its members. Ignores any other caller. */
    public GroupOperation<Boolean> changeStreams(
            String groupId, String memberId, UnaryOperator<StreamsState> update) {
        return change(
                groupId,
                change -> {
                    if (change.has(memberId)) {
                        change.updateStreams(update);
                    }
                });
    }

    /**
     * Cancels the revocation of partitions that the member has not been told to revoke yet (rule
     * 6). It is ignored unless {@code version} is the member's current assignment version.
     */
    public GroupOperation<Boolean> cancelRevocation(
            String groupId, String memberId, int version, Set<TopicIdPartition> partitions) {
        return change(groupId, change -> change.cancelRevocation(memberId, version, partitions));
    }

    /** Computes the target assignment that was delayed, unless another change has done so. */
    GroupOperation<Boolean> assign(String groupId) {
        return change(groupId, change -> {});
    }

    private static GroupOperation<Boolean> change(String groupId, Consumer<GroupChange> mutation) {
        return new GroupOperation<>() {
            @Override
            public String groupId() {
                return groupId;
            }

            @Override
            public void addTo(GroupChange change) {
                mutation.accept(change);
            }

            @Override
            public Boolean reply(ConsumerGroup after) {
                return true;
            }
        };
    }

    /**
     * Updates a group after topics were created, expanded or deleted, which may start a new epoch
     * (rule 10). Offsets belong to a topic id, so those of deleted topics are removed (rule 13).
     */
    public GroupOperation<Boolean> topicsChanged(String groupId, Set<UUID> deletedTopicIds) {
        return new GroupOperation<>() {
            @Override
            public String groupId() {
                return groupId;
            }

            @Override
            public void addTo(GroupChange change) {
                change.topicsGone(deletedTopicIds); // every change checks for new topics
            }

            @Override
            public List<ShardRecord> additionalRecords(GroupImage known) {
                List<TopicIdPartition> orphaned =
                        known.partitionsWithOffsets().stream()
                                .filter(partition -> deletedTopicIds.contains(partition.topicId()))
                                .toList();
                return orphaned.isEmpty()
                        ? List.of()
                        : List.of(new OffsetsRemoved(groupId, Set.copyOf(orphaned)));
            }

            @Override
            public Boolean reply(ConsumerGroup after) {
                return true;
            }
        };
    }

    /**
     * Commits a member's offsets. Only a partition's owner may commit, so that a former owner
     * cannot overwrite its successor's offset (rule 11). Replies with an error for each rejected
     * partition, and an empty value for each accepted one.
     */
    public ShardOperation<Map<TopicIdPartition, Optional<RejectedException>>> commit(
            String groupId, String memberId, int epoch, Map<TopicIdPartition, Commit> commits) {
        return ShardOperation.overtakingMembershipChanges((image, nowMillis) -> {
            ConsumerGroup group = image.groupOrEmpty(groupId).consumerGroup();
            OffsetMemoryCheck room = room(image, groupId);
            Map<TopicIdPartition, Optional<RejectedException>> outcomes = new HashMap<>();
            Map<TopicIdPartition, CommittedOffset> accepted = new HashMap<>();
            commits.forEach((partition, requested) -> {
                CommittedOffset offset = requested.at(nowMillis);
                Optional<RejectedException> refusal =
                        refusal(group, memberId, epoch, partition)
                                .or(() -> room.take(partition, offset));
                outcomes.put(partition, refusal);
                if (refusal.isEmpty()) {
                    accepted.put(partition, offset);
                }
            });
            return new Decided<>(committed(groupId, accepted), outcomes);
        });
    }

    OffsetMemoryCheck room(ShardImage image, String groupId) {
        return new OffsetMemoryCheck(image, groupId, limits);
    }

    private static List<ShardRecord> committed(
            String groupId, Map<TopicIdPartition, CommittedOffset> accepted) {
        return accepted.isEmpty() ? List.of() : List.of(new OffsetsCommitted(groupId, accepted));
    }

    private static Optional<RejectedException> refusal(
            ConsumerGroup group, String memberId, int epoch, TopicIdPartition partition) {
        return switch (CommitRule.judge(group, memberId, epoch, partition)) {
            case TAKEN -> Optional.empty();
            case UNKNOWN_MEMBER ->
                    Optional.of(CoordinatorErrors.unknownMember(group.id(), memberId));
            case OTHER_EPOCH ->
                    Optional.of(
                            new RejectedException(
                                    ErrorCode.FENCED_MEMBER_EPOCH,
                                    "the member did not own the partition in member epoch "
                                            + epoch));
            case NOT_OWNED ->
                    Optional.of(
                            new RejectedException(
                                    ErrorCode.FENCED_MEMBER_EPOCH,
                                    "the member does not own the partition"));
        };
    }

    /**
     * An offset as a client commits it, before the coordinator adds the timestamp.
     *
     * @param offset see {@link CommittedOffset}
     * @param leaderEpoch the epoch of the record before the offset, or -1 if unknown
     */
    public record Commit(long offset, int leaderEpoch, String metadata, OffsetAuthor author) {
        public Commit {
            if (leaderEpoch < -1) {
                throw new IllegalArgumentException(
                        "offset " + offset + ", leader epoch " + leaderEpoch);
            }
        }

        /** Creates a commit whose author is unknown. */
        public Commit(long offset, int leaderEpoch, String metadata) {
            this(offset, leaderEpoch, metadata, OffsetAuthor.UNKNOWN);
        }

        CommittedOffset at(long nowMillis) {
            return new CommittedOffset(offset, leaderEpoch, metadata, nowMillis, author);
        }
    }

    /**
     * Sets offsets for an administrator, and creates the group if necessary (rule 1). The group
     * must be empty, because its members would overwrite the offsets (rule 13).
     *
     * @param validateOnly runs the checks and writes nothing
     */
    public ShardOperation<Boolean> setOffsets(
            String groupId, Map<TopicIdPartition, Commit> offsets, boolean validateOnly) {
        return (image, nowMillis) -> {
            requireRoom(image, groupId);
            OffsetMemoryCheck room = room(image, groupId);
            requireEmpty(image.groupOrEmpty(groupId).group());
            Map<TopicIdPartition, CommittedOffset> set = new HashMap<>();
            Set<UUID> ids = new HashSet<>();
            offsets.forEach((partition, requested) -> {
                CommittedOffset offset = requested.at(nowMillis);
                room.take(partition, offset)
                        .ifPresent(full -> {
                            throw full;
                        });
                set.put(partition, offset);
                ids.add(partition.topicId());
            });
            GroupImage known = image.groupOrEmpty(groupId);
            List<ShardRecord> records = new ArrayList<>();
            if (known.group() instanceof ConsumerGroup) {
                records.addAll(
                        knownTopicsRecords(known, known.topics().afterOffsetsOf(ids, topics())));
            }
            if (!records.isEmpty()) {
                requireMemory(image);
            }
            if (validateOnly) {
                return new Decided<>(List.of(), false);
            }
            records.addAll(committed(groupId, set));
            return new Decided<>(records, !set.isEmpty());
        };
    }

    /** Deletes offsets of an empty group (rule 13). Replies with the partitions that had one. */
    public ShardOperation<Set<TopicIdPartition>> deleteOffsets(
            String groupId, Set<TopicIdPartition> partitions) {
        return (image, nowMillis) -> {
            GroupImage known = existing(image, groupId);
            known.requireCommittedOffsets();
            requireEmpty(known.group());
            Set<TopicIdPartition> present =
                    Set.copyOf(partitions.stream().filter(known.offsets()::containsKey).toList());
            return new Decided<>(
                    present.isEmpty() ? List.of() : List.of(new OffsetsRemoved(groupId, present)),
                    present);
        };
    }

    /** Deletes an empty group and its offsets (rules 13 and 14). */
    public ShardOperation<Boolean> delete(String groupId) {
        return (image, nowMillis) -> {
            requireEmpty(existing(image, groupId).group());
            return new Decided<>(List.of(new GroupRemoved(groupId)), true);
        };
    }

    /**
     * Deletes a group that has been unused for {@code retention} (rule 14). Replies whether it did.
     */
    public ShardOperation<Boolean> expire(String groupId, Duration retention) {
        return (image, nowMillis) -> {
            boolean expired =
                    image.group(groupId)
                            .filter(group -> group.isAbandoned(retention, nowMillis))
                            .isPresent();
            return new Decided<>(expired ? List.of(new GroupRemoved(groupId)) : List.of(), expired);
        };
    }

    static void requireEmpty(Group group) {
        if (!group.isEmpty()) {
            throw CoordinatorErrors.notEmpty(group);
        }
    }
}
