package io.kq.benchmark.scale.quorum;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import java.util.HashSet;
import java.util.Set;

/** What must hold of an image, however fast the cluster is. */
final class ImageChecks {

    private ImageChecks() {}

    /** All partitions exist, each with a live leader and all of its live replicas in sync. */
    static void requireLed(MetadataImage image, int partitionCount) {
        Set<Integer> up = new HashSet<>(image.brokers().keySet());
        up.removeIf(id -> !image.isUp(id));
        int count = 0;
        for (TopicImage topic : image.topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                count++;
                if (!isLed(partition, up)) {
                    throw new IllegalStateException(
                            "a partition of " + topic.name() + " is " + partition);
                }
            }
        }
        require(count == partitionCount, count + " partitions instead of " + partitionCount);
    }

    private static boolean isLed(PartitionImage partition, Set<Integer> up) {
        if (partition.replicas().size() != Topics.REPLICATION_FACTOR
                || !up.contains(partition.leader())) {
            return false;
        }
        for (Integer replica : partition.replicas()) {
            if (up.contains(replica) != partition.isr().contains(replica)) {
                return false;
            }
        }
        return true;
    }

    static void requireSameTopics(MetadataImage expected, MetadataImage actual, String source) {
        require(expected.topics().equals(actual.topics()), source + " has other topics");
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException(problem);
        }
    }
}
