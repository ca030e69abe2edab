package io.kq.broker.request.transaction.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.transaction.ClusterPorts;
import io.kq.broker.request.transaction.TransactionalProducer;
import io.kq.metadata.completion.TransactionCounts;
import io.kq.metadata.completion.TransactionEnvironment;
import io.kq.metadata.completion.TransactionLink;
import io.kq.metadata.completion.TransactionPorts;
import io.kq.metadata.coordinator.CommitOutcome;
import io.kq.metadata.coordinator.ShardOperation;
import io.kq.metadata.coordinator.TransactionCoordinator;
import io.kq.metadata.coordinator.TransactionalOffsets;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.TransactionRecord;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Two coordination shards and three partitions, with the calls between them. */
final class Cluster implements TransactionPorts {

    static final String GROUP = "group";
    static final TopicIdPartition INPUT = new TopicIdPartition(new UUID(9, 9), 0);

    /** The only partition whose topic may be deleted. */
    static final int DELETABLE = 2;

    final List<Partition> partitions = new ArrayList<>();
    final List<Shard> shards = new ArrayList<>();
    final TransactionCounts counts = new TransactionCounts();

    private final World world;
    private final Map<String, World.InFlight> inFlight = new HashMap<>();
    private long nextProducerId = 100;

    Cluster(World world, List<String> ids) {
        this.world = world;
        for (int i = 0; i <= DELETABLE; i++) {
            partitions.add(new Partition(world, new TopicIdPartition(new UUID(0, i), 0)));
        }
        TransactionLink link = new TransactionLink();
        link.connect(this);
        TransactionEnvironment environment =
                new TransactionEnvironment(link, Duration.ofDays(1), counts);
        for (int shard = 0; shard < 2; shard++) {
            List<ShardRecord> initial = new ArrayList<>();
            for (String id : ids) {
                if (numberOf(id) == shard && world.chance(30)) {
                    initial.add(nearlyExhausted(id, ids.indexOf(id)));
                }
            }
            shards.add(new Shard(world, environment, initial));
        }
    }

    /** An id whose producer id is about to run out of epochs or of transaction numbers. */
    private ShardRecord nearlyExhausted(String id, long producerId) {
        int left = 1 + world.random.nextInt(6);
        boolean epochs = world.chance(50);
        short epoch = (short) (epochs ? Short.MAX_VALUE - left : 0);
        long now = world.clock.epochMillis();
        return new TransactionRecord.TransactionChanged(
                id,
                new TransactionStatus(
                        TransactionState.COMPLETE_COMMIT,
                        new ProducerEpoch(producerId, epoch),
                        Optional.empty(),
                        new TransactionKey(producerId, epochs ? 1 : Integer.MAX_VALUE - left),
                        epoch,
                        1,
                        now,
                        now));
    }

    private static int numberOf(String key) {
        return Math.floorMod(key.hashCode(), 2);
    }

    /** The requests of a transactional id's producers, and the calls made for them. */
    World.InFlight inFlightOf(String id) {
        return inFlight.computeIfAbsent(id, none -> new World.InFlight());
    }

    Shard shardOf(String key) {
        return shards.get(numberOf(key));
    }

    CompletableFuture<TransactionStatus> submit(String id, TransactionRequest request) {
        return shardOf(id).coordinator().transactions().submit(id, request);
    }

    CompletableFuture<Void> produce(
            TransactionalProducer producer,
            Partition partition,
            int sequence,
            History.Value value) {
        Participants participants = Participants.of(List.of(partition.id), 0);
        return partition.produce(
                producer.epoch(),
                sequence,
                value,
                acceptsStale ->
                        enlist(producer, participants, acceptsStale)
                                .thenApply(TransactionKey::number));
    }

