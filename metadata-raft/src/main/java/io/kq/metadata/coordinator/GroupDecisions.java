package io.kq.metadata.coordinator;

import io.kq.metadata.classic.ClassicProtocol;
import io.kq.metadata.coordinator.ShardOperation.Decided;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.CommitRule;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.GroupChange;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.HandOver;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.PatternMatches;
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
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.ArrayList;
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

/** What a coordinator does about its groups (docs/internals/groups.md). Pure but for the topics. */
public final class GroupDecisions {

    /**
     * Of one shard. Its voters keep all of them in memory, and have them there again after a start:
     * whoever makes a new one each time he reads would end them all.
     */
    static final int GROUPS_MAX = 25_000;

    private final Supplier<TopicIndex> topics;
    private final ShardLimits limits;
    private final IntSupplier metadataVersion;
    private final ClassicProtocol classic;
    private final PatternMatches patterns = new PatternMatches();

    /**
     * Decisions over all groups of a shard.
     *
     * @param topics as they are when something is decided
     * @param metadataVersion the cluster's, which limits the records that may be written
     */
    public GroupDecisions(
            Supplier<TopicIndex> topics,
            ShardLimits limits,
            IntSupplier metadataVersion,
            ClassicProtocol classic) {
        this.topics = topics;
        this.limits = limits;
        this.metadataVersion = metadataVersion;
        this.classic = classic;
    }

    /** The same for a shard without a shared heap or eviction. */
    public GroupDecisions(
            Supplier<TopicIndex> topics,
            LongSupplier offsetBytesMax,
            IntSupplier metadataVersion,
            ClassicProtocol classic) {
        this(
                topics,
                new ShardLimits(offsetBytesMax, StoreHeap.UNLIMITED, () -> false, () -> true),
                metadataVersion,
                classic);
    }

    /** The same for a cluster at the latest {@code metadata.version}. */
    public GroupDecisions(Supplier<TopicIndex> topics, LongSupplier offsetBytesMax) {
        this(topics, offsetBytesMax, () -> FeatureLevel.METADATA_LATEST, ClassicProtocol.STRICT);
    }

    int metadataVersion() {
        return metadataVersion.getAsInt();
    }

    ClassicProtocol classic() {
        return classic;
    }

    private static GroupImage existing(ShardImage image, String id) {
        return image.group(id).orElseThrow(() -> CoordinatorRefusals.groupNotFound(id));
    }

    /**
     * Does nothing if the group is there, or may be made.
     *
     * @throws RejectedException FAILED_PRECONDITION
     */
    static void requireRoom(ShardImage image, String id) {
        if (image.groups().size() >= GROUPS_MAX && image.group(id).isEmpty()) {
            throw CoordinatorRefusals.tooManyGroups(GROUPS_MAX);
        }
    }

    /**
     * Groups and members may take half as much memory as committed offsets.
     *
     * @throws RejectedException LIMIT_EXCEEDED: they take that much already
     */
    void requireMemory(ShardImage image) {
        long bytesMax = limits.limit(limits.members(image));
        if (image.groupBytes() >= bytesMax) {
            throw CoordinatorRefusals.groupsTooLarge(bytesMax);
        }
    }

    /**
     * Members of classic groups may exceed that limit by half, so that they can still rebalance.
     *
     * @throws RejectedException LIMIT_EXCEEDED: that reserve is used up too
     */
    void requireReserve(ShardImage image) {
        long bytesMax = limits.limitWithReserve(limits.members(image), 2);
        if (image.groupBytes() >= bytesMax) {
            throw CoordinatorRefusals.groupsTooLarge(bytesMax);
        }
    }

    public ShardLimits limits() {
        return limits;
    }

    /** Topics as they are now, with the matching budget of one decision. */
    TopicIndex topics() {
        return patterns.lookup(topics.get());
    }

    PatternMatches patterns() {
        return patterns;
    }

    /** The group after all that happened to it. */
    ConsumerGroup after(GroupChange change) {
        return change.done(topics(), HandOver.STRICT);
    }

    /** What a group that has changed knows of topics now, if that is news (rule 19). */
    List<ShardRecord> lookAtTopics(GroupImage known, GroupChange change, ConsumerGroup after) {
        if (!change.remembersTopics(!known.topics().equals(KnownTopics.NONE))) {
            return topicsKnown(known, KnownTopics.NONE);
        }
        return topicsKnown(
                known, known.topics().after(after, topics()).without(change.goneTopics()));
    }

    /** The same after a change in which no topic is gone. */
    List<ShardRecord> lookAtTopics(GroupImage known, ConsumerGroup after) {
        return known.topics().equals(KnownTopics.NONE)
                ? List.of()
                : topicsKnown(known, known.topics().after(after, topics()));
    }

