package io.kq.metadata.image;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Two images and the topics and brokers that differ between them. A subscriber also receives a
 * snapshot as a delta from its previous image.
 *
 * @param changedTopics the names of topics that were created, changed or recreated with another id
 * @param removedTopics the ids of deleted topics
 * @param changedBrokers the ids of new or changed brokers
 * @param removedBrokers the ids of unregistered brokers
 */
public record MetadataDelta(
        MetadataImage before,
        MetadataImage after,
        Set<String> changedTopics,
        Set<UUID> removedTopics,
        Set<Integer> changedBrokers,
        Set<Integer> removedBrokers) {

    public MetadataDelta {
        changedTopics = Collections.unmodifiableSet(changedTopics);
        removedTopics = Collections.unmodifiableSet(removedTopics);
        changedBrokers = Collections.unmodifiableSet(changedBrokers);
        removedBrokers = Collections.unmodifiableSet(removedBrokers);
    }

    /**
     * Whether no topic or broker differs. Other parts, such as the index, ACLs or producer ids,
     * may.
     */
    public boolean isEmpty() {
        return changedTopics.isEmpty()
                && removedTopics.isEmpty()
                && changedBrokers.isEmpty()
                && removedBrokers.isEmpty();
    }

    /**
     * Merges this delta with the next. The result equals that of {@link #between}, but the cost is
     * proportional to the changes.
     *
     * @param next a delta that starts from the image that this one ends with
     */
    public MetadataDelta then(MetadataDelta next) {
        MetadataImage last = next.after;
        Set<String> topics = new TreeSet<>(changedTopics);
        topics.addAll(next.changedTopics);
        topics.removeIf(
                name -> isUnchangedOrRemoved(before.topics().get(name), last.topics().get(name)));
        Set<UUID> deletedTopics = new TreeSet<>(removedTopics);
        deletedTopics.addAll(next.removedTopics);
        deletedTopics.removeIf(
                id -> !before.topicNames().containsKey(id) || last.topicNames().containsKey(id));
        Set<Integer> nodes = new TreeSet<>(changedBrokers);
        nodes.addAll(next.changedBrokers);
        nodes.removeIf(
                id -> isUnchangedOrRemoved(before.brokers().get(id), last.brokers().get(id)));
        Set<Integer> unregisteredNodes = new TreeSet<>(removedBrokers);
        unregisteredNodes.addAll(next.removedBrokers);
        unregisteredNodes.removeIf(
                id -> !before.brokers().containsKey(id) || last.brokers().containsKey(id));
        return new MetadataDelta(before, last, topics, deletedTopics, nodes, unregisteredNodes);
    }

    /** Whether to leave an entry out of the changed set: it is unchanged, or it was removed. */
    private static boolean isUnchangedOrRemoved(@Nullable Object before, @Nullable Object after) {
        return after == null || after.equals(before);
    }

    /**
     * Computes a delta by comparing all topics and brokers. The cost is proportional to the images'
     * size, but shared objects compare quickly.
     */
    public static MetadataDelta between(MetadataImage before, MetadataImage after) {
        Set<String> changedTopics = new TreeSet<>();
        Set<UUID> removedTopics = new TreeSet<>();
        for (TopicImage topic : after.topics().values()) {
            TopicImage old = before.topics().get(topic.name());
            if (!topic.equals(old)) {
                changedTopics.add(topic.name());
            }
        }
        for (UUID id : before.topicNames().keySet()) {
            if (!after.topicNames().containsKey(id)) {
                removedTopics.add(id);
            }
        }
        Set<Integer> changedBrokers = new TreeSet<>();
        Set<Integer> removedBrokers = new TreeSet<>();
        for (BrokerImage broker : after.brokers().values()) {
            BrokerImage old = before.brokers().get(broker.id());
            if (!broker.equals(old)) {
                changedBrokers.add(broker.id());
            }
        }
        for (Integer id : before.brokers().keySet()) {
            if (!after.brokers().containsKey(id)) {
                removedBrokers.add(id);
            }
        }
        return new MetadataDelta(
                before, after, changedTopics, removedTopics, changedBrokers, removedBrokers);
    }
}
