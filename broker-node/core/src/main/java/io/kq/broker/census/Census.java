package io.kq.broker.census;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The partitions of one image that a node looks at regularly, in the order of topic name and index.
 * Immutable.
 */
public final class Census {

    private final MetadataImage image;
    private final int nodeId;
    private final List<ScannedTopic> topics;

    record ScannedTopic(TopicImage topic, TopicScan scan) {}

    Census(MetadataImage image, int nodeId, List<ScannedTopic> topics) {
        this.image = image;
        this.nodeId = nodeId;
        this.topics = topics;
    }

    /** Scans all of {@code image}. A {@link PartitionCensus} scans only what changed. */
    public static Census of(MetadataImage image, int nodeId) {
        return new PartitionCensus(nodeId, () -> image).take();
    }

    public MetadataImage image() {
        return image;
    }

    /** Of the whole cluster. */
    public int partitionCount() {
        return topics.stream().mapToInt(one -> one.topic().partitions().size()).sum();
    }

    /** Partitions with a replica on this node. */
    public Stream<TopicPartitionImage> hosted() {
        return topics.stream().flatMap(one -> one.scan().hosted(one.topic()));
    }

    /** Partitions that this node leads. */
    public Stream<TopicPartitionImage> led() {
        return hosted().filter(partition -> partition.state().leader() == nodeId);
    }

    /**
     * Partitions of the whole cluster that have no leader, a replica outside the ISR, or an ISR
     * below {@code min.insync.replicas}.
     */
    public Stream<TopicPartitionImage> degraded() {
        return topics.stream().flatMap(one -> one.scan().degraded(one.topic()));
    }

    /** Every partition of the cluster. */
    public Stream<TopicPartitionImage> all() {
        return topics.stream().map(ScannedTopic::topic).flatMap(Census::partitions);
    }

    private static Stream<TopicPartitionImage> partitions(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(index -> new TopicPartitionImage(topic, index));
    }
}