    /**
     * Partitions that were made since the group looked the last time begin at their first record,
     * whoever reads them, and whenever. It is no sign that somebody needs the group.
     */
    private List<ShardRecord> topicsKnown(GroupImage known, KnownTopics next) {
        if (next.equals(known.topics())) {
            return List.of();
        }
        Set<TopicIdPartition> made = new HashSet<>(known.topics().madeUntil(next, topics()));
        made.removeAll(known.partitionsWithOffsets());
        List<ShardRecord> records = new ArrayList<>();
        records.add(new TopicsKnown(known.group().id(), next));
        if (!made.isEmpty()) {
            CommittedOffset first =
                    new CommittedOffset(
                            0,
                            -1,
                            "",
                            known.lastUsedMillis(),
                            OffsetAuthor.COORDINATOR.storedAt(metadataVersion()));
            Map<TopicIdPartition, CommittedOffset> begun = new HashMap<>();
            made.forEach(partition -> begun.put(partition, first));
            records.add(new OffsetsCommitted(known.group().id(), begun));
        }
        return records;
    }

    /** A member joins, or says something else of itself; told what it is. */
    public GroupOperation<GroupMember> join(Membership membership) {
        return new GroupOperation<>() {
            @Override
            public String groupId() {
                return membership.groupId();
            }

            @Override
            public void addTo(GroupChange change) {
                if (membership.known() && !change.has(membership.memberId())) {
                    throw CoordinatorRefusals.gone(
                            change.before(), membership.memberId(), membership.info().instanceId());
                }
                change.requirePatternLimits(membership.memberId(), membership.info(), topics());
                change.join(membership.memberId(), membership.info());
                change.joinedWith(membership.resetsOffsets());
            }

            @Override
            public void requireCompatible(Group group) {
                if (group instanceof ClassicGroup other
                        && !other.isEmpty()
                        && !membership.known()) {
                    throw CoordinatorRefusals.classicGroup(other);
                }
            }

            /** A member that reconnects, or replaces a static one, takes nothing more. */
            @Override
            public boolean mayGrow(ConsumerGroup group) {
                MemberInfo info = membership.info();
                return group.members().values().stream()
                        .filter(
                                member ->
                                        member.id().equals(membership.memberId())
                                                || (info.isStatic()
                                                        && info.instanceId()
                                                                .equals(
                                                                        member.info()
                                                                                .instanceId())))
                        .noneMatch(
                                member -> member.info().subscription().equals(info.subscription()));
            }

            @Override
            public GroupMember reply(ConsumerGroup after) {
                return after.member(membership.memberId())
                        .orElseThrow(
                                () ->
                                        CoordinatorRefusals.gone(
                                                after,
                                                membership.memberId(),
                                                membership.info().instanceId()));
            }
        };
    }

    /**
     * Members have left, or are taken for dead (rule 2). Those that are gone already are passed
     * over.
     *
     * @param how for people
     */
    public GroupOperation<Boolean> leave(String groupId, Set<String> memberIds, String how) {
        return change(groupId, change -> memberIds.forEach(id -> change.leave(id, how)));
    }

    /** A member reads no more of what it was told to release in {@code version} (rule 6). */
    public GroupOperation<Boolean> released(String groupId, String memberId, int version) {
        return change(
                groupId,
                change -> {
                    if (!change.has(memberId)) {
                        throw CoordinatorRefusals.unknownMember(groupId, memberId);
                    }
                    change.released(memberId, version);
                });
    }

    /** Computes the target assignment that was delayed, unless another change has done so. */
    GroupOperation<Boolean> assign(String groupId) {
        return change(groupId, change -> {});
    }

    private static GroupOperation<Boolean> change(String groupId, Consumer<GroupChange> what) {
        return new GroupOperation<>() {
            @Override
            public String groupId() {
                return groupId;
            }

            @Override
            public void addTo(GroupChange change) {
                what.accept(change);
            }

            @Override
            public Boolean reply(ConsumerGroup after) {
                return true;
            }
        };
    }

    /**
     * Topics have come, grown or gone (rule 10); offsets of those that are gone go too (rule 13).
     */
    public GroupOperation<Boolean> topicsChanged(String groupId, Set<UUID> gone) {
        return new GroupOperation<>() {
            @Override
            public String groupId() {
                return groupId;
            }

            @Override
            public void addTo(GroupChange change) {
                change.topicsGone(gone); // the others are looked at whenever a change is decided
            }

            @Override
            public List<ShardRecord> besides(GroupImage known) {
                List<TopicIdPartition> lost =
                        known.partitionsWithOffsets().stream()
                                .filter(partition -> gone.contains(partition.topicId()))
                                .toList();
                return lost.isEmpty()
                        ? List.of()
                        : List.of(new OffsetsRemoved(groupId, Set.copyOf(lost)));
            }

            @Override
            public Boolean reply(ConsumerGroup after) {
                return true;
            }
        };
    }

