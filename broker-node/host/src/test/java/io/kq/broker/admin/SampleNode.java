package io.kq.broker.admin;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.Stores;
import io.kq.broker.census.PartitionCensus;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.health.LocalHealth;
import io.kq.broker.net.ClientConnections;
import io.kq.broker.net.NodeTls;
import io.kq.broker.partition.Hold;
import io.kq.broker.partition.HoldStatus;
import io.kq.broker.partition.ReplicaCondition;
import io.kq.broker.partition.core.share.Deferred;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.broker.request.LogTraffic;
import io.kq.broker.rpc.access.SampleRefusals;
import io.kq.broker.rpc.server.SampleCalls;
import io.kq.broker.scrub.ScrubReport;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareReport;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.metadata.Coordination;
import io.kq.metadata.MetadataQuorum.Status;
import io.kq.metadata.MetadataQuorum.VoterStatus;
import io.kq.metadata.completion.TransactionCounts;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.GroupDecisions;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Durations;
import io.kq.runtime.ManualClock;
import io.kq.runtime.Usage;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.work.WorkMonitor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * A node that has something to tell in every meter: a group {@code g} has read 3 records of each
 * partition of {@code t}, of 10 in the first one, which alone is led here; a voter is silent, one
 * of two disks is full.
 */
final class SampleNode implements HostedPartitions, Coordination {

    static final int ID = 1;
    static final long AGE_MILLIS = 90_000;

    final HandMadeMetadata metadata = new HandMadeMetadata();
    final LogTraffic traffic = new LogTraffic();
    final ManualClock clock = new ManualClock();
    boolean outOfTouch;

    private final List<ShardRecord> groupRecords = new ArrayList<>();
    private final UUID topic;
    private final int partitionCount;

    /**
     * A node in a cluster with one topic.
     *
     * @param leaders of its partitions
     */
    SampleNode(int... leaders) {
        topic = metadata.topic("t", Map.of(), leaders);
        partitionCount = leaders.length;
        traffic.produced(2, 5, 500);
        traffic.acknowledged(3_000_000);
        traffic.failed("NOT_ENOUGH_REPLICAS");
        traffic.all().fetched(4, 400);
        traffic.topic("t").produced(5, 500);
        traffic.topic("t").fetched(4, 400);
    }

    SampleNode asController() {
        metadata.broker(ID, 9092, 1);
        metadata.controller(ID);
        return this;
    }

    /** Changes the node's one group, {@code g}. */
    SampleNode with(ShardRecord record) {
        groupRecords.add(record);
        return this;
    }

    MeterSources sources() {
        Stores stores = new Stores(MemoryPlan.PROCESS);
        stores.register(Store.OFFSETS, () -> new Usage(800, 1000));
        stores.register(Store.ACLS, () -> Usage.NONE);
        return new MeterSources(
                ID,
                "0.0.0",
                clock,
                metadata,
                new PartitionCensus(ID, metadata::image),
                () -> Optional.of(quorum()),
                () -> 0.25,
                () -> Optional.of(this),
                this,
                (leader, partition, committed) -> OptionalLong.of(100L * leader),
                () ->
                        List.of(
                                directory("a", DiskHealth.WRITABLE, 1500),
                                directory("b", DiskHealth.DISK_FULL, -1)),
                Map.of("client", SampleCalls.one()),
                new ClientConnections(10, 10, clock),
                Optional.of(this::certificate),
                traffic,
                SampleRefusals.some(),
                new LocalHealth(
                                ID,
                                metadata,
                                Optional::empty,
                                () -> false,
                                List::of,
                                partition -> ReplicaCondition.OPENING,
                                Map.of("zstd", "no such library"),
                                new PartitionCensus(ID, metadata::image),
                                stores,
                                List::of,
                                List.of(),
                                List.of())
                        ::assess,
                stores,
                () -> outOfTouch,
                List.of(
                        ShareMetrics.of(SampleNode::shares),
                        new WorkMetrics(new WorkMonitor(clock)),
                        new MirrorMetrics(() -> List.of(new MirrorMetrics.Sample("old", 0, 0, 0))),
                        new HoldMetrics(() ->
                                List.of(
                                        new HoldStatus(
                                                new TopicIdPartition(topic, 0),
                                                new TopicPartition("t", 0),
                                                new Hold(Hold.Kind.SHARE_GROUP, "g", 3, false),
                                                false,
                                                700))),
                        new IntegrityMetrics(
                                () -> 0, () -> new ScrubReport(Duration.ZERO, false, 0, 0, 0)),
                        RemoteMetrics.of(SampleTiers.one(clock)),
                        RemoteMetrics.ofBackups(() -> Duration.ZERO),
                        RemoteMetrics.ofRestorePoints(() -> Duration.ZERO)));
    }

