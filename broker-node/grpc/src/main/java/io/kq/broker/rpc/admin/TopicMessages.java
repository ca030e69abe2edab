package io.kq.broker.rpc.admin;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.v1.Topic;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Topics of one image as clients are told them. Hundreds of clients that come at once, or hear of
 * the same change, ask for the same topics; one with a thousand partitions costs a thousand
 * messages to make. By one thread.
 */
final class TopicMessages {

    private final Map<UUID, Topic> made = new HashMap<>();
    private long index = MetadataImage.EMPTY.index();

    /** {@code topic} of {@code image}. */
    Topic topic(TopicImage topic, MetadataImage image) {
        if (image.index() != index) {
            made.clear();
            index = image.index();
        }
        return made.computeIfAbsent(topic.id(), id -> ImageCodec.topic(topic, image));
    }

    /** Keeps nothing for whoever comes later. */
    void clear() {
        made.clear();
    }
}
