package io.kq.broker.rpc.admin;

import io.kq.broker.rpc.PageToken;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The range of a topic's partitions that a request selects.
 *
 * @param end exclusive
 */
record PartitionPage(TopicImage topic, int first, int end) {

    static PartitionPage of(
            String name, int firstPartition, int partitionCount, MetadataImage image) {
        TopicImage topic =
                image.topic(name)
                        .orElseThrow(() ->
                                new RejectedException(
                                        ErrorCode.TOPIC_NOT_FOUND,
                                        "Topic '" + name + "' does not exist."));
        if (firstPartition < 0) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "first_partition is " + firstPartition + ", but must be at least 0.");
        }
        int count = topic.partitions().size();
        int first = Math.min(count, firstPartition);
        return new PartitionPage(
                topic, first, Math.min(count, first + PageToken.size(partitionCount)));
    }

    List<Integer> leaders() {
        return IntStream.range(first, end)
                .mapToObj(this::leader)
                .filter(id -> id >= 0)
                .distinct()
                .toList();
    }

    int leader(int partition) {
        return topic.partitions().get(partition).leader();
    }

    /** The first partition of the next page; 0 after the last. */
    int next() {
        return first < end && end < topic.partitions().size() ? end : 0;
    }
}
