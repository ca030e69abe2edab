package io.kq.broker.request.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.classic.JoinRequest;
import io.kq.metadata.completion.TransactionEnvironment;
import io.kq.metadata.completion.TransactionLink;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.CoordinatorPorts;
import io.kq.metadata.coordinator.GroupDecisions;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.heartbeat.MemberTiming;
import io.kq.metadata.heartbeat.StreamsHeartbeat;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.AppliedEntry;
import io.kq.metadata.record.Endpoint;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Eventually;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The group operations of node 0 without sockets or disks: a real coordinator of the only shard,
 * whose log commits at once. Topics {@code a} and {@code b} have two partitions each.
 */
public final class InMemoryGroups implements LocalShards, AutoCloseable {

    public static final UUID A = new UUID(1, 1);
    public static final UUID B = new UUID(1, 2);

    public static final int SHARE_MEMBERS_MAX = 3;

    private static final long TERM = 1;
    private static final int BROKERS = 3;

    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final EventLoop loop = EventLoop.start("test-groups", (where, why) -> faults.add(why));
    private final TransactionEnvironment transactions =
            TransactionEnvironment.of(TransactionEnvironment.DEFAULT_ID_EXPIRATION);
    private final CoordinatorLoop coordinator;
    private volatile MetadataImage metadata = MetadataImage.EMPTY;
    private volatile ShardImage shard = ShardImage.EMPTY;
    private volatile OptionalLong logStart = OptionalLong.of(0);
    private volatile int metadataVersion = FeatureLevel.METADATA_LATEST;

    public InMemoryGroups() {
        apply(new MetadataRecord.ClusterCreated("test", 0, 1, 0));
        apply(new MetadataRecord.FeatureLevelChanged(FeatureLevel.METADATA, metadataVersion));
        for (int id = 0; id < BROKERS; id++) {
            register(id);
        }
        apply(new MetadataRecord.CoordinatorChanged(0, 0, TERM));
        createTopic(A, "a");
        createTopic(B, "b");
        TopicIndex topics =
                TopicIndex.of(
                        Map.of("a", new TopicIndex.Topic(A, 2), "b", new TopicIndex.Topic(B, 2)));
        coordinator =
                new CoordinatorLoop(
                        0,
                        new CoordinatorPorts(
                                loop,
                                Clock.system(),
                                this::append,
                                () -> shard,
                                () -> OptionalLong.of(TERM),
                                () -> false,
                                new GroupDecisions(
                                        () -> topics,
                                        () -> Long.MAX_VALUE / 2,
                                        () -> metadataVersion),
                                Duration.ofMinutes(1),
                                Optional.empty()),
                        transactions);
        coordinator.onLeaderReady(TERM);
        Eventually.eventually("the coordinator is active", coordinator::isActive);
    }

    private void register(int id) {
        Endpoint endpoint =
                new Endpoint(BrokerImage.CLIENT_LISTENER, "broker-" + id, 9092, "PLAINTEXT");
        apply(
                new MetadataRecord.BrokerRegistered(
                        id,
                        new UUID(2, id),
                        id + 1,
                        List.of(endpoint),
                        "",
                        List.of(),
                        false,
                        "",
                        0,
                        false));
        apply(new MetadataRecord.BrokerUnfenced(id, id + 1, 0));
    }

    void createTopic(UUID id, String name) {
        PartitionState state = new PartitionState(List.of(2), List.of(2), List.of(), 2, 0, 0);
        apply(new MetadataRecord.TopicCreated(id, name, List.of(state, state), Map.of(), false, 0));
    }

    private void apply(MetadataRecord record) {
        metadata = ImageTransition.applyStrictly(metadata, List.of(record)).after();
    }

    private CompletableFuture<AppliedEntry> append(ShardBatch batch) {
        shard = shard.after(batch, shard.index() + 1, TERM);
        return CompletableFuture.completedFuture(new AppliedEntry(shard.index(), TERM, false));
    }

