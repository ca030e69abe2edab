package io.kq.broker.census;

import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;

/** One partition of an image, with its topic. */
public record TopicPartitionImage(TopicImage topic, int index) {

    public PartitionImage state() {
        return topic.partitions().get(index);
    }

    public TopicIdPartition id() {
        return new TopicIdPartition(topic.id(), index);
    }

    public TopicPartition name() {
        return new TopicPartition(topic.name(), index);
    }
}
