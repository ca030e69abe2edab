package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.metadata.MetadataSource;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;
import java.util.List;

/** Creates the handlers of this package. */
public final class AdminApis {

    private AdminApis() {}

    /** The handlers of node {@code nodeId}. */
    public static List<ApiHandler<?>> handlers(
            int nodeId,
            MetadataSource metadata,
            AdminOperations admin,
            ControllerFailover failover,
            MemoryPlan memory) {
        BrokerConfigView brokerConfigs = new BrokerConfigView(metadata);
        ConfigAlterations alterations = new ConfigAlterations(admin, brokerConfigs);
        return List.of(
                new MetadataHandler(nodeId, metadata, admin.catalog(), admin.scans(), failover),
                new DescribeClusterHandler(nodeId, metadata, admin.cluster()),
                new DescribeTopicPartitionsHandler(metadata, admin.catalog()),
                new CreateTopicsHandler(admin),
                new DeleteTopicsHandler(admin),
                new CreatePartitionsHandler(metadata, admin),
                new DescribeConfigsHandler(
                        admin.configs(),
                        brokerConfigs,
                        memory.limit(HeapLimit.KAFKA_RESPONSE_BYTES)),
                new AlterConfigsHandler(alterations),
                new IncrementalAlterConfigsHandler(alterations),
                new ListConfigResourcesHandler(admin.configs()),
                new DescribeLogDirsHandler(metadata, admin.cluster()),
                new DescribeQuorumHandler(admin.cluster()),
                new ElectLeadersHandler(admin),
                new AlterPartitionReassignmentsHandler(admin),
                new ListPartitionReassignmentsHandler(admin.partitions(), admin.scans()),
                new UpdateFeaturesHandler(metadata, admin.cluster()));
    }
}
