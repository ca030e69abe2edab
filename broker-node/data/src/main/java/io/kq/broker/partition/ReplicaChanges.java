package io.kq.broker.partition;

import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Which replicas of one node a metadata delta affects. Most deltas affect few or none. Pure. */
record ReplicaChanges(MetadataDelta delta, int nodeId) {

    /** The node's partitions in topics that were deleted. */
    List<TopicIdPartition> deleted() {
        List<TopicIdPartition> deleted = new ArrayList<>();
        for (UUID id : delta.removedTopics()) {
            List<PartitionImage> partitions = delta.before().topic(id).orElseThrow().partitions();
            for (int i = 0; i < partitions.size(); i++) {
                if (isHere(partitions.get(i))) {
                    deleted.add(new TopicIdPartition(id, i));
                }
            }
        }
        return deleted;
    }

    /** Partitions that the node gains or loses, or keeps with another state or other configs. */
    List<PartitionRef> changed() {
        List<PartitionRef> changed = new ArrayList<>();
        for (String name : delta.changedTopics()) {
            delta.after().topic(name).ifPresent(topic -> addChanged(topic, changed));
        }
        return changed;
    }

    private void addChanged(TopicImage topic, List<PartitionRef> changed) {
        TopicImage old = delta.before().topic(topic.id()).orElse(null);
        List<PartitionImage> before = old == null ? List.of() : old.partitions();
        boolean sameConfigs =
                old != null
                        && old.configs().equals(topic.configs())
                        && old.mirror().equals(topic.mirror())
                        && old.defaultMinIsr() == topic.defaultMinIsr();
        for (int i = 0; i < topic.partitions().size(); i++) {
            PartitionImage now = topic.partitions().get(i);
            PartitionImage was = i < before.size() ? before.get(i) : null;
            if (sameConfigs && Objects.equals(was, now)) {
                continue;
            }
            if (isHere(now) || (was != null && isHere(was))) {
                changed.add(new PartitionRef(topic, i));
            }
        }
    }

    boolean changesBrokers() {
        return !delta.changedBrokers().isEmpty() || !delta.removedBrokers().isEmpty();
    }

    /** Whether a broker that changed or was unregistered has a replica of this partition. */
    boolean changesBrokerOf(TopicIdPartition id) {
        List<Integer> replicas =
                delta.after()
                        .topic(id.topicId())
                        .map(topic -> topic.partitions().get(id.partition()).replicas())
                        .orElse(List.of());
        return containsAny(delta.changedBrokers(), replicas)
                || containsAny(delta.removedBrokers(), replicas);
    }

    private static boolean containsAny(Set<Integer> brokers, List<Integer> replicas) {
        return replicas.stream().anyMatch(brokers::contains);
    }

    private boolean isHere(PartitionImage partition) {
        return partition.replicas().contains(nodeId);
    }
}
