package io.kq.broker.census;

import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What one pass over a topic's partitions found. It refers to the topic weakly, so that a cached
 * scan does not keep an outdated image alive.
 */
final class TopicScan {

    private final WeakReference<TopicImage> scanned;
    private final int[] hosted;
    private final int[] degraded;

    TopicScan(TopicImage topic, int nodeId) {
        IntStream.Builder here = IntStream.builder();
        IntStream.Builder unhealthy = IntStream.builder();
        Integer node = nodeId;
        for (int index = 0; index < topic.partitions().size(); index++) {
            PartitionImage partition = topic.partitions().get(index);
            if (partition.replicas().contains(node)) {
                here.add(index);
            }
            if (isDegraded(topic, partition)) {
                unhealthy.add(index);
            }
        }
        this.scanned = new WeakReference<>(topic);
        this.hosted = here.build().toArray();
        this.degraded = unhealthy.build().toArray();
    }

    /** The ISR is a subset of the replicas, so their sizes tell whether one is missing. */
    private static boolean isDegraded(TopicImage topic, PartitionImage partition) {
        int inSync = partition.isr().size();
        return !partition.hasLeader()
                || inSync < partition.replicas().size()
                || inSync < topic.minIsr(partition);
    }

    /** Images share the topics that did not change, so identity is enough. */
    boolean isOf(TopicImage topic) {
        return scanned.refersTo(topic);
    }

    Stream<TopicPartitionImage> hosted(TopicImage topic) {
        return select(topic, hosted);
    }

    Stream<TopicPartitionImage> degraded(TopicImage topic) {
        return select(topic, degraded);
    }

    private static Stream<TopicPartitionImage> select(TopicImage topic, int[] indexes) {
        return indexes.length == 0
                ? Stream.empty()
                : Arrays.stream(indexes).mapToObj(index -> new TopicPartitionImage(topic, index));
    }
}
