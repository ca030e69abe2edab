package io.kq.metadata.image;

import io.kq.protocol.TopicIdPartition;

/** One partition of an image, with its topic. */
public record PartitionRef(TopicImage topic, int index) {

    public PartitionImage state() {
        return topic.partitions().get(index);
    }

    public TopicIdPartition id() {
        return new TopicIdPartition(topic.id(), index);
    }
}
