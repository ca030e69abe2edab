package io.kq.broker.restore;

import io.kq.metadata.decision.KeptTopicDecisions;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.tier.GroupPositions;
import io.kq.protocol.tier.KeptPositions;
import io.kq.protocol.tier.KeptTopic;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** One topic of a backup or restore point. Pure. */
record BackedUpTopic(ClusterBackup backup, ClusterBackup.Topic topic) {

    /** As a deleted topic, with a period that is yet to be set. */
    KeptTopic asKept(UUID id, int leaderEpochMin, KeptTopic.Details details) {
        ClusterBackup.Partition first = topic.partitions().get(0);
        int leaderEpoch =
                topic.partitions().stream()
                        .mapToInt(ClusterBackup.Partition::leaderEpoch)
                        .reduce(leaderEpochMin, Math::max);
        return new KeptTopic(
                id,
                topic.name(),
                topic.partitions().size(),
                first.replicas().size() - first.removing().size(),
                leaderEpoch,
                KeptTopicDecisions.keptConfigs(topic.configs()),
                backup.tiers().formerlyCompacted().contains(topic.id()),
                0,
                0,
                details);
    }

    KeptPositions positions() {
        return KeptPositions.of(backup.groups().stream().map(this::positionsOf).toList(), false);
    }

    private GroupPositions positionsOf(ClusterBackup.Group group) {
        return new GroupPositions(
                group.id(),
                own(
                        group.offsets(),
                        at ->
                                new GroupPositions.Offset(
                                        at.offset(), at.leaderEpoch(), at.metadata())),
                own(group.shareOffsets().orElse(Map.of()), ClusterBackup.ShareOffset::position));
    }

    private <A, B> Map<Integer, B> own(Map<TopicIdPartition, A> all, Function<A, B> convert) {
        Map<Integer, B> own = new HashMap<>();
        all.forEach((id, at) -> {
            if (id.topicId().equals(topic.id()) && id.partition() < topic.partitions().size()) {
                own.put(id.partition(), convert.apply(at));
            }
        });
        return own;
    }
}
