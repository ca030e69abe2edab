package io.kq.metadata.balance;

import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import java.util.List;

/** A partition that may move, with its replicas after the moves planned so far. One thread. */
final class Assignment {

    final TopicImage topic;

    /** The topic's position in the image. */
    final int topicIndex;

    final int index;
    final long bytes;

    /** Replaced, never changed, so that it starts as the image's own list. */
    List<Integer> replicas;

    Assignment(TopicImage topic, int topicIndex, int index, List<Integer> replicas, long bytes) {
        this.topic = topic;
        this.topicIndex = topicIndex;
        this.index = index;
        this.replicas = replicas;
        this.bytes = bytes;
    }

    PartitionImage current() {
        return topic.partitions().get(index);
    }
}
