package io.kq.metadata.image;

import io.kq.metadata.record.TierFact;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.KeptTopic;
import io.kq.protocol.tier.TierPointer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The deleted topics that can still be restored from the object store.
 *
 * @param pointers where the uploaded data of each of their partitions is
 */
public record KeptTopics(
        PSortedMap<UUID, KeptTopic> topics, PSortedMap<TopicIdPartition, TierPointer> pointers) {

    static final KeptTopics NONE = new KeptTopics(TreePMap.empty(), TreePMap.empty());

    public Map<TopicIdPartition, TierPointer> pointersOf(UUID topicId) {
        return TiersImage.ofTopic(pointers, topicId);
    }

    /**
     * Returns the kept topics with this name, and this id if given. A name can have been deleted
     * several times.
     */
    public List<KeptTopic> matching(String name, Optional<UUID> id) {
        return topics.values().stream()
                .filter(topic ->
                        topic.name().equals(name) && id.orElse(topic.id()).equals(topic.id()))
                .toList();
    }

    KeptTopics with(KeptTopic topic, Map<TopicIdPartition, TierPointer> added) {
        return new KeptTopics(topics.plus(topic.id(), topic), pointers.plusAll(added));
    }

    KeptTopics without(UUID topicId) {
        return new KeptTopics(
                topics.minus(topicId), pointers.minusAll(pointersOf(topicId).keySet()));
    }

    Stream<TierFact> toFacts() {
        return Stream.concat(
                topics.values().stream().map(TierFact.Kept::new),
                pointers.entrySet().stream()
                        .map(one -> new TierFact.Pointer(one.getKey(), one.getValue())));
    }
}
