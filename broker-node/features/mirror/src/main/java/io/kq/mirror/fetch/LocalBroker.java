package io.kq.mirror.fetch;

import io.kq.broker.feature.NodeRequests;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.MemoryPlan;
import java.nio.file.Path;
import java.util.List;

/**
 * What the leader of a mirrored partition uses of its node to copy and compare logs.
 *
 * @param sourceDirectory has the files that describe the mirrors' sources
 * @param requests aborts the transactions that a source has left open
 */
public record LocalBroker(
        int nodeId,
        Clock clock,
        MemoryPlan memory,
        MetadataSource metadata,
        PartitionRegistry partitions,
        List<Path> dataDirectories,
        Path sourceDirectory,
        NodeRequests requests) {

    public MetadataImage image() {
        return metadata.image();
    }
}