    /** Changes only the metadata, as a node that does not store the shard sees an election. */
    public void nameCoordinator(int nodeId) {
        apply(new MetadataRecord.CoordinatorChanged(0, nodeId, TERM + 1));
    }

    public void fence(int brokerId) {
        apply(new MetadataRecord.BrokerFenced(brokerId, brokerId + 1, 0));
    }

    public void drain(int brokerId) {
        apply(new MetadataRecord.BrokerShuttingDown(brokerId, brokerId + 1, 0));
    }

    /** Sets the log start offset of all partitions; empty: their leader does not answer. */
    public void logStart(OptionalLong offset) {
        logStart = offset;
    }

    private CompletableFuture<Map<NamedPartition, Long>> logStarts(
            int leaderId, List<NamedPartition> partitions) {
        Map<NamedPartition, Long> starts = new HashMap<>();
        logStart.ifPresent(start -> partitions.forEach(partition -> starts.put(partition, start)));
        return CompletableFuture.completedFuture(starts);
    }

    public void metadataVersion(int level) {
        metadataVersion = level;
        apply(new MetadataRecord.FeatureLevelChanged(FeatureLevel.METADATA, level));
    }

    /** Stops the coordinator's loop until the result is run. */
    public Runnable pause() {
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        loop.submit(resumed::join);
        return () -> resumed.complete(null);
    }

    /** To be connected by a test of transactions. */
    public TransactionLink transactionLink() {
        return transactions.link();
    }

    /** The operations on node 0, the coordinator. */
    public GroupRequests requests() {
        return requests(0, this);
    }

    /** The same while node 0's metadata is {@code stale}. Its shard is up to date. */
    GroupRequests requestsWith(MetadataImage stale) {
        return requests(
                0,
                new LocalShards() {
                    @Override
                    public Optional<CoordinatorLoop> coordinator(int number) {
                        return Optional.of(coordinator);
                    }

                    @Override
                    public MetadataImage image() {
                        return stale;
                    }
                });
    }

    /** The operations on a broker that is not a voter. It forwards to node 0. */
    public GroupRequests requestsOn(int nodeId) {
        return requests(
                nodeId,
                new LocalShards() {
                    @Override
                    public Optional<CoordinatorLoop> coordinator(int number) {
                        return Optional.empty();
                    }

                    @Override
                    public MetadataImage image() {
                        return metadata;
                    }
                });
    }

    private GroupRequests requests(int nodeId, LocalShards shards) {
        Clock clock = Clock.system();
        RemoteCoordinator remote = new DirectRemoteCoordinator(this::requests);
        return GroupRequests.of(
                new Coordinators(nodeId, this::image, shards, remote, true, loop, clock),
                this::logStarts,
                loop,
                new GroupSettings(
                        new JoinRequest.Settings(Duration.ZERO, 100),
                        6_000,
                        600_000,
                        () -> true,
                        (groupId, intervalIsTimeout) ->
                                intervalIsTimeout
                                        ? new MemberTiming(600_000, 5_000, 5_000, 0)
                                        : new MemberTiming(600_000, 100, 1_000, 0),
                        groupId -> new ShareHeartbeat.Settings(600_000, 5_000, SHARE_MEMBERS_MAX),
                        groupId ->
                                new StreamsHeartbeat.Settings(
                                        new MemberTiming(600_000, 100, 1_000, 0), 1, 0, 5_000)),
                (context, topics) -> CompletableFuture.completedFuture(Map.of()),
                RandomSource.secure(),
                clock);
    }

    @Override
    public Optional<CoordinatorLoop> coordinator(int number) {
        return Optional.of(coordinator);
    }

    @Override
    public MetadataImage image() {
        return metadata;
    }

    @Override
    public void close() {
        coordinator.close();
        loop.close();
        assertThat(faults).isEmpty();
    }
}
