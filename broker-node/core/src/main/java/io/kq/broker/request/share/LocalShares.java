package io.kq.broker.request.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.share.LostHolds;
import io.kq.broker.share.ObservedShares;
import io.kq.broker.share.QueueHolds;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareDescription;
import io.kq.broker.share.ShareEnvironment;
import io.kq.broker.share.SharePartitions;
import io.kq.broker.share.SharePositions;
import io.kq.broker.share.UnsentRecords;
import io.kq.broker.share.state.LedStates;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.StateCommand;
import io.kq.broker.statelog.StateLog;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.SharePosition;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Threads;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.StoreHeap;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.BiFunction;

/**
 * Creates and owns this node's share group components: the share partitions and state topic
 * partitions that it leads, the sessions, and their threads and memory budgets. As a {@link
 * ShareNode}, it serves the calls that {@link ShareRouter} routes to this node. Thread-safe.
 */
final class LocalShares implements ShareNode, AutoCloseable {

    private static final int WAITING_MAX = 100_000;

    private final ShareHost host;
    private final ExecutorService disk = Threads.refusing("kq-share-load", 2, WAITING_MAX);
    private final ExecutorService deadLetters = Threads.refusing("kq-dead-letters", 1, WAITING_MAX);
    private final StoreBudget memory;

    /** The partitions of the share state topic that this node leads. */
    private final LedStates states;

    private final ShareRouter router;
    private final SharePartitions partitions;

    /** The last description of each share partition that this node leads. */
    private final ObservedShares observed;

    private final ShareSessions sessions;

    /** Keeps retention and compaction from deleting unfinished records. */
    private final QueueHolds holds;

    private final LostHolds lostHolds;

    LocalShares(ShareHost host) {
        this.host = host;
        this.memory = budget(Store.SHARE_PARTITIONS, Long.MAX_VALUE);
        this.states =
                new LedStates(
                        id -> host.metadata().image().topicNames().containsKey(id),
                        budget(Store.SHARE_STATES, Long.MAX_VALUE),
                        disk,
                        host.clock());
        this.observed = new ObservedShares(memory, disk, host.clock());
        this.router = new ShareRouter(host, this);
        ShareEnvironment environment =
                new ShareEnvironment(
                        router,
                        budget(Store.SHARE_RECORDS, Long.MAX_VALUE),
                        host.timers(),
                        host.clock(),
                        host.random());
        this.partitions =
                new SharePartitions(
                        new SharePartitions.Host(
                                environment, host::group, router, memory, disk, deadLetters));
        this.sessions = new ShareSessions(host, this);
        this.holds =
                new QueueHolds(
                        partitions,
                        new RoutedDirectory(host, router),
                        host.metadata()::image,
                        host::holdMillis);
        this.lostHolds =
                new LostHolds(
                        host.partitions().history(),
                        host.metadata()::image,
                        host.topicConfigurer(),
                        disk);
        host.partitions().holds().add(lostHolds);
        host.partitions().holds().add(holds);
        partitions.passUnsentTo(router::returnUnsent);
    }

    QueueHolds holds() {
        return holds;
    }

    /**
     * Creates and registers the budget of an in-memory store. Its limit is lowered to what fits the
     * heap.
     */
    StoreBudget budget(Store store, long limit) {
        StoreHeap heap = host.stores().sharedHeap();
        HeapLimit bytes =
                store == Store.SHARE_RECORDS || store == Store.SHARE_STATES
                        ? HeapLimit.SHARE_RECORD_BYTES
                        : HeapLimit.SHARE_STORE_BYTES;
        long fitting = heap.plan().limit(bytes) / store.heapBytesEach();
        StoreBudget budget = new StoreBudget(store, Math.min(limit, fitting), heap, host.clock());
        host.stores().register(store, budget::usage);
        return budget;
    }

    StoreBudget memory() {
        return memory;
    }

    SharePartitions partitions() {
        return partitions;
    }

    ShareSessions sessions() {
        return sessions;
    }

    ObservedShares observed() {
        return observed;
    }

    LedStates states() {
        return states;
    }

    ShareRouter router() {
        return router;
    }

