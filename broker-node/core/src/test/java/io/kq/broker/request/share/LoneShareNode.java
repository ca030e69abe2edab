package io.kq.broker.request.share;

import static io.kq.runtime.Eventually.eventually;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Stores;
import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.Settings;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.TransactionEnlister;
import io.kq.broker.share.QueueHolds;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.MemoryPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The request layer of node 1 over real logs, with a test's metadata and coordinator. */
final class LoneShareNode implements AutoCloseable {

    final Stores stores;
    final LogStore store;
    final PartitionRegistry registry;
    final LogOperations logs;
    final ShareRequests shares;

    /** The coordinator responds once this is complete. */
    volatile CompletableFuture<?> coordinator = completedFuture(null);

    /** The index of the controller's metadata. */
    volatile CompletableFuture<Long> controllerIndex = completedFuture(0L);

    final AtomicInteger controllerIndexCalls = new AtomicInteger();

    /** The changes of topic configs that the node has requested. None is applied. */
    final List<AlterTopicConfigs> configChanges = new CopyOnWriteArrayList<>();

    private final List<Throwable> faults = new CopyOnWriteArrayList<>();

    LoneShareNode(
            Path directory, HandMadeMetadata metadata, Map<TopicIdPartition, ShareStart> starts) {
        this(directory, metadata, starts, QueueHolds.OFF);
    }

    LoneShareNode(
            Path directory,
            HandMadeMetadata metadata,
            Map<TopicIdPartition, ShareStart> starts,
            long holdMillis) {
        stores = new Stores(MemoryPlan.PROCESS);
        Clock clock = Clock.system();
        FaultHandler collected = (where, cause) -> faults.add(cause);
        store = LogStore.open(directory, LogStoreConfig.defaults(), clock, collected);
        registry =
                new PartitionRegistry(
                        store,
                        metadata,
                        1,
                        clock,
                        collected,
                        TopicSettings.BUILT_IN,
                        NoOtherNodes.outside());
        logs =
                new LogOperations(
                        registry,
                        metadata,
                        () -> completedFuture(1L),
                        TransactionEnlister.NONE,
                        MemoryPlan.PROCESS,
                        clock);

        registry.registered(1);
        Settings settings =
                ConfigSources.ofNode()
                        .read(
                                Optional.empty(),
                                Map.of(),
                                List.of(
                                        "group.share.max.share.sessions=2",
                                        "group.share.retention.hold.ms=" + holdMillis,
                                        "group.share.partition.max.record.locks=100",
                                        "group.share.min.record.lock.duration.ms=1000"));
        shares =
                new ShareRequests(
                        new ShareHost(
                                1,
                                metadata,
                                registry,
                                logs,
                                topic -> completedFuture(metadata.internalTopic(topic.name(), 1)),
                                change -> completedFuture(configChanges.add(change)),
                                () -> {
                                    controllerIndexCalls.incrementAndGet();
                                    return controllerIndex;
                                },
                                (groupId, ids) ->
                                        coordinator.thenApply(ready -> Map.copyOf(starts)),
                                groupId -> coordinator.thenApply(ready -> Map.copyOf(starts)),
                                groupId -> completedFuture(Set.of()),
                                nodeId -> self(),
                                () -> settings,
                                stores,
                                clock,
                                RandomSource.secure()));

        eventually("a leader", () -> leader("jobs").isLeading());
    }

    private ShareNode self() {
        return shares.node();
    }

    PartitionLeader leader(String topic) {
        return (PartitionLeader) registry.route(topic, 0, null);
    }

    @Override
    public void close() {
        registry.close();
        shares.close();
        logs.close();
        store.close();
        assertThat(faults).isEmpty();
    }
}
