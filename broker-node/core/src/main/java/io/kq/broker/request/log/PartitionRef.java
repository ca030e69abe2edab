package io.kq.broker.request.log;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.runtime.Invariant;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A partition as a request names it: by topic name, by topic id, or by both.
 *
 * @param topic null if the request has only the id
 * @param topicId null to accept whichever topic has the name
 */
public record PartitionRef(@Nullable String topic, @Nullable UUID topicId, int partition)
        implements Comparable<PartitionRef> {

    private static final Comparator<PartitionRef> ORDER =
            Comparator.comparingInt(PartitionRef::partition)
                    .thenComparing(
                            PartitionRef::topic, Comparator.nullsFirst(Comparator.naturalOrder()))
                    .thenComparing(
                            PartitionRef::topicId,
                            Comparator.nullsFirst(Comparator.naturalOrder()));

    public PartitionRef {
        Invariant.check(topic != null || topicId != null, "a partition needs a topic name or id");
    }

    /** A partition of the topic that has this name. */
    public static PartitionRef byName(String topic, int partition) {
        return new PartitionRef(topic, null, partition);
    }

    /** A partition of the topic that has this id. */
    public static PartitionRef byId(UUID topicId, int partition) {
        return new PartitionRef(null, topicId, partition);
    }

    /** The topic name from the request, or else from the image; null if the id is unknown. */
    @Nullable String nameIn(MetadataImage image) {
        return topic != null ? topic : image.topicNames().get(topicId);
    }

    /** The topic, if the image has one of this name, or else of this id. */
    public Optional<TopicImage> topicIn(MetadataImage image) {
        return Optional.ofNullable(nameIn(image)).flatMap(image::topic);
    }

    /**
     * Makes references comparable, so that a hash map can keep colliding keys in a tree. Clients
     * choose the names, and could otherwise slow the map down with equal hash codes.
     */
    @Override
    public int compareTo(PartitionRef other) {
        return ORDER.compare(this, other);
    }
}
