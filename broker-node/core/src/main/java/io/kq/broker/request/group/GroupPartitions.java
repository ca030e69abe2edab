package io.kq.broker.request.group;

import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Translates between topic names, which clients use, and topic ids, which groups store. It also
 * validates offsets before they are committed. Each lookup uses the current metadata image.
 */
public final class GroupPartitions {

    private final Supplier<MetadataImage> image;

    /** Looks topics up in the supplier's current image. */
    public GroupPartitions(Supplier<MetadataImage> image) {
        this.image = image;
    }

    /** Returns the topic's name, or empty if the topic is deleted. */
    public Optional<String> topicName(UUID topicId) {
        return image.get().topic(topicId).map(TopicImage::name);
    }

    /** Returns the topic's id, or empty if there is no such topic. */
    public Optional<UUID> topicId(String name) {
        return image.get().topic(name).map(TopicImage::id);
    }

    /**
     * Whether the partition has reached the leader epoch. A consumer that resumes from a higher one
     * waits for a leader of that epoch, which may never come.
     */
    public boolean hasReached(TopicIdPartition partition, int leaderEpoch) {
        return leaderEpoch <= leaderEpoch(partition);
    }

    /** Returns the topic's partition count, or zero if the topic is deleted. */
    int partitionCount(UUID topicId) {
        return image.get().topic(topicId).map(topic -> topic.partitions().size()).orElse(0);
    }

    /** Returns the topic's partition count, or zero if there is no such topic. */
    int partitionCount(String name) {
        return topicId(name).map(this::partitionCount).orElse(0);
    }

    /** Returns the leader's id, or empty if the partition has no leader or is deleted. */
    Optional<Integer> leader(TopicIdPartition partition) {
        return image.get()
                .topic(partition.topicId())
                .filter(topic -> partition.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(partition.partition()).leader())
                .filter(leader -> leader >= 0);
    }

    /**
     * Whether negative offsets may be stored. Older coordinators would pass them to gRPC clients.
     */
    boolean storesNegativeOffsets() {
        return image.get().cluster().supports(Capability.NEGATIVE_OFFSETS);
    }

    int leaderEpoch(TopicIdPartition partition) {
        return image.get()
                .topic(partition.topicId())
                .map(topic -> topic.partitions().get(partition.partition()).leaderEpoch())
                .orElse(Integer.MAX_VALUE);
    }

    /**
     * The partition with that name.
     *
     * @throws RejectedException TOPIC_NOT_FOUND, PARTITION_NOT_FOUND
     */
    public TopicIdPartition resolve(NamedPartition named) {
        TopicImage topic = image.get().topic(named.topic()).orElse(null);
        if (topic == null) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND, "Topic '" + named.topic() + "' does not exist.");
        }
        if (named.partition() < 0 || named.partition() >= topic.partitions().size()) {
            throw new RejectedException(
                    ErrorCode.PARTITION_NOT_FOUND,
                    "Topic '" + named.topic() + "' has no partition " + named.partition() + ".");
        }
        return new TopicIdPartition(topic.id(), named.partition());
    }

    /**
     * Resolves the offset's partition. Also throws TOPIC_NOT_FOUND if the offset belongs to an
     * earlier topic of that name.
     */
    TopicIdPartition resolve(PartitionOffset offset) {
        TopicIdPartition partition = resolve(offset.partition());
        if (offset.topicId().filter(id -> !id.equals(partition.topicId())).isPresent()) {
            throw new RejectedException(
                    ErrorCode.TOPIC_NOT_FOUND,
                    "Topic '" + offset.partition().topic() + "' was deleted and recreated.");
        }
        return partition;
    }

    /**
     * Validates an offset and its metadata.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    Commit commit(TopicIdPartition partition, PartitionOffset offset) {
        if (offset.offset() < 0) {
            throw GroupLimits.invalid(
                    "offset", "an offset must not be negative: " + offset.offset());
        }
        return commitOfAnyOffset(partition, offset);
    }

    /** Validates the commit of a Kafka client, whose offset may be negative. */
    Commit commitOfAnyOffset(TopicIdPartition partition, PartitionOffset offset) {
        return new Commit(
                offset.offset(),
                Math.max(PartitionOffset.UNKNOWN, offset.leaderEpoch()),
                GroupLimits.commitMetadata(offset.metadata()),
                authorToStore(OffsetAuthor.CLIENT, partition));
    }

    /**
     * Returns the author (client or mirror) to store with an offset. Only mirrors need it, so it is
     * UNKNOWN, which takes no space, for topics that are not mirrored.
     */
    private OffsetAuthor authorToStore(OffsetAuthor author, TopicIdPartition partition) {
        MetadataImage now = image.get();
        return now.topic(partition.topicId()).flatMap(TopicImage::mirror).isPresent()
                ? author.storedAt(now.cluster().metadataVersion())
                : OffsetAuthor.UNKNOWN;
    }

    /**
     * Like {@link #commitInKnownEpoch}, but keeps a mirror as the offset's author. The caller must
     * have cleared authors that came from an untrusted client.
     */
    Commit reset(TopicIdPartition partition, PartitionOffset offset) {
        Commit commit = commitInKnownEpoch(partition, offset);
        return offset.author() == OffsetAuthor.MIRROR
                ? new Commit(
                        commit.offset(),
                        commit.leaderEpoch(),
                        commit.metadata(),
                        authorToStore(OffsetAuthor.MIRROR, partition))
                : commit;
    }

    /**
     * Like {@link #commit}, and also validates the leader epoch. Kafka clients are exempt from this
     * check, because they may commit any epoch.
     *
     * @throws RejectedException also UNKNOWN_LEADER_EPOCH
     */
    Commit commitInKnownEpoch(TopicIdPartition partition, PartitionOffset offset) {
        Commit commit = commit(partition, offset);
        int latest = leaderEpoch(partition);
        if (commit.leaderEpoch() > latest) {
            throw new RejectedException(
                            ErrorCode.UNKNOWN_LEADER_EPOCH,
                            "Partition "
                                    + offset.partition()
                                    + " has no leader epoch "
                                    + commit.leaderEpoch()
                                    + " known to this node; the latest is "
                                    + latest
                                    + ".")
                    .with("epoch", Integer.toString(latest));
        }
        return commit;
    }

    /** The names of the partitions, sorted, without those of deleted topics. */
    public List<NamedPartition> named(Collection<TopicIdPartition> partitions) {
        return partitions.stream().flatMap(one -> named(one).stream()).sorted().toList();
    }

    /** The offsets by topic name, sorted, without those of deleted topics. */
    List<PartitionOffset> named(Map<TopicIdPartition, CommittedOffset> offsets) {
        List<PartitionOffset> named = new ArrayList<>();
        offsets.forEach((partition, committed) ->
                named(partition).ifPresent(name -> named.add(offset(name, partition, committed))));
        named.sort(Comparator.comparing(PartitionOffset::partition));
        return named;
    }

    Optional<NamedPartition> named(TopicIdPartition partition) {
        return topicName(partition.topicId())
                .map(topic -> new NamedPartition(topic, partition.partition()));
    }

    private static PartitionOffset offset(
            NamedPartition name, TopicIdPartition partition, CommittedOffset committed) {
        return new PartitionOffset(
                name,
                Optional.of(partition.topicId()),
                committed.offset(),
                committed.leaderEpoch(),
                committed.metadata(),
                committed.atMillis(),
                committed.author());
    }
}
