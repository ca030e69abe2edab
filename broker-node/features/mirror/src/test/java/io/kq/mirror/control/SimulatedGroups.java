package io.kq.mirror.control;

import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.metadata.coordinator.GroupDecisions;
import io.kq.metadata.coordinator.ShardOperation;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.metadata.shard.ShardImage;
import io.kq.mirror.local.LocalGroups;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One coordination shard with the real decisions, which give new partitions their offsets. */
final class SimulatedGroups implements LocalGroups {
    final List<String> transactionalIds = new ArrayList<>();

    private final SimulatedCluster cluster;
    private final GroupDecisions decisions;
    private TopicIndex topics = TopicIndex.EMPTY;
    private ShardImage shard = ShardImage.EMPTY;

    SimulatedGroups(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.decisions = new GroupDecisions(() -> topics, () -> 1 << 20, this::level);
    }

    private int level() {
        return cluster.image().cluster().metadataVersion();
    }

    void onTopicsChanged() {
        Map<String, TopicIndex.Topic> now = new HashMap<>();
        cluster.image()
                .topics()
                .forEach((name, topic) ->
                        now.put(name, new TopicIndex.Topic(topic.id(), topic.partitions().size())));
        if (!now.equals(topics.byName())) {
            topics = TopicIndex.of(now);
            ids().forEach(id -> run(decisions.setOffsets(id, Map.of(), false)));
        }
    }

    /**
     * With {@code echoesEpoch}, a client commits the leader epoch that it has fetched, like Sarama.
     */
    void commit(
            String group,
            TopicPartition partition,
            long offset,
            String metadata,
            boolean echoesEpoch) {
        NamedPartition name = new NamedPartition(partition.topic(), partition.partition());
        int epoch =
                offsets(group).stream()
                        .filter(at -> echoesEpoch && at.partition().equals(name))
                        .mapToInt(PartitionOffset::leaderEpoch)
                        .findAny()
                        .orElse(-1);
        reset(
                group,
                List.of(
                        new PartitionOffset(
                                name,
                                Optional.empty(),
                                offset,
                                epoch,
                                metadata,
                                0,
                                OffsetAuthor.CLIENT)),
                List.of());
    }

    void delete(String group) {
        run(decisions.delete(group));
    }

    @Override
    public List<String> ids() {
        return List.copyOf(shard.groups().keySet());
    }

    @Override
    public List<String> transactionalIds() {
        return transactionalIds;
    }

    @Override
    public List<PartitionOffset> offsets(String group) {
        List<PartitionOffset> offsets = new ArrayList<>();
        shard.groupOrEmpty(group)
                .offsets()
                .forEach((id, at) -> {
                    TopicImage topic = cluster.image().topic(id.topicId()).orElse(null);
                    if (topic != null) {
                        offsets.add(
                                new PartitionOffset(
                                        new NamedPartition(topic.name(), id.partition()),
                                        Optional.of(topic.id()),
                                        at.offset(),
                                        at.leaderEpoch(),
                                        at.metadata(),
                                        at.atMillis(),
                                        at.author()));
                    }
                });
        return offsets;
    }

    /** Nothing runs between a read and this call, so its condition holds. */
    @Override
    public void reset(String group, List<PartitionOffset> offsets, List<PartitionOffset> expected) {
        Map<TopicIdPartition, GroupDecisions.Commit> commits = new HashMap<>();
        for (PartitionOffset at : offsets) {
            commits.put(
                    new TopicIdPartition(
                            cluster.topic(at.partition().topic()).id(), at.partition().partition()),
                    new GroupDecisions.Commit(
                            at.offset(),
                            at.leaderEpoch(),
                            at.metadata(),
                            at.author().storedAt(level())));
        }
        run(decisions.setOffsets(group, commits, false));
    }

    private void run(ShardOperation<?> operation) {
        shard = shard.with(operation.decide(shard, cluster.clock().epochMillis()).records());
    }

    @Override
    public Map<NamedPartition, SharePosition> queuePositions(String group) {
        return Map.of();
    }

    @Override
    public void resetQueue(String group, Map<NamedPartition, SharePosition> positions) {
        throw new UnsupportedOperationException("The simulation has no queues.");
    }
}