    private static List<ShareReport> shares() {
        ShareTotals totals = new ShareTotals(9, 4, 2, 0, 0);
        ShareBacklog backlog = new ShareBacklog(11, 20, 0, 9, 3, 2, 1, totals, 11, Deferred.NONE);
        return List.of(
                new ShareReport(
                        "workers",
                        new TopicPartition("jobs", 0),
                        backlog,
                        totals,
                        Optional.empty(),
                        Optional.empty()));
    }

    private NodeTls.Status certificate() {
        return new NodeTls.Status(clock.epochMillis() + AGE_MILLIS, true);
    }

    /** This node leads; one of the others is silent. */
    private static Status quorum() {
        return new Status(ID, 4, 100, List.of(voter(1, true), voter(2, true), voter(3, false)));
    }

    private static VoterStatus voter(int id, boolean up) {
        return new VoterStatus(new Voter(id, new UUID(0, id), "127.0.0.1", 9093), 0, up);
    }

    private static DirectoryReport directory(String name, DiskHealth health, long freeBytes) {
        Durations syncs = new Durations();
        syncs.add(20_000_000);
        return new DirectoryReport(
                Path.of(name),
                health,
                "",
                3,
                1,
                4,
                1000,
                50,
                freeBytes,
                2000,
                syncs.counts(),
                true,
                Optional.empty());
    }

    /** The more, the higher the partition's number. */
    @Override
    public Optional<Map<Integer, Long>> lags(TopicIdPartition partition) {
        return Optional.of(Map.of(2, 10L * partition.partition(), 3, 1L));
    }

    @Override
    public OptionalLong readableEnd(TopicIdPartition partition) {
        return partition.partition() == 0 ? OptionalLong.of(10) : OptionalLong.empty();
    }

    /** A marker follows the last record. */
    @Override
    public OptionalLong highWatermark(TopicIdPartition partition) {
        return partition.partition() == 0 ? OptionalLong.of(11) : OptionalLong.empty();
    }

    @Override
    public OptionalLong timestampMillis(TopicIdPartition partition, long offset) {
        return OptionalLong.of(clock.epochMillis() - AGE_MILLIS);
    }

    @Override
    public long logStartOffset(TopicIdPartition partition) {
        return 2;
    }

    /** Replaces the offset of group {@code g} in partition 0. */
    SampleNode committing(long offset) {
        return with(
                new OffsetsCommitted(
                        "g",
                        Map.of(
                                new TopicIdPartition(topic, 0),
                                new CommittedOffset(offset, -1, "", 0))));
    }

    @Override
    public long stableLag(TopicIdPartition partition) {
        return partition.partition() == 0 ? 4 : 0;
    }

    @Override
    public long sizeBytes(TopicIdPartition partition) {
        return 1000;
    }

    @Override
    public List<KeptShard> shards() {
        CommittedOffset third = new CommittedOffset(3, 0, "", 0);
        Map<TopicIdPartition, CommittedOffset> committed = new HashMap<>();
        for (int i = 0; i < partitionCount; i++) {
            committed.put(new TopicIdPartition(topic, i), third);
        }
        ShardImage shard = ShardImage.EMPTY.with(List.of(new OffsetsCommitted("g", committed)));
        return List.of(new KeptShard(shard.with(groupRecords), true));
    }

    @Override
    public Map<Integer, Status> shardStatuses() {
        return Map.of(0, quorum());
    }

    @Override
    public long commitCount() {
        return 7;
    }

    @Override
    public TransactionCounts transactionCounts() {
        return new TransactionCounts();
    }

    @Override
    public Optional<CoordinatorLoop> coordinator(int shard) {
        throw new UnsupportedOperationException("meters only read");
    }

    @Override
    public GroupDecisions decisions() {
        throw new UnsupportedOperationException("meters only read");
    }
}
