package io.kq.broker.partition;

import io.kq.broker.compaction.CompactedPartition;
import io.kq.broker.partition.files.FileThreads;
import io.kq.broker.partition.files.LogDeletions;
import io.kq.broker.partition.follower.ReplicaIo;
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
 * Manages the replicas on this node, like Kafka's {@code ReplicaManager}. It applies each metadata
 * image: it opens the log of a newly assigned partition, makes each replica a leader or a follower,
 * and deletes the logs of deleted topics and removed replicas.
 *
 * <p>Its state changes on its own event loop, and blocking disk I/O runs on {@link FileThreads}.
 * Any thread may call lookups such as {@link #route}, which never block.
 *
 * <p>Replicas get roles, and logs are deleted, only once an image shows this process's
 * registration, because an earlier image may be outdated (rule 33 in
 * docs/internals/replication.md).
 */
public final class PartitionRegistry implements AutoCloseable {

    private static final Logger LOGGER = LoggerFactory.getLogger(PartitionRegistry.class);

    private static final Duration OPEN_RETRY = Duration.ofSeconds(5);

    /** The interval of the checks for lagging followers and failed disks. */
    private static final Duration TICK = Duration.ofMillis(500);

    private final LogStore store;
    private final int nodeId;
    private final HostedPartition.Services context;

    /** Makes each replica a leader or a follower. */
    private final Roles roles;

    /** Creates a replica's access to its records in the object store. */
    private final Function<TopicIdPartition, PartitionTier> tiers;

    /** Reads records from the object store. Empty until {@link #readTiersFrom}. */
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
    private final ReplicaCheckpointer checkpoints;
    private final DiskHistory history;

    /**
     * Stops the node if the cluster metadata is older than its logs, as after a restore of the
     * voters' disks.
     */
    private final RollbackGuard rollbackGuard;

    /** The logs that were on the disks when this process started. */
    private final Set<TopicIdPartition> logsAtStartup;

    /** This node's defaults for topic configs. After construction, only the loop writes it. */
    private volatile TopicSettings defaults;

    /** The newest image that the loop has acted on. */
    private volatile MetadataImage applied = MetadataImage.EMPTY;

    /** The epoch passed to {@link #registered}, or -1 before that. Written by the loop. */
    private volatile long brokerEpoch = -1;

    /** The last value passed to {@link #updateControllerLost}. Confined to the loop. */
    private boolean controllerLost;

    /**
     * Whether the logs that are not assigned to this node were removed since it last registered.
     */
    private boolean straysDeleted;

    /** An image has shown this process as registered, and is not rolled back. Set by the loop. */
    private volatile boolean rolesEnabled;

    /**
     * Subscribes to the metadata and starts the event loop.
     *
     * @param store owned by the caller, who closes it after the registry
     * @param faults receives only bugs; a damaged log fails the requests for it instead
     * @param defaults this node's defaults for topic configs
     * @param dependencies the connections to other nodes, and the node's checkpoint files
     */
    public PartitionRegistry(
            LogStore store,
            MetadataSource metadata,
            int nodeId,
            Clock clock,
            FaultHandler faults,
            TopicSettings defaults,
            PartitionDependencies dependencies) {
        this.store = store;
        this.fileThreads = new FileThreads(dependencies.threads());
        this.logsAtStartup = store.partitions();
        this.deletions = new LogDeletions(store, fileThreads);
        this.checkpoints =
                new ReplicaCheckpointer(
                        nodeId,
                        dependencies.memories(),
                        fileThreads,
                        store.directories().size() > 1,
                        clock.nanoTime());
        this.history = dependencies.history();
        this.rollbackGuard = new RollbackGuard(nodeId, history, fileThreads);
        this.nodeId = nodeId;
        this.defaults = defaults;
        this.routing = new Routing(metadata, nodeId, hosted);
        this.readRouting = new ReadRouting(metadata, nodeId, routing, hosted);
        this.loop = dependencies.threads().loop("kq-partitions", faults);
        Proposals proposals = new ProposalQueue(dependencies.controller(), () -> brokerEpoch, loop);
        this.tiers =
                id ->
                        new PartitionTier(
                                id,
                                metadata::image,
                                dependencies.tiers(),
                                fileThreads,
                                () -> remote,
                                () -> holds);
        this.roles = new Roles(nodeId, routing, proposals);
        this.context =
                new HostedPartition.Services(
                        nodeId,
                        clock,
                        loop,
                        dependencies.leaders(),
                        proposals,
                        dependencies.core());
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
                    if (rolesEnabled) {
                        checkpoints.tick(hosted, applied, context.clock().nanoTime());
                        saveSeenMetadata();
                    }
                    tick();
                });
    }

    private void saveSeenMetadata() {
        rollbackGuard.saveIfChanged(applied, () -> deletions.withPending(hosted.keySet()));
    }

    private void tick(TopicIdPartition id, HostedPartition replica) {
        replica.tick();
        StartConfirmation start = replica.startConfirmation();
        if (start.isOpen()) {
            replica.log().ifPresent(log -> start.tick(log, ioOf(id, replica)));
        }
        if (!replica.hasFailed()) {
            replica.checkDamage();
        }
        if (replica.hasFailed()) {
            reapply(id, replica);
        }
    }

    /** Tells all replicas whether this node has had no controller contact for a session timeout. */
    public void updateControllerLost(boolean lost) {
        loop.submit(() -> {
            controllerLost = lost;
            readRouting.setControllerLost(lost);
            hosted.values().forEach(replica -> replica.updateControllerLost(lost));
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

    public DiskHistory history() {
        return history;
    }

    /** Where consumers' reads go. Any thread. */
    public ReadRouting readRouting() {
        return readRouting;
    }

    /** Sets the reader for records of tiered partitions that lie below the local log start. */
    public void readTiersFrom(RemoteLogs logs) {
        remote = Optional.of(logs);
    }

    /**
     * Describes these replicas' logs for an election. An entry is empty while its log is being
     * opened or changed. Any thread.
     */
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
        HostedPartition replica = hosted.get(partition);
        return replica == null ? ReplicaCondition.OPENING : replica.condition();
    }

    /**
     * Finds the partition's current leader, on this node or another. Any thread; never blocks.
     *
     * @param topicId the expected topic id, or null for any
     * @throws RejectedException TOPIC_NOT_FOUND (also if the topic has a different id),
     *     PARTITION_NOT_FOUND, NO_LEADER; NOT_READY or STORAGE_FAULT if this node leads but its log
     *     is not open
     */
    public PartitionRoute route(String topic, int partition, @Nullable UUID topicId) {
        return routing.route(topic, partition, topicId);
    }

    /**
     * Records this process's broker epoch. Once an image shows that registration, logs on disk that
     * it does not assign to this node are strays, and are removed. An earlier image may still lack
     * a topic that was created just before the last shutdown.
     */
    public void registered(long epoch) {
        loop.submit(() -> {
            brokerEpoch = epoch;
            straysDeleted = false;
            maybeEnableRoles();
            deleteStrays();
        });
    }

    /** The registry's event loop, for timers and other short tasks that concern partitions. */
    public EventLoop timers() {
        return loop;
    }

    /** Replaces this node's defaults for topic configs. Any thread. */
    public void configure(TopicSettings newDefaults) {
        loop.submit(() -> {
            defaults = newDefaults;
            applied.topics().values().forEach(this::applyTopic);
        });
    }

    /** The components that keep records beyond their retention or compaction. */
    public LogHolds holds() {
        return holds;
    }

    /** Schedules retention to run periodically. */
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
                                    context.clock());
                    holds.forgetEnded();
                    hosted.values().forEach(retention::apply);
                    retainEvery(interval);
                });
    }

    /**
     * The local partitions of compacted topics, each with the offset up to which it may be
     * compacted now. Any thread; may block.
     */
    public List<CompactedPartition> compacted() {
        // An earlier or rolled-back image may lack share groups whose unfinished records must not
        // be compacted.
        if (!rolesEnabled || !showsThisProcess()) {
            return List.of();
        }
        return hosted.entrySet().stream()
                .flatMap(entry -> compacted(entry.getKey(), entry.getValue()).stream())
                .toList();
    }

    private Optional<CompactedPartition> compacted(TopicIdPartition id, HostedPartition replica) {
        PartitionLog log = replica.log().orElse(null);
        CompactionPolicy policy =
                applied.topic(id.topicId())
                        .filter(topic -> id.partition() < topic.partitions().size())
                        .flatMap(defaults::compaction)
                        .orElse(null);
        if (log == null || policy == null) {
            return Optional.empty();
        }
        CleanupPlan plan =
                holds.planCompaction(log, replica.state().watermark().offset(), replica.leader());
        plan.checkAllows(plan.end(), id);
        return Optional.of(
                new CompactedPartition(
                        replica.name(),
                        log,
                        plan.keepsTombstones() ? policy.keepingTombstones() : policy,
                        plan.end()));
    }

    /** The configs in effect for topics on this node. Any thread. */
    public TopicSettings topicSettings() {
        return defaults;
    }

    private void apply(MetadataDelta delta) {
        if (!rollbackGuard.accepts(delta)) {
            return;
        }
        applied = delta.after();
        maybeEnableRoles();
        ReplicaChanges changes = new ReplicaChanges(delta, nodeId);
        if (rolesEnabled) {
            changes.deleted()
                    .forEach(id -> remove(id, Routing.topicGone(delta.before(), id.topicId())));
        }
        changes.changed().forEach(changed -> applyPartition(changed.topic(), changed.index()));
        if (changes.changesBrokers()) {
            hosted.entrySet().stream()
                    .filter(entry -> changes.changesBrokerOf(entry.getKey()))
                    .forEach(entry -> reapply(entry.getKey(), entry.getValue()));
            checkpoints.brokersChanged(context.clock().nanoTime());
        }
        checkpoints.listNew(hosted, applied);
        deleteStrays();
    }

    /**
     * Enables roles and deletions at the first image that shows this process as registered (rule
     * 33). An earlier image may name the previous process as leader although another node leads
     * now, or may lack a replica that was assigned here again. Until then, existing logs are opened
     * but none is created, because a voter replays old images with topics that no longer exist.
     */
    private void maybeEnableRoles() {
        if (rolesEnabled || !showsThisProcess() || !rollbackGuard.admits(applied, hosted)) {
            return;
        }
        rolesEnabled = true;
        store.setPreexisting(checkpoints.storedEarlier(applied));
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

    /** Applies the current image to a replica again, if it is still hosted. */
    private void reapply(TopicIdPartition id, HostedPartition replica) {
        if (hosted.get(id) == replica) {
            applied.topic(id.topicId()).ifPresent(topic -> updateReplica(id, replica, topic));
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
        HostedPartition replica = hosted.get(id);
        if (replica == null) {
            if (assigned && (rolesEnabled || logsAtStartup.contains(id))) {
                addReplica(id, topic);
            }
        } else if (assigned) {
            updateReplica(id, replica, topic);
        } else if (rolesEnabled) {
            remove(id, routing.notLeaderError(topic, i));
        }
    }

    private void addReplica(TopicIdPartition id, TopicImage topic) {
        CompletableFuture<?> deleted = deletions.end(id);
        HostedPartition replica =
                new HostedPartition(
                        new TopicPartition(topic.name(), id.partition()),
                        context,
                        rolesEnabled ? checkpoints.listedAfter(deleted, id, topic) : deleted,
                        checkpoints.claim(id),
                        tiers.apply(id));
        hosted.put(id, replica);
        open(id, replica, topic);
    }

    private void open(TopicIdPartition id, HostedPartition replica, TopicImage topic) {
        LogConfig config = defaults.logConfig(topic, applied);
        Executor thread = logsAtStartup.contains(id) ? fileThreads : fileThreads.forNewLogs();
        CompletableFuture<PartitionLog> opening =
                replica.pendingIo()
                        .thenApplyAsync(done -> openLog(id, replica, topic, config), thread);
        replica.setPendingIo(opening.exceptionally(failure -> null));
        CompletableFuture<?> _ =
                opening.whenComplete((log, failure) ->
                        loop.submit(() -> onOpened(id, replica, log, config, failure)));
    }

    /** Blocks. A log that replaces another inherits its unconfirmed start. */
    private PartitionLog openLog(
            TopicIdPartition id, HostedPartition replica, TopicImage topic, LogConfig config) {
        PartitionLog log = store.open(id, topic.name(), config);
        replica.startConfirmation().saveIn(log);
        return log;
    }

    private void onOpened(
            TopicIdPartition id,
            HostedPartition replica,
            @Nullable PartitionLog log,
            LogConfig config,
            @Nullable Throwable failure) {
        if (hosted.get(id) != replica) {
            return;
        }
        if (log == null) {
            onOpenFailed(id, replica, Causes.rejection(failure));
            return;
        }
        replica.opened(log, config);
        if (rolesEnabled) {
            rollbackGuard.checkEpoch(log, applied);
            // Record the new log in the seen-metadata file at once. After a crash, a log that the
            // file does not list could not be deleted, only set aside.
            saveSeenMetadata();
        }
        reapply(id, replica);
    }

    private void onOpenFailed(
            TopicIdPartition id, HostedPartition replica, RejectedException reason) {
        replica.openFailed(reason);
        if (reason.code() != ErrorCode.DISK_FULL) {
            LOGGER.error(
                    "Cannot open log, partition is unavailable partition={} reason={}",
                    replica.name(),
                    reason.getMessage());
            return;
        }
        LOGGER.warn(
                "Could not open log, retrying in {} s partition={} reason={}",
                OPEN_RETRY.toSeconds(),
                replica.name(),
                reason.getMessage());
        loop.schedule(
                OPEN_RETRY,
                () -> {
                    if (hosted.get(id) == replica) {
                        applied.topic(id.topicId()).ifPresent(topic -> open(id, replica, topic));
                    }
                });
    }

    private void updateReplica(TopicIdPartition id, HostedPartition replica, TopicImage topic) {
        replica.configure(defaults.logConfig(topic, applied));
        if (!rolesEnabled || rollbackGuard.hasRefused()) {
            return;
        }
        Roles.ClusterView roleContext = new Roles.ClusterView(applied, controllerLost);
        boolean needed = roles.assign(id, replica, topic, ioOf(id, replica), roleContext);
        if (!needed && replica.tryResetForRefetch()) {
            LOGGER.warn("Cannot open replica, fetching it again partition={}", replica.name());
            replica.setPendingIo(
                    replica.pendingIo()
                            .thenRunAsync(() -> store.setAsideDamaged(id), fileThreads)
                            .exceptionally(Bugs.orSkip("Failed to set a replica aside")));
            open(id, replica, topic);
        }
    }

    private ReplicaIo ioOf(TopicIdPartition id, HostedPartition replica) {
        return new QueuedReplicaIo(
                replica,
                loop,
                fileThreads,
                () -> hosted.get(id) == replica,
                () -> reapply(id, replica),
                () -> recreate(id, replica));
    }

    private PartitionLog recreate(TopicIdPartition id, HostedPartition replica) {
        TopicImage topic =
                applied.topic(id.topicId())
                        .orElseThrow(() -> Routing.topicGone(applied, id.topicId()));
        store.delete(id);
        return openLog(id, replica, topic, defaults.logConfig(topic, applied));
    }

    /** Ends the role and deletes the log. */
    private void remove(TopicIdPartition id, RejectedException reason) {
        HostedPartition replica = hosted.remove(id);
        if (replica != null) {
            replica.close(reason);
            deletions.delete(id, replica.pendingIo());
        }
    }

    private void deleteStrays() {
        if (rolesEnabled && !straysDeleted && showsThisProcess()) {
            straysDeleted = true;
            deletions.removeAllBut(hosted.keySet(), rollbackGuard::explains);
        }
    }

    /** Ends all roles and waits for pending disk I/O. The log store stays open. */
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
        hosted.values().forEach(replica -> replica.close(stopping));
        if (rolesEnabled) {
            checkpoints.close(hosted, applied);
            rollbackGuard.close(applied, deletions.withPending(hosted.keySet()));
        }
        hosted.clear();
        fileThreads.close();
    }
}