    @Override
    public CompletableFuture<List<StateCommand.Result>> apply(
            int statePartition, List<StateCommand> commands) {
        return states.of(host.leader(ShareStateTopic.NAME, statePartition, null))
                .thenCompose(loaded -> loaded.apply(commands));
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ShareDescription>> describe(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return forEach(groupId, starts, this::describe);
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ShareDescription>> endBackoffs(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return forEach(
                groupId,
                starts,
                (key, start) -> {
                    TopicIdPartition id = key.partition();
                    return partitions.endBackoffs(
                            key,
                            host.leader(host.topicName(id), id.partition(), id.topicId()),
                            start);
                });
    }

    private static CompletableFuture<Map<TopicIdPartition, ShareDescription>> forEach(
            String groupId,
            Map<TopicIdPartition, ShareStart> starts,
            BiFunction<ShareKey, ShareStart, CompletableFuture<ShareBacklog>> call) {
        Map<TopicIdPartition, ShareDescription> found = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> lookups = new ArrayList<>();
        starts.forEach((id, start) ->
                lookups.add(
                        completedFuture(new ShareKey(groupId, id))
                                .thenCompose(key -> call.apply(key, start))
                                .thenApply(ShareDescription::of)
                                .exceptionally(ShareDescription::failed)
                                .thenAccept(one -> found.put(id, one))));
        return CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new))
                .thenApply(done -> found);
    }

    private CompletableFuture<ShareBacklog> describe(ShareKey key, ShareStart start) {
        TopicIdPartition id = key.partition();
        PartitionLeader leader = host.leader(host.topicName(id), id.partition(), id.topicId());
        return partitions
                .describe(key, leader, start)
                .thenApply(backlog -> {
                    observed.observe(
                            key.groupId(),
                            leader,
                            host.group(key.groupId()),
                            backlog,
                            partitions.find(key).isPresent());
                    return backlog;
                });
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, SharePosition>> positions(
            String groupId, Map<TopicIdPartition, ShareStart> starts) {
        return PositionReads.merged(
                starts.entrySet().stream()
                        .map(one ->
                                completedFuture(new ShareKey(groupId, one.getKey()))
                                        .thenCompose(key -> position(key, one.getValue())))
                        .toList());
    }

    private CompletableFuture<Map<TopicIdPartition, SharePosition>> position(
            ShareKey key, ShareStart start) {
        TopicIdPartition id = key.partition();
        PartitionLeader leader = host.leader(host.topicName(id), id.partition(), id.topicId());
        return SharePositions.read(partitions, key, leader, start, disk)
                .thenApply(position -> Map.of(id, position));
    }

    /** Frees the memory of idle, deleted and resigned share partitions. */
    void cleanUp() {
        states.dropResigned();
        observed.expire();
        lostHolds.cleanUp();
        holds.cleanUp();
        partitions.releaseDeparted(host.members());
        partitions.cleanUp((groupId, ids) ->
                completedFuture(ids)
                        .thenCompose(asked -> host.starts().find(groupId, asked))
                        .thenApply(starts -> {
                            ids.stream()
                                    .filter(id -> !starts.containsKey(id))
                                    .forEach(id -> forget(groupId, id));
                            return starts;
                        }));
    }

    private void forget(String groupId, TopicIdPartition id) {
        host.metadata()
                .image()
                .topic(id.topicId())
                .ifPresent(topic ->
                        observed.forget(groupId, new TopicPartition(topic.name(), id.partition())));
    }

    @Override
    public CompletableFuture<Void> appendDeadLetters(TopicPartition partition, ByteBuffer batch) {
        PartitionLeader leader = host.leader(partition.topic(), partition.partition(), null);
        TopicImage topic = host.metadata().image().topic(leader.topicId()).orElse(null);
        ShareRouter.requireOptIn(partition.topic(), topic);
        // Validation may decompress and recompress the batch.
        return completedFuture(batch)
                .thenComposeAsync(new StateLog(leader, host.clock())::append, deadLetters);
    }

    @Override
    public CompletableFuture<Boolean> reserve(
            String groupId, String memberId, String principal, int brokerId) {
        ShareSessions.Key member = new ShareSessions.Key(groupId, memberId);
        return completedFuture(sessions.reserveFor(member, principal, brokerId));
    }

    @Override
    public CompletableFuture<Void> returnUnsent(UnsentRecords unsent) {
        ShareKey key = unsent.key();
        TopicIdPartition id = key.partition();
        PartitionLeader leader = host.leader(host.topicName(id), id.partition(), id.topicId());
        return host.starts()
                .find(key.groupId(), Set.of(id))
                .thenCompose(starts ->
                        partitions.open(key, leader, ShareRequests.startOf(key, starts), -1))
                .thenAccept(share -> share.inheritedLocks().drop(unsent));
    }

    /** Lets running work end by itself: an interrupt would close the log's files. */
    @Override
    public void close() {
        disk.shutdown();
        deadLetters.shutdown();
    }
}