    /**
     * A member commits (rule 11). Each partition has an outcome of its own: empty, it was taken.
     */
    public ShardOperation<Map<TopicIdPartition, Optional<RejectedException>>> commit(
            String groupId, String memberId, int epoch, Map<TopicIdPartition, Commit> commits) {
        return ShardOperation.beside(
                (image, nowMillis) -> {
                    ConsumerGroup group = image.groupOrEmpty(groupId).consumerGroup();
                    OffsetRoom room = room(image, groupId);
                    Map<TopicIdPartition, Optional<RejectedException>> outcomes = new HashMap<>();
                    Map<TopicIdPartition, CommittedOffset> taken = new HashMap<>();
                    commits.forEach(
                            (partition, said) -> {
                                CommittedOffset offset = said.at(nowMillis);
                                Optional<RejectedException> refusal =
                                        refusal(group, memberId, epoch, partition)
                                                .or(() -> room.take(partition, offset));
                                outcomes.put(partition, refusal);
                                if (refusal.isEmpty()) {
                                    taken.put(partition, offset);
                                }
                            });
                    return new Decided<>(committed(groupId, taken), outcomes);
                });
    }

    OffsetRoom room(ShardImage image, String groupId) {
        return new OffsetRoom(image, groupId, limits);
    }

    private static List<ShardRecord> committed(
            String groupId, Map<TopicIdPartition, CommittedOffset> taken) {
        return taken.isEmpty() ? List.of() : List.of(new OffsetsCommitted(groupId, taken));
    }

    private static Optional<RejectedException> refusal(
            ConsumerGroup group, String memberId, int epoch, TopicIdPartition partition) {
        return switch (CommitRule.STRICT.judge(group, memberId, epoch, partition)) {
            case TAKEN -> Optional.empty();
            case UNKNOWN_MEMBER ->
                    Optional.of(CoordinatorRefusals.unknownMember(group.id(), memberId));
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
     * What is committed, without the time.
     *
     * @param offset see {@link CommittedOffset}
     * @param leaderEpoch of the record before the offset, -1: not known
     */
    public record Commit(long offset, int leaderEpoch, String metadata, OffsetAuthor author) {
        public Commit {
            if (leaderEpoch < -1) {
                throw new IllegalArgumentException(
                        "offset " + offset + ", leader epoch " + leaderEpoch);
            }
        }

        /** Without a recorded author. */
        public Commit(long offset, int leaderEpoch, String metadata) {
            this(offset, leaderEpoch, metadata, OffsetAuthor.UNKNOWN);
        }

        CommittedOffset at(long nowMillis) {
            return new CommittedOffset(offset, leaderEpoch, metadata, nowMillis, author);
        }
    }

    /**
     * Sets offsets from outside; a group that is not there yet is made (rules 1 and 13).
     *
     * @param validateOnly changes nothing
     */
    public ShardOperation<Boolean> setOffsets(
            String groupId, Map<TopicIdPartition, Commit> offsets, boolean validateOnly) {
        return (image, nowMillis) -> {
            requireRoom(image, groupId);
            OffsetRoom room = room(image, groupId);
            requireEmpty(image.groupOrEmpty(groupId).group());
            Map<TopicIdPartition, CommittedOffset> set = new HashMap<>();
            Set<UUID> ids = new HashSet<>();
            offsets.forEach(
                    (partition, said) -> {
                        CommittedOffset offset = said.at(nowMillis);
                        room.take(partition, offset)
                                .ifPresent(
                                        full -> {
                                            throw full;
                                        });
                        set.put(partition, offset);
                        ids.add(partition.topicId());
                    });
            GroupImage known = image.groupOrEmpty(groupId);
            List<ShardRecord> records = new ArrayList<>();
            if (known.group() instanceof ConsumerGroup) {
                records.addAll(topicsKnown(known, known.topics().afterOffsetsOf(ids, topics())));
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

    /** Forgets offsets; told of which there were some (rule 13). */
    public ShardOperation<Set<TopicIdPartition>> deleteOffsets(
            String groupId, Set<TopicIdPartition> partitions) {
        return (image, nowMillis) -> {
            GroupImage known = existing(image, groupId);
            known.requireCommittedOffsets();
            requireEmpty(known.group());
            Set<TopicIdPartition> there =
                    Set.copyOf(partitions.stream().filter(known.offsets()::containsKey).toList());
            return new Decided<>(
                    there.isEmpty() ? List.of() : List.of(new OffsetsRemoved(groupId, there)),
                    there);
        };
    }

    /** A group goes, with its offsets (rules 13 and 14). */
    public ShardOperation<Boolean> delete(String groupId) {
        return (image, nowMillis) -> {
            requireEmpty(existing(image, groupId).group());
            return new Decided<>(List.of(new GroupRemoved(groupId)), true);
        };
    }

    /** A group goes if nobody has needed it for so long (rule 14); told whether it went. */
    public ShardOperation<Boolean> expire(String groupId, Duration retention) {
        return (image, nowMillis) -> {
            boolean goes =
                    image.group(groupId)
                            .filter(group -> group.isAbandoned(retention, nowMillis))
                            .isPresent();
            return new Decided<>(goes ? List.of(new GroupRemoved(groupId)) : List.of(), goes);
        };
    }

    static void requireEmpty(Group group) {
        if (!group.isEmpty()) {
            throw CoordinatorRefusals.notEmpty(group);
        }
    }
}
