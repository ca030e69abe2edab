package io.kq.broker.restore;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquireRequest;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.partition.core.share.Receipt;
import io.kq.broker.share.DeadLetterTopics;
import io.kq.broker.share.GroupRules;
import io.kq.broker.share.LedShare;
import io.kq.broker.share.OffsetReset;
import io.kq.broker.share.QueueHolds;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareEnvironment;
import io.kq.broker.share.ShareGroupConfig;
import io.kq.broker.share.SharePartitions;
import io.kq.broker.share.SharePass;
import io.kq.broker.share.SharePositions;
import io.kq.broker.share.ShareRead;
import io.kq.broker.share.state.LedStates;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.StateLane;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;

/** The real share partition and state store of one queue with delayed jobs, and its worker. */
final class SimulatedQueue implements QueueHolds.Directory {
    static final String GROUP = "workers";
    static final String TOPIC = "jobs";
    static final String STATE_TOPIC = "share-states";

    /** The group has no topic then, so that points have no position of it. */
    boolean awaitsFirstWorker;

    private final SimulatedNode node;
    private final ShareStart start;
    private final ShareKey key;
    private final SharePartitions partitions;
    private final PartitionReads reads;

    SimulatedQueue(SimulatedNode node, ShareStart start) {
        this(node, start, QueueHolds.DEFAULT_MILLIS, Optional.empty());
    }

    SimulatedQueue(
            SimulatedNode node,
            ShareStart start,
            long holdMillis,
            Optional<DeadLetterTopics> deadLetters) {
        this.node = node;
        this.start = start;
        this.key = new ShareKey(GROUP, node.metadata.id(TOPIC));
        this.reads =
                new PartitionReads(
                        node.registry, new JumpingThreads(node.loop), MemoryPlan.PROCESS);
        Executor disk = node.loop::submit;
        LedStates states =
                new LedStates(topic -> true, budget(Store.SHARE_STATES), disk, node.clock);
        StateLane lane =
                new StateLane(commands ->
                        states.of(node.leader(STATE_TOPIC))
                                .thenComposeAsync(loaded -> loaded.apply(commands), disk));
        GroupRules rules =
                new GroupRules(
                        () -> config(deadLetters.isPresent()),
                        node.metadata::image,
                        node.registry::topicSettings,
                        () -> holdMillis);
        this.partitions =
                new SharePartitions(
                        new SharePartitions.Host(
                                new ShareEnvironment(
                                        lane,
                                        budget(Store.SHARE_RECORDS),
                                        node.loop,
                                        node.clock,
                                        node.random),
                                group -> rules,
                                (target, source, batch) ->
                                        deadLetters.orElseThrow().append(target, source, batch),
                                budget(Store.SHARE_PARTITIONS),
                                disk,
                                disk));
        node.registry
                .holds()
                .add(new QueueHolds(partitions, this, node.metadata::image, () -> holdMillis));
    }

    private static ShareGroupConfig config(boolean hasDeadLetters) {
        var deadLetters =
                new ShareGroupConfig.DeadLetters("dlq", true, false, "", Optional.empty());
        return new ShareGroupConfig(
                45_000,
                5_000,
                30_000,
                5,
                2_000,
                false,
                true,
                false,
                OffsetReset.parse("earliest"),
                new ShareGroupConfig.Backoff(ShareGroupConfig.Backoff.Mode.OFF, 0, 0),
                hasDeadLetters ? Optional.of(deadLetters) : Optional.empty(),
                0,
                false);
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ShareStart>> startsOf(String groupId) {
        return completedFuture(Map.of(key.partition(), start));
    }

    @Override
    public CompletableFuture<Long> startOffset(ShareKey asked, ShareStart from) {
        return partitions
                .describe(asked, node.leader(TOPIC), from)
                .thenApply(ShareBacklog::startOffset);
    }

    @Override
    public CompletableFuture<?> configure(AlterTopicConfigs change) {
        return failedFuture(
                new RejectedException(ErrorCode.NOT_CONTROLLER, "There is no controller."));
    }

    @Override
    public CompletableFuture<Long> controllerIndex() {
        return CompletableFuture.completedFuture(node.metadata.image().index());
    }

    private StoreBudget budget(Store store) {
        return new StoreBudget(store, 1 << 20, StoreHeap.UNLIMITED, node.clock);
    }

    SharePosition position() {
        return node.await(
                SharePositions.read(partitions, key, node.leader(TOPIC), start, Runnable::run));
    }

    /** Accepts every job that the queue delivers now, and returns their offsets. */
    List<Long> work() {
        List<Long> offsets = new ArrayList<>();
        while (true) {
            LedShare share = node.await(partitions.open(key, node.leader(TOPIC), start, -1));
            SharePass pass =
                    new SharePass(
                            List.of(new SharePass.Source(key.partition(), completedFuture(share))),
                            new AcquireRequest("worker", 100, true, false),
                            1,
                            1 << 20);
            List<SharePass.Taken> taken = node.await(reads.poll(pass, Duration.ofSeconds(2)));
            if (taken.isEmpty()) {
                return offsets;
            }
            ShareRead read = taken.get(0).read();
            assertThat(read.failure()).isNull();
            read.slice().close();
            List<Acknowledgement> accepts = new ArrayList<>();
            for (AcquiredRange range : read.acquired()) {
                LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .forEach(offsets::add);
                long receipt = Receipt.of(share.partition().ownerId(), range.deliveryCount());
                accepts.add(
                        new Acknowledgement(
                                range.firstOffset(),
                                range.lastOffset(),
                                AcknowledgeType.ACCEPT,
                                receipt));
            }
            node.await(share.partition().acknowledge("worker", accepts));
        }
    }
}
