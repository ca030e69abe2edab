package io.kq.broker.partition;

import io.kq.broker.compaction.CompactedPartition;
import io.kq.broker.partition.files.FileThreads;
import io.kq.broker.partition.files.LogDeletions;
import io.kq.broker.partition.follower.FollowerFiles;
import io.kq.broker.partition.isr.ProposalQueue;
import io.kq.broker.partition.isr.Proposals;
import io.kq.log.LogConfig;
import io.kq.log.LogStore;
import io.kq.log.PartitionLog;
import io.kq.log.compaction.CompactionPolicy;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.read.RemoteLogs;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.FaultHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions of this node. Follows the metadata image: opens a log when a partition is assigned
 * here, leads when the image says so and steps down when it says otherwise, deletes the logs of
 * deleted topics. {@link #route} is for any thread and never blocks; everything else happens on a
 * loop of its own, blocking work on a few threads beside it.
 */
public final class PartitionRegistry implements AutoCloseable {

    private static final Logger LOGGER = LoggerFactory.getLogger(PartitionRegistry.class);

    private static final Duration OPEN_RETRY = Duration.ofSeconds(5);

    /** How often lagging followers and failed disks are looked for. */
    private static final Duration TICK = Duration.ofMillis(500);

    private final LogStore store;
    private final int nodeId;
    private final HostedPartition.Surroundings around;
    private final Roles roles;
    private final Function<TopicIdPartition, PartitionTier> tiers;
    private volatile Optional<RemoteLogs> remote = Optional.empty();
    private final LogHolds holds =
            new LogHolds(new MirrorHolds(() -> this.applied), new ReplicaHolds(() -> this.applied));

    private final Routing routing;
    private final ReadRouting readRouting;
    private final EventLoop loop;
    private final FileThreads fileThreads;
    private final AutoCloseable subscription;

    /** Written by the loop only. */
    private final Map<TopicIdPartition, HostedPartition> hosted = new ConcurrentHashMap<>();

    private final LogDeletions deletions;
    private final ReplicaMemories memories;
    private final RollbackGuard guard;

    /** The logs that were on the disks when this process started. */
    private final Set<TopicIdPartition> found;

    /** What a topic does not set. Written by the loop only, once it runs. */
    private volatile TopicSettings defaults;

    /** The newest image that the loop has acted on. */
    private volatile MetadataImage applied = MetadataImage.EMPTY;

    /** What {@link #registered} was told, -1 before; of the loop. */
    private volatile long brokerEpoch = -1;

    /** As last told; of the loop. */
    private boolean controllerLost;

    private boolean straysDeleted;

    /** An image has shown this process as registered, and is not rolled back. Set by the loop. */
    private volatile boolean begun;

    /**
     * Starts to follow the image.
     *
     * @param store stays the caller's: closed after this
     * @param faults told of bugs only; a damaged log is refused to those who ask for it
     * @param defaults what a topic does not set
     * @param outside the other nodes
     */
    public PartitionRegistry(
            LogStore store,
            MetadataSource metadata,
            int nodeId,
            Clock clock,
            FaultHandler faults,
            TopicSettings defaults,
            Outside outside) {
        this.store = store;
        this.fileThreads = new FileThreads(outside.threads());
        this.found = store.partitions();
        this.deletions = new LogDeletions(store, fileThreads);
        this.memories =
                new ReplicaMemories(
                        nodeId,
                        outside.memories(),
                        fileThreads,
                        store.directories().size() > 1,
                        clock.nanoTime());
        this.guard = new RollbackGuard(nodeId, outside.history(), fileThreads);
        this.nodeId = nodeId;
        this.defaults = defaults;
        this.routing = new Routing(metadata, nodeId, hosted);
        this.readRouting = new ReadRouting(metadata, nodeId, routing, hosted);
        this.loop = outside.threads().loop("kq-partitions", faults);
        Proposals proposals = new ProposalQueue(outside.controller(), () -> brokerEpoch, loop);
        this.tiers =
                id ->
                        new PartitionTier(
                                id,
                                metadata::image,
                                outside.tiers(),
                                fileThreads,
                                () -> remote,
                                () -> holds);
        this.roles = new Roles(nodeId, routing, proposals);
        this.around =
                new HostedPartition.Surroundings(
                        nodeId, clock, loop, outside.leaders(), proposals, outside.core());
        this.subscription = metadata.subscribe(delta -> loop.submit(() -> apply(delta)));
        tick();
    }

    private void tick() {
        loop.schedule(
                TICK,
                () -> {
                    hosted.forEach(this::tick);
                    if (straysDeleted) {
                        store.releaseDamaged(id -> roles.isReplaced(id, applied));
                    }
                    if (begun) {
                        memories.tick(hosted, applied, around.clock().nanoTime());
                        saveSeenMetadata();
                    }
                    tick();
                });
    }

    private void saveSeenMetadata() {
        guard.saveIfChanged(applied, () -> deletions.withPending(hosted.keySet()));
    }

    private void tick(TopicIdPartition id, HostedPartition here) {
        here.tick();
        if (!here.hasFailed()) {
            here.checkDamage();
        }
        if (here.hasFailed()) {
            reapply(id, here);
        }
    }

    /** Whether no controller has answered within a session's length. */
    public void controllerReach(boolean lost) {
        loop.submit(
                () -> {
                    controllerLost = lost;
                    readRouting.setControllerLost(lost);
                    hosted.values().forEach(here -> here.controllerReach(lost));
                });
    }

    /**
     * The leader of a partition that this node leads. Any thread; never blocks.
     *
     * @throws RejectedException NOT_LEADER, NO_LEADER, NOT_READY, STORAGE_FAULT,
     *     PARTITION_NOT_FOUND
     */
    public PartitionLeader leaderOf(TopicIdPartition partition) {
        return routing.leaderOf(partition);
    }

    /** Where consumers' reads go. Any thread. */
    public ReadRouting readRouting() {
        return readRouting;
    }

    /** Lets consumers read what is below the local start of tiered partitions. */
    public void readTiersFrom(RemoteLogs logs) {
        remote = Optional.of(logs);
    }

    /** The logs of these replicas, for an election; empty: not open yet. Any thread. */
    public CompletableFuture<List<Optional<ReplicaReport>>> reports(List<TopicIdPartition> ids) {
        return CompletableFuture.supplyAsync(
                () -> ids.stream().map(hosted::get).map(ReplicaReports::of).toList(), fileThreads);
    }

    /** Deletes a leaderless replica's records before an offset, for its election. Any thread. */
    public void adoptLogStart(TopicIdPartition id, int leaderEpoch, long startOffset) {
        Optional.ofNullable(hosted.get(id))
                .map(HostedPartition::follower)
                .ifPresent(follower -> follower.adoptLogStart(leaderEpoch, startOffset));
    }

    /** The producers at an offset of a log that this node leads, for a follower. Any thread. */
    public CompletableFuture<Optional<ProducerSnapshot>> producersAt(
            TopicIdPartition id, long offset) {
        PartitionLog log = leaderOf(id).log();
        return CompletableFuture.supplyAsync(() -> log.tiering().producersAt(offset), fileThreads);
    }

    /** The log of a replica here, if it is open. Any thread; never blocks. */
    public Optional<PartitionLog> logOf(TopicIdPartition partition) {
        return Optional.ofNullable(hosted.get(partition)).flatMap(HostedPartition::log);
    }

    /** The condition of a replica that is assigned to this node. Any thread; never blocks. */
    public ReplicaCondition conditionOf(TopicIdPartition partition) {
        HostedPartition here = hosted.get(partition);
        return here == null ? ReplicaCondition.OPENING : here.condition();
    }

    /**
     * Where requests for a partition go now. Any thread; never blocks.
     *
     * @param topicId null: any
     * @throws RejectedException TOPIC_NOT_FOUND (also if the topic has another id than asked for),
     *     PARTITION_NOT_FOUND, NO_LEADER; NOT_READY or STORAGE_FAULT if this node leads but its log
     *     is not open
     */
    public PartitionRoute route(String topic, int partition, @Nullable UUID topicId) {
        return routing.route(topic, partition, topicId);
    }

    /**
     * This process is registered as a broker with this epoch. From the first image on that shows
     * it, logs on the disk that the image does not assign to this node are strays and removed: an
     * image of before may just not know yet of a topic that was made a moment before the last stop.
     */
    public void registered(long epoch) {
        loop.submit(
                () -> {
                    brokerEpoch = epoch;
                    straysDeleted = false;
                    begin();
                    deleteStrays();
                });
    }

    /** Where timers and other short work around partitions run. */
    public EventLoop timers() {
        return loop;
    }

    /** What topics do not set is this from now on. Any thread. */
    public void configure(TopicSettings otherwise) {
        loop.submit(
                () -> {
                    defaults = otherwise;
                    applied.topics().values().forEach(this::applyTopic);
                });
    }

    /** Who keeps records beyond their retention or compaction. */
    public LogHolds holds() {
        return holds;
    }

    /** Has old records deleted again and again. */
    public void retainEvery(Duration interval) {
        loop.schedule(
                interval,
                () -> {
                    Retention retention =
                            new Retention(
                                    () -> applied,
                                    () -> defaults,
                                    loop,
                                    fileThreads,
                                    around.clock());
                    holds.forgetEnded();
                    hosted.values().forEach(retention::apply);
                    retainEvery(interval);
                });
    }

    /** The partitions here that are to be compacted, as they are now. Any thread; may block. */
    public List<CompactedPartition> compacted() {
        // An earlier or rolled-back image may lack the groups that hold records.
        if (!begun || !showsThisProcess()) {
            return List.of();
        }
        return hosted.entrySet().stream()
                .flatMap(one -> compacted(one.getKey(), one.getValue()).stream())
                .toList();
    }

    private Optional<CompactedPartition> compacted(TopicIdPartition id, HostedPartition here) {
        PartitionLog log = here.log().orElse(null);
        CompactionPolicy policy =
                applied.topic(id.topicId())
                        .filter(topic -> id.partition() < topic.partitions().size())
                        .flatMap(defaults::compaction)
                        .orElse(null);
        if (log == null || policy == null) {
            return Optional.empty();
        }
        CleanupPlan plan =
                holds.planCompaction(log, here.state().watermark().offset(), here.leader());
        plan.checkAllows(plan.end(), id);
        return Optional.of(
                new CompactedPartition(
                        here.name(),
                        log,
                        plan.keepsTombstones() ? policy.keepingTombstones() : policy,
                        plan.end()));
    }

    /** The configs in effect for topics on this node. Any thread. */
    public TopicSettings topicSettings() {
        return defaults;
    }

    private void apply(MetadataDelta delta) {
        if (!guard.accepts(delta)) {
            return;
        }
        applied = delta.after();
        begin();
        ReplicaChanges changes = new ReplicaChanges(delta, nodeId);
        if (begun) {
            changes.deleted()
                    .forEach(id -> remove(id, Routing.topicGone(delta.before(), id.topicId())));
        }
        changes.changed().forEach(changed -> applyPartition(changed.topic(), changed.index()));
        if (changes.changesBrokers()) {
            hosted.entrySet().stream()
                    .filter(entry -> changes.changesBrokerOf(entry.getKey()))
                    .forEach(entry -> reapply(entry.getKey(), entry.getValue()));
            memories.brokersChanged(around.clock().nanoTime());
        }
        memories.listNew(hosted, applied);
        deleteStrays();
    }

    /**
     * From the first image on that shows this process as registered, replicas have roles and may be
     * deleted (rule 33). One of before may name the process that was here last as a leader while
     * others lead by now, or not know of a replica that came back. Logs are opened meanwhile, but
     * none is made: a voter goes through the images of long ago, with topics that are no more.
     */
    private void begin() {
        if (begun || !showsThisProcess() || !guard.admits(applied, hosted)) {
            return;
        }
        begun = true;
        store.setPreexisting(memories.storedEarlier(applied));
        for (TopicIdPartition id : List.copyOf(hosted.keySet())) {
            if (applied.topic(id.topicId()).isEmpty()) {
                remove(id, Routing.topicGone(applied, id.topicId()));
            }
        }
        applied.topics().values().forEach(this::applyTopic);
    }

    private boolean showsThisProcess() {
        return brokerEpoch >= 0
                && applied.broker(nodeId)
                        .filter(self -> self.brokerEpoch() == brokerEpoch)
                        .isPresent();
    }

    /** Tells a partition what the image says of it and of the brokers around it. */
    private void reapply(TopicIdPartition id, HostedPartition here) {
        if (hosted.get(id) == here) {
            applied.topic(id.topicId()).ifPresent(topic -> follow(id, here, topic));
        }
    }

    private void applyTopic(TopicImage topic) {
        for (int i = 0; i < topic.partitions().size(); i++) {
            applyPartition(topic, i);
        }
    }

    private void applyPartition(TopicImage topic, int i) {
        TopicIdPartition id = new TopicIdPartition(topic.id(), i);
        boolean assigned = topic.partitions().get(i).replicas().contains(nodeId);
        HostedPartition here = hosted.get(id);
        if (here == null) {
            if (assigned && (begun || found.contains(id))) {
                host(id, topic);
            }
        } else if (assigned) {
            follow(id, here, topic);
        } else if (begun) {
            remove(id, routing.elsewhere(topic, i));
        }
    }

    private void host(TopicIdPartition id, TopicImage topic) {
        CompletableFuture<?> deleted = deletions.end(id);
        HostedPartition here =
                new HostedPartition(
                        new TopicPartition(topic.name(), id.partition()),
                        around,
                        begun ? memories.listedAfter(deleted, id, topic) : deleted,
                        memories.claim(id),
                        tiers.apply(id));
        hosted.put(id, here);
        open(id, here, topic);
    }

    private void open(TopicIdPartition id, HostedPartition here, TopicImage topic) {
        LogConfig config = defaults.logConfig(topic, applied);
        Executor thread = found.contains(id) ? fileThreads : fileThreads.forNewLogs();
        CompletableFuture<PartitionLog> opening =
                here.files().thenApplyAsync(done -> store.open(id, topic.name(), config), thread);
        here.filesBusyUntil(opening.exceptionally(failure -> null));
        CompletableFuture<?> unused =
                opening.whenComplete(
                        (log, failure) ->
                                loop.submit(() -> opened(id, here, log, config, failure)));
    }

    private void opened(
            TopicIdPartition id,
            HostedPartition here,
            @Nullable PartitionLog log,
            LogConfig config,
            @Nullable Throwable failure) {
        if (hosted.get(id) != here) {
            return;
        }
        if (log == null) {
            openFailed(id, here, Causes.rejection(failure));
            return;
        }
        here.opened(log, config);
        if (begun) {
            guard.checkEpoch(log, applied);
            // At once: after a crash, a new log that no save lists could only be set aside.
            saveSeenMetadata();
        }
        reapply(id, here);
    }

    private void openFailed(TopicIdPartition id, HostedPartition here, RejectedException reason) {
        here.openFailed(reason);
        if (reason.code() != ErrorCode.DISK_FULL) {
            LOGGER.error(
                    "Cannot open log, partition is unavailable partition={} reason={}",
                    here.name(),
                    reason.getMessage());
            return;
        }
        LOGGER.warn(
                "Could not open log, retrying in {} s partition={} reason={}",
                OPEN_RETRY.toSeconds(),
                here.name(),
                reason.getMessage());
        loop.schedule(
                OPEN_RETRY,
                () -> {
                    if (hosted.get(id) == here) {
                        applied.topic(id.topicId()).ifPresent(topic -> open(id, here, topic));
                    }
                });
    }

    private void follow(TopicIdPartition id, HostedPartition here, TopicImage topic) {
        here.configure(defaults.logConfig(topic, applied));
        if (!begun || guard.hasRefused()) {
            return;
        }
        Roles.Word word = new Roles.Word(applied, controllerLost);
        boolean needed = roles.give(id, here, topic, filesOf(id, here), word);
        if (!needed && here.mayBeginAnew()) {
            LOGGER.warn("Cannot open replica, fetching it again partition={}", here.name());
            here.filesBusyUntil(
                    here.files()
                            .thenRunAsync(() -> store.setAsideDamaged(id), fileThreads)
                            .exceptionally(Bugs.orSkip("Failed to set a replica aside")));
            open(id, here, topic);
        }
    }

    private FollowerFiles filesOf(TopicIdPartition id, HostedPartition here) {
        return new ReplicaFiles(
                here,
                loop,
                fileThreads,
                () -> hosted.get(id) == here,
                () -> reapply(id, here),
                () -> recreate(id));
    }

    private PartitionLog recreate(TopicIdPartition id) {
        TopicImage topic =
                applied.topic(id.topicId())
                        .orElseThrow(() -> Routing.topicGone(applied, id.topicId()));
        store.delete(id);
        return store.open(id, topic.name(), defaults.logConfig(topic, applied));
    }

    /** Ends the role and deletes the log. */
    private void remove(TopicIdPartition id, RejectedException reason) {
        HostedPartition here = hosted.remove(id);
        if (here != null) {
            here.close(reason);
            deletions.delete(id, here.files());
        }
    }

    private void deleteStrays() {
        if (begun && !straysDeleted && showsThisProcess()) {
            straysDeleted = true;
            deletions.removeAllBut(hosted.keySet(), guard::explains);
        }
    }

    /** Leads nothing any more, finishes the work on files. The log store stays open. */
    @Override
    public void close() {
        try {
            subscription.close();
        } catch (Exception e) {
            LOGGER.warn("Could not close the metadata subscription", e);
        }
        loop.close();
        RejectedException stopping =
                new RejectedException(ErrorCode.NOT_READY, "node " + nodeId + " is stopping");
        hosted.values().forEach(here -> here.close(stopping));
        if (begun) {
            memories.close(hosted, applied);
            guard.close(applied, deletions.withPending(hosted.keySet()));
        }
        hosted.clear();
        fileThreads.close();
    }
}
