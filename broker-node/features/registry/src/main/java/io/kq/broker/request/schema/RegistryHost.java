package io.kq.broker.request.schema;

import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.metadata.MetadataSource;
import io.kq.protocol.memory.HeapBudget;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.MemoryPlan;
import java.nio.file.Path;

/**
 * What the registry needs from its node.
 *
 * @param dataDirectory the first one
 */
public record RegistryHost(
        int nodeId,
        MetadataSource metadata,
        PartitionRegistry partitions,
        AdminOperations admin,
        RemoteRegistry remote,
        RegistryCapacity capacity,
        Path dataDirectory,
        HeapBudget parsing,
        MemoryPlan memory,
        Clock clock) {}
