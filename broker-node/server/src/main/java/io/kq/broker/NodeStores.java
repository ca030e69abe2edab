package io.kq.broker;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreLog;
import io.kq.broker.capacity.Stores;
import io.kq.broker.config.BoundKeys;
import io.kq.broker.net.ClientConnections;
import io.kq.metadata.Coordination;
import io.kq.metadata.coordinator.ShardLimits;
import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.GroupConfigDecisions;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionSummary;
import io.kq.metadata.shard.ShardImage;
import io.kq.runtime.Usage;
import io.kq.runtime.heap.HeapCost;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.RequestHeap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Registers the stores that exist before the services do. Each service registers its own. */
record NodeStores(NodeContext node, Stores stores) {

    static void start(NodeContext node, NodeStorage storage) {
        Stores stores = node.stores();
        NodeStores wiring = new NodeStores(node, stores);
        wiring.registerMetadata();
        wiring.registerShards();
        ClientConnections connections = node.server().connections();
        stores.register(Store.CONNECTIONS, connections::usage);
        stores.register(Store.CONNECTIONS_PER_IP, connections::usageOfBusiestAddress);
        stores.register(Store.PRODUCERS, storage.store()::producerUsage);
        stores.register(Store.SHARED_HEAP, wiring::sharedUsage);

        RequestHeap requests = RequestHeap.PROCESS;
        stores.register(
                Store.REQUESTS, () -> new Usage(requests.usedBytes(), requests.limitBytes()));
        StoreLog.start(stores, node.timers(), node.clock());
    }

    private Usage sharedUsage() {
        return new Usage(
                stores.sharedBytes(),
                node.settings().now().find(BoundKeys.MAX_STORE_BYTES).orElse(0L));
    }

    private void registerMetadata() {
        int nodeId = node.nodeId();
        BrokerCapacity capacity = BoundKeys.capacity(node.config().settings());
        stores.register(
                Store.PARTITIONS,
                () -> new Usage(summary().partitionCount(), capacity.partitionsMax()),
                // The topics' configs count towards the heap, but not towards max.partitions.
                () -> summary().partitionCount() + summary().configBytes() / HeapCost.PARTITION);
        inMetadata(
                Store.REPLICAS,
                image ->
                        new Usage(image.summary().load(nodeId).replicas(), capacity.replicasMax()));
        inMetadata(Store.GROUP_CONFIGS, GroupConfigDecisions::usage);
        inAccessRules(Store.ACLS, image -> image.acls().size());
        inAccessRules(Store.USERS, image -> image.users().byName().size());
        inAccessRules(Store.QUOTAS, image -> image.quotas().byEntity().size());
    }

    private PartitionSummary summary() {
        return node.metadata().image().summary();
    }

    /** Only a voter can become the controller, whose heap sets the limit. */
    private void inAccessRules(Store store, ToLongFunction<MetadataImage> count) {
        long limit = node.environment().memory().limit(HeapLimit.ACCESS_RULES);
        inMetadata(
                store,
                image ->
                        new Usage(
                                count.applyAsLong(image),
                                node.quorum().get().isPresent() ? limit : 0));
    }

    private void inMetadata(Store store, Function<MetadataImage, Usage> usage) {
        stores.register(store, () -> usage.apply(node.metadata().image()));
    }

    private void registerShards() {
        inShards(Store.OFFSETS, ShardLimits::offsets);
        inShards(Store.GROUPS, ShardLimits::groups);
        inShards(Store.GROUP_MEMBERS, ShardLimits::members);
        inShards(Store.TRANSACTIONAL_IDS, ShardLimits::transactions);
    }

    private void inShards(Store store, BiFunction<ShardLimits, ShardImage, Usage> usage) {
        stores.register(
                store,
                () -> Usage.fullest(perShard(usage)),
                () -> perShard(usage).mapToLong(Usage::used).sum());
    }

    private Stream<Usage> perShard(BiFunction<ShardLimits, ShardImage, Usage> usage) {
        Coordination voter = node.coordination().orElse(null);
        return voter == null
                ? Stream.empty()
                : voter.shards().stream()
                        .map(shard -> usage.apply(voter.decisions().limits(), shard.image()));
    }
}
