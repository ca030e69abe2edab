package io.kq.broker;

import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.NodeChannels;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.MemoryPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a node lends to its {@link MirrorPlugin}.
 *
 * @param configDirectory has a file of Kafka client properties for each source
 * @param hasObjectStore whether topics can be tiered
 */
public record MirrorHost(
        int nodeId,
        Path configDirectory,
        List<Path> dataDirectories,
        Duration syncInterval,
        boolean hasObjectStore,
        MetadataSource metadata,
        Supplier<Optional<MetadataQuorum>> quorum,
        PartitionRegistry partitions,
        Requests requests,
        ControllerCalls controller,
        NodeChannels channels,
        MemoryPlan memory,
        Clock clock) {

    /** The parts of the request layer that a mirror uses. */
    public record Requests(
            LogOperations log,
            AdminOperations admin,
            GroupRequests groups,
            SecurityAdmin security,
            LazyRegistry schemas) {}

    public MetadataImage image() {
        return metadata.image();
    }
}
