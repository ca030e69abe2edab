package io.kq.broker.feature;

import io.kq.broker.config.LiveSettings;
import io.kq.broker.history.rpc.HistoryReader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.LocalServices;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.tiering.Tiering;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.StoreHeap;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Everything that a feature may use of its node.
 *
 * <p>A feature starts before the node serves requests, and possibly before it has any metadata. It
 * must not block, and should load its larger parts at their first use.
 *
 * @param version the release of kq
 * @param dataDirectories never empty; a feature keeps its own files in the first
 * @param quorum empty while this node is not a voter
 * @param tiering empty on a node without an object store
 * @param storeHeap the heap that all bounded stores share
 * @param channels to the other nodes
 * @param localServices this node's public gRPC services, as a client sees them
 * @param stop takes a step for each resource as soon as it exists, so that a failed start leaks
 *     none
 */
public record FeatureHost(
        int nodeId,
        String version,
        List<Path> dataDirectories,
        LiveSettings settings,
        NodeEnvironment environment,
        MetadataSource metadata,
        Supplier<Optional<MetadataQuorum>> quorum,
        PartitionRegistry partitions,
        Optional<Tiering> tiering,
        StoreHeap storeHeap,
        NodeRequests requests,
        ControllerCalls controller,
        NodeChannels channels,
        LocalServices localServices,
        HistoryReader history,
        HttpAccess http,
        StopSequence stop) {

    public MetadataImage image() {
        return metadata.image();
    }

    public Clock clock() {
        return environment.clock();
    }

    public MemoryPlan memory() {
        return environment.memory();
    }
}
