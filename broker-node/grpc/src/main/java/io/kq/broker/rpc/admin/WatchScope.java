package io.kq.broker.rpc.admin;

import io.kq.broker.rpc.access.Access;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.acl.ResourceType;
import io.kq.v1.WatchMetadataRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The topics that one watcher follows. For a watcher that names its topics, no method's cost
 * depends on the other topics of the cluster.
 *
 * @param names empty: all topics or none
 */
record WatchScope(boolean all, SortedSet<String> names, Access access) {

    /** The watched topics and the brokers that differ between two images. */
    record Difference(
            List<TopicImage> topics,
            List<UUID> removedTopics,
            Collection<Integer> brokers,
            Collection<Integer> removedBrokers) {
        static final Difference NONE = new Difference(List.of(), List.of(), List.of(), List.of());
    }

    static WatchScope of(WatchMetadataRequest request, Access access) {
        return new WatchScope(
                request.getTopicsCount() == 0 && !request.getExcludeTopics(),
                new TreeSet<>(request.getTopicsList()),
                access);
    }

    /** Sorted by name. */
    List<TopicImage> topics(MetadataImage image) {
        Stream<TopicImage> candidates =
                all
                        ? image.topics().values().stream()
                        : names.stream().map(image::topic).flatMap(Optional::stream);
        return candidates.filter(this::includes).toList();
    }

    /**
     * Compares two images.
     *
     * @param deltas to {@code after}, by the index that they start from; shared by all watchers
     */
    Difference between(MetadataImage before, MetadataImage after, Map<Long, MetadataDelta> deltas) {
        MetadataDelta delta =
                all
                        ? deltas.computeIfAbsent(
                                before.index(), index -> MetadataDelta.between(before, after))
                        : deltas.get(before.index());
        if (delta == null) {
            return byName(
                    before, after, changedBrokers(before, after), removedBrokers(before, after));
        }
        if (!all && names.size() < delta.changedTopics().size() + delta.removedTopics().size()) {
            return byName(before, after, delta.changedBrokers(), delta.removedBrokers());
        }
        return new Difference(
                delta.changedTopics().stream()
                        .map(after::topic)
                        .flatMap(Optional::stream)
                        .filter(this::includes)
                        .toList(),
                delta.removedTopics().stream()
                        .filter(id -> before.topic(id).filter(this::includes).isPresent())
                        .toList(),
                delta.changedBrokers(),
                delta.removedBrokers());
    }

    private Difference byName(
            MetadataImage before,
            MetadataImage after,
            Collection<Integer> brokers,
            Collection<Integer> removedBrokers) {
        return new Difference(
                topics(after).stream()
                        .filter(topic -> !topic.equals(before.topics().get(topic.name())))
                        .toList(),
                topics(before).stream()
                        .map(TopicImage::id)
                        .filter(id -> after.topic(id).isEmpty())
                        .toList(),
                brokers,
                removedBrokers);
    }

    private static List<Integer> changedBrokers(MetadataImage before, MetadataImage after) {
        return after.allBrokers().stream()
                .filter(broker -> !broker.equals(before.brokers().get(broker.id())))
                .map(BrokerImage::id)
                .toList();
    }

    private static List<Integer> removedBrokers(MetadataImage before, MetadataImage after) {
        return before.brokers().keySet().stream().filter(id -> after.broker(id).isEmpty()).toList();
    }

    private boolean includes(TopicImage topic) {
        return (all || names.contains(topic.name()))
                && access.shows(ResourceType.TOPIC, topic.name());
    }
}
