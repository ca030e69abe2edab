package io.kq.broker.request.admin;

import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The replicas on this node. Any thread; never waits for a log. */
public interface LocalReplicas {

    /** Whether this node is the partition's leader but is still opening its log. */
    boolean isLeaderStarting(String topic, int partition);

    /** The data directories, in the order of the setting. */
    List<LogDirectory> directories();

    /**
     * One data directory.
     *
     * @param online false if it has failed, in which case the other values are unknown
     * @param totalBytes the size of its file system
     * @param freeBytes the free space of its file system
     * @param replicaBytes the size of each open log
     */
    record LogDirectory(
            String path,
            boolean online,
            long totalBytes,
            long freeBytes,
            Map<TopicIdPartition, Long> replicaBytes) {
        public LogDirectory {
            replicaBytes = Map.copyOf(replicaBytes);
        }

        /** The sizes in the order of their partitions, without topics that have been deleted. */
        public SortedMap<TopicPartition, Long> replicaBytesByName(MetadataImage image) {
            SortedMap<TopicPartition, Long> sizes = new TreeMap<>();
            replicaBytes.forEach((id, bytes) ->
                    image.topic(id.topicId())
                            .ifPresent(topic ->
                                    sizes.put(
                                            new TopicPartition(topic.name(), id.partition()),
                                            bytes)));
            return sizes;
        }
    }
}
