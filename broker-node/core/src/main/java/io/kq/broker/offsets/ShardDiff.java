package io.kq.broker.offsets;

import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the records that bring a partition of the offsets topic to the state of its shard. Its
 * streams are lazy, so that only one group's records are in memory.
 */
final class ShardDiff {

    /** So many names of deleted topics may be remembered. */
    private static final int DELETED_NAMES_MAX = 1_000;

    private final Function<UUID, Optional<String>> topicNames;

    /**
     * The topics that have records. Shards store ids, and a tombstone needs a deleted one's name.
     */
    private final Map<UUID, String> published = new HashMap<>();

    private boolean incomplete;

    /**
     * A comparison that begins with {@link #since(PublishedRecords, ShardImage)}.
     *
     * @param topicNames empty for a topic that is deleted, or not known yet
     */
    ShardDiff(Function<UUID, Optional<String>> topicNames) {
        this.topicNames = topicNames;
    }

    /** The records that the log lacks, and tombstones for those that the shard lacks. */
    Stream<OffsetsRecord> since(PublishedRecords log, ShardImage image) {
        Stream<OffsetsRecord> changed =
                image.groups().values().stream().flatMap(group -> unpublished(log, group).stream());
        // The tombstones are known only after all groups.
        return Stream.concat(changed, Stream.of(log).flatMap(PublishedRecords::tombstones));
    }

    private List<OffsetsRecord> unpublished(PublishedRecords log, GroupImage group) {
        String id = group.group().id();
        List<OffsetsRecord> records = new ArrayList<>();
        group.offsets()
                .forEach((partition, offset) ->
                        commit(id, partition, offset).ifPresent(records::add));
        records.removeIf(log::keep);
        // During a rebalance the record of the last generation stays.
        OffsetsRecord metadata =
                new OffsetsRecord(
                        OffsetsFormat.groupKey(id),
                        OffsetsFormat.groupValue(group, topicNames).orElse(null));
        if (!log.keep(metadata) && metadata.value() != null) {
            records.add(metadata);
        }
        return records;
    }

    /** The records for what has changed in these groups. */
    Stream<OffsetsRecord> between(ShardImage before, ShardImage after, Stream<String> groupIds) {
        return groupIds.flatMap(id -> changes(id, before, after).stream());
    }

    /** The same for all groups. */
    Stream<OffsetsRecord> between(ShardImage before, ShardImage after) {
        Stream<String> removed =
                before.groups().keySet().stream().filter(id -> !after.groups().containsKey(id));
        return between(before, after, Stream.concat(removed, after.groups().keySet().stream()));
    }

    private List<OffsetsRecord> changes(String id, ShardImage before, ShardImage after) {
        GroupImage was = before.groupOrEmpty(id);
        GroupImage is = after.groupOrEmpty(id);
        List<OffsetsRecord> records = new ArrayList<>();
        if (!isSame(was.offsets(), is.offsets())) {
            addOffsets(id, was.offsets(), is.offsets(), records);
        }
        if (after.group(id).isEmpty()) {
            before.group(id)
                    .ifPresent(gone ->
                            records.add(new OffsetsRecord(OffsetsFormat.groupKey(id), null)));
        } else if (!isSame(was.group(), is.group())) {
            OffsetsFormat.groupValue(is, topicNames)
                    .filter(value ->
                            !Arrays.equals(
                                    value, OffsetsFormat.groupValue(was, topicNames).orElse(null)))
                    .ifPresent(value ->
                            records.add(new OffsetsRecord(OffsetsFormat.groupKey(id), value)));
        }
        return records;
    }

    /** Images share what has not changed. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Object one, Object other) {
        return one == other;
    }

    private void addOffsets(
            String group,
            Map<TopicIdPartition, CommittedOffset> was,
            Map<TopicIdPartition, CommittedOffset> is,
            List<OffsetsRecord> records) {
        Set<TopicPartition> deleted = new HashSet<>();
        for (TopicIdPartition partition : was.keySet()) {
            String topic = is.containsKey(partition) ? null : published.get(partition.topicId());
            if (topic != null) {
                deleted.add(new TopicPartition(topic, partition.partition()));
            }
        }
        is.forEach((partition, offset) -> {
            if (!deleted.isEmpty()) {
                // The key may belong to a new topic with the name of a deleted one by now.
                topicNames
                        .apply(partition.topicId())
                        .ifPresent(topic ->
                                deleted.remove(new TopicPartition(topic, partition.partition())));
            }
            if (!offset.equals(was.get(partition))) {
                Optional<OffsetsRecord> commit = commit(group, partition, offset);
                commit.ifPresent(records::add);
                incomplete |= commit.isEmpty();
            }
        });
        deleted.forEach(one ->
                records.add(
                        new OffsetsRecord(
                                OffsetsFormat.offsetKey(group, one.topic(), one.partition()),
                                null)));
    }

    private Optional<OffsetsRecord> commit(
            String group, TopicIdPartition partition, CommittedOffset offset) {
        Optional<String> name = topicNames.apply(partition.topicId());
        name.ifPresent(topic -> published.put(partition.topicId(), topic));
        return name.map(topic ->
                new OffsetsRecord(
                        OffsetsFormat.offsetKey(group, topic, partition.partition()),
                        OffsetsFormat.offsetValue(offset)));
    }

    /**
     * Whether to begin again with the log: a commit was for a topic that this node did not know
     * yet, or the names of deleted topics have piled up.
     */
    boolean isStale() {
        return incomplete
                || (published.size() > DELETED_NAMES_MAX
                        && published.keySet().stream()
                                        .filter(id -> topicNames.apply(id).isEmpty())
                                        .count()
                                > DELETED_NAMES_MAX);
    }
}
