package io.kq.broker.census;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Takes a {@link Census} of the newest image. It looks at each topic, but at the partitions of only
 * those that changed since the last call. The caller does the work, so applying metadata costs no
 * more for it. Any thread.
 */
public final class PartitionCensus {

    private final int nodeId;
    private final Supplier<MetadataImage> images;

    /** By topic name. Guarded by this. */
    private final Map<String, TopicScan> scans = new HashMap<>();

    /** Guarded by this. */
    private long scannedPartitionCount;

    public PartitionCensus(int nodeId, Supplier<MetadataImage> images) {
        this.nodeId = nodeId;
        this.images = images;
    }

    public synchronized Census take() {
        MetadataImage image = images.get();
        List<Census.ScannedTopic> topics = new ArrayList<>(image.topics().size());
        for (TopicImage topic : image.topics().values()) {
            TopicScan scan = scans.get(topic.name());
            if (scan == null || !scan.isOf(topic)) {
                scan = new TopicScan(topic, nodeId);
                scans.put(topic.name(), scan);
                scannedPartitionCount += topic.partitions().size();
            }
            topics.add(new Census.ScannedTopic(topic, scan));
        }
        if (scans.size() > topics.size()) {
            scans.keySet().removeIf(name -> !image.topics().containsKey(name));
        }
        return new Census(image, nodeId, topics);
    }

    /** The work of all calls so far. */
    synchronized long scannedPartitionCount() {
        return scannedPartitionCount;
    }
}