    CompletableFuture<CommitOutcome> commitOffsets(
            TransactionalProducer producer, TransactionalOffsets offsets) {
        Supplier<CompletableFuture<TransactionKey>> enlist =
                () -> enlist(producer, Participants.ofGroup(GROUP), false);
        TransactionCoordinator coordinator = shardOf(GROUP).coordinator().transactions();
        return world.bug == Bug.GROUP_ENLISTS_BEFORE_IT_REGISTERS
                ? enlist.get()
                        .thenCompose(key ->
                                coordinator.commitOffsets(offsets, () -> completedFuture(key)))
                : coordinator.commitOffsets(offsets, enlist);
    }

    private CompletableFuture<TransactionKey> enlist(
            TransactionalProducer producer, Participants participants, boolean acceptsStale) {
        TransactionRequest.Add add =
                new TransactionRequest.Add(producer.epoch(), participants, !producer.bumpsEpoch());
        String id = producer.transactionalId();
        return world.call(
                        inFlightOf(id),
                        () ->
                                acceptsStale
                                        ? shardOf(id).coordinator().transactions().enlist(id, add)
                                        : submit(id, add))
                .thenApply(TransactionStatus::latest);
    }

    /** Starts a generation in which the member alone owns the input. */
    CompletableFuture<Integer> rebalanceTo(String memberId) {
        ShardOperation<Integer> rebalance =
                (image, nowMillis) -> {
                    int generation = image.groupOrEmpty(GROUP).group().epoch() + 1;
                    ClassicGroup.Status status =
                            new ClassicGroup.Status(
                                    ClassicGroup.State.STABLE,
                                    generation,
                                    "consumer",
                                    "range",
                                    memberId,
                                    "");
                    ClassicMember member =
                            new ClassicMember(
                                    memberId,
                                    "",
                                    "",
                                    "",
                                    new MemberInfo.Timeouts(600_000, 600_000),
                                    List.of());
                    return new ShardOperation.Decided<>(
                            List.of(
                                    new ShardRecord.ClassicGroupChanged(GROUP, status, nowMillis),
                                    new ShardRecord.ClassicMemberChanged(GROUP, member)),
                            generation);
                };
        return shardOf(GROUP).coordinator().submit(rebalance);
    }

    CompletableFuture<Long> fetchStableOffset() {
        return shardOf(GROUP)
                .coordinator()
                .submit(ShardOperation.read(image -> image.groupOrEmpty(GROUP)))
                .thenApply(group -> {
                    if (group.pending().partitions().contains(INPUT)
                            && world.bug != Bug.OFFSET_FETCH_IS_NOT_STABLE) {
                        world.history.saw("an unstable offset");
                        throw new RejectedException(ErrorCode.UNSTABLE_OFFSET_COMMIT, "pending");
                    }
                    return inputOffset(group);
                });
    }

    static long inputOffset(GroupImage group) {
        return Optional.ofNullable(group.offsets().get(INPUT))
                .map(CommittedOffset::offset)
                .orElse(0L);
    }

    @Override
    public CompletableFuture<Long> nextProducerId() {
        return world.call(() -> completedFuture(nextProducerId++));
    }

    @Override
    public CompletableFuture<Void> writeMarker(Marker marker, TopicIdPartition partition) {
        TransactionMarker batch = ClusterPorts.forPartition(marker);
        return world.call(
                () -> partitionOf(partition.topicId()).writeMarker(batch, marker.epochBumped()));
    }

    @Override
    public CompletableFuture<Void> writeMarker(Marker marker, String groupId) {
        return world.call(
                () -> shardOf(groupId).coordinator().transactions().writeMarker(groupId, marker));
    }

    /** A coordinator's metadata sometimes lag, and then show neither a topic nor its deletion. */
    @Override
    public boolean isDeleted(UUID topicId, long metadataIndex) {
        if (world.fault(5)) {
            return world.bug == Bug.UNKNOWN_TOPIC_COUNTS_AS_DELETED;
        }
        boolean deleted = partitionOf(topicId).isDeleted();
        if (deleted) {
            world.history.saw("a marker for a deleted topic");
        }
        return deleted;
    }

    private Partition partitionOf(UUID topicId) {
        return partitions.get((int) topicId.getLeastSignificantBits());
    }
}
