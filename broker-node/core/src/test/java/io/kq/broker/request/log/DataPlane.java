package io.kq.broker.request.log;

import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.TopicSettings;
import io.kq.log.LogStore;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.NodeWatch;
import io.kq.runtime.heap.MemoryPlan;

/**
 * A broker's partitions and log requests, without a quorum or listeners. The test supplies the
 * metadata.
 */
public record DataPlane(
        LogStore store, PartitionRegistry registry, LogOperations operations, NodeWatch watch)
        implements AutoCloseable {

    public static DataPlane open(
            int nodeId,
            LogStore store,
            MetadataSource metadata,
            ProducerIds producerIds,
            TransactionEnlister enlister,
            FaultHandler faults) {
        Clock clock = Clock.system();
        var registry =
                new PartitionRegistry(
                        store,
                        metadata,
                        nodeId,
                        clock,
                        faults,
                        TopicSettings.BUILT_IN,
                        NoOtherNodes.outside());
        var operations =
                new LogOperations(
                        registry, metadata, producerIds, enlister, MemoryPlan.PROCESS, clock);
        return new DataPlane(store, registry, operations, new NodeWatch());
    }

    @Override
    public void close() {
        registry.close();
        operations.close();
        store.close();
        watch.stopped();
    }
}
