package io.kq.broker.tiering;

import io.kq.broker.partition.CopyTarget;
import io.kq.broker.partition.Hold;
import io.kq.broker.partition.Holder;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.TierLinks;
import io.kq.log.PartitionLog;
import io.kq.log.io.StorageFaultException;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.remote.format.UploadedOutcome;
import io.kq.log.remote.read.DamagedObject;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.RandomSource;
import io.kq.runtime.ThreadSource;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tiers of the partitions that this node leads. Each has at most one step queued or
 * running, and each thread at most one request to the store. No thread starts without a store or a
 * tiered topic. Any thread; never blocks.
 */
public final class Tiering implements TierLinks, Holder, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Tiering.class);

    private static final Duration TICK = Duration.ofMillis(250);
    private static final int QUEUE_MAX = 1 << 20;

    /** Elections wait for these threads, so they do not queue behind uploads. */
    private static final int CHECK_THREADS = 16;

    private final Host host;
    private final TierPeers peers;
    private final TierServices services;
    private final StoreOwnership ownership;
    private final TierRemoval removal;
    private final RollbackChecks rollbackChecks;
    private final ScheduledExecutorService scheduler;
    private final ExecutorService workers;

    private final Set<UUID> tieredTopics = ConcurrentHashMap.newKeySet();
    private final Map<TopicIdPartition, LedTier> led = new ConcurrentHashMap<>();
    private final AtomicBoolean ticking = new AtomicBoolean();
    private final AtomicBoolean removing = new AtomicBoolean();
    private final Map<TopicIdPartition, BackupDownload> downloads = new ConcurrentHashMap<>();
    private final CompactionLimit compaction = new CompactionLimit();
    private volatile PointPins pins = PointPins.UNKNOWN;

    /**
     * The backups that this node's elected replicas are downloading.
     *
     * @param error why one of them fails
     */
    public record Downloads(int count, Optional<String> error) {}

    /**
     * The node.
     *
     * @param random unpredictable, for any thread
     * @param faults told of bugs
     */
    public record Host(
            int nodeId,
            MetadataSource metadata,
            Clock clock,
            RandomSource random,
            FaultHandler faults,
            ThreadSource threads) {

        /** On real threads. */
        public Host(
                int nodeId,
                MetadataSource metadata,
                Clock clock,
                RandomSource random,
                FaultHandler faults) {
            this(nodeId, metadata, clock, random, faults, ThreadSource.SYSTEM);
        }
    }

    /** Without a store, the log start of a tiered topic still moves, but nothing is uploaded. */
    public Tiering(
            Host host,
            Optional<ObjectStore> store,
            TierPeers peers,
            TieringConfig config,
            int threadCount) {
        this.host = host;
        this.peers = peers;
        TierServices unchecked =
                new TierServices(
                        store,
                        host.metadata()::image,
                        new CommitQueue(host.nodeId(), peers)::commit,
                        config,
                        host.random());
        this.ownership = new StoreOwnership(unchecked);
        this.services = unchecked.ownedBy(ownership, host.clock());
        this.removal = new TierRemoval(host.nodeId(), services, ownership, () -> pins);
        this.scheduler = host.threads().scheduler("kq-tiering");
        this.workers = host.threads().refusing("kq-upload", threadCount, QUEUE_MAX);
        ExecutorService checkers =
                host.threads().refusing("kq-tier-check", CHECK_THREADS, QUEUE_MAX);
        this.rollbackChecks =
                new RollbackChecks(
                        services,
                        ownership,
                        check -> checkers.execute(guarded(check)),
                        host.clock());
    }

    /** Begins to work on these partitions, until the result is closed. */
    public AutoCloseable start(PartitionRegistry partitions) {
        partitions.holds().add(this);
        if (services.configured().isPresent()) {
            repeat(new CompactionReports(services, partitions)::step, CompactionReports.INTERVAL);
        }
        return host.metadata().subscribe(delta -> onUpdate(delta, partitions));
    }

    /** The tiered partitions that this node leads, as of a moment ago. */
    public List<TierStatus> status() {
        return led.values().stream().flatMap(tier -> tier.status().stream()).toList();
    }

    public Downloads downloads() {
        return new Downloads(
                downloads.size(),
                downloads.values().stream().flatMap(one -> one.error().stream()).findFirst());
    }

    public void setPins(PointPins known) {
        pins = known;
    }

    /** Keeps compaction from removing records that the backup still needs. */
    @Override
    public List<Hold> onCompaction(PartitionLog log, long committedEnd) {
        MetadataImage image = host.metadata().image();
        if (image.topic(log.partition().topicId()).filter(image::hasTier).isEmpty()) {
            return List.of();
        }
        LedTier tier = led.get(log.partition());
        boolean rewriting = tier != null && tier.isRewriting();
        return List.of(
                compaction.holdOn(
                        log, committedEnd, image, pins, rewriting, Moment.of(host.clock())));
    }

    /** For each led partition whose copy cannot be restored in full: why. */
    public List<String> copyProblems() {
        return led.values().stream().flatMap(tier -> tier.writer().copyProblem().stream()).toList();
    }

    /**
     * {@link #upload} for the stable records of all the topic's partitions that this node leads.
     */
    public CompletableFuture<?> flush(UUID topicId, PartitionRegistry partitions) {
        // A partition can have records before the first tick has seen it.
        Runnable addNew =
                () ->
                        host.metadata()
                                .image()
                                .topic(topicId)
                                .ifPresent(topic -> addLed(topic, partitions));
        return CompletableFuture.runAsync(addNew, scheduler)
                .thenCompose(added -> uploadLed(topicId));
    }

    private CompletableFuture<Void> uploadLed(UUID topicId) {
        return CompletableFuture.allOf(
                led.entrySet().stream()
                        .filter(tier -> tier.getKey().topicId().equals(topicId))
                        .map(tier -> catchUp(new LeadersLog(tier.getValue().leader())))
                        .toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Commits log starts that the partitions' leaders have reported, in their name. Fails if a
     * leader epoch has changed since the image.
     */
    public CompletableFuture<?> advanceStarts(
            MetadataImage image, Map<TopicIdPartition, Long> starts) {
        Map<Integer, CommitQueue> byLeader = new HashMap<>();
        List<CompletableFuture<Void>> commits = new ArrayList<>();
        starts.forEach((id, start) -> {
            PartitionImage partition = image.partition(id).orElseThrow();
            CommitQueue queue =
                    byLeader.computeIfAbsent(
                            partition.leader(), leader -> new CommitQueue(leader, peers));
            commits.add(
                    queue.commit(new TierCommit.AdvanceStart(id, partition.leaderEpoch(), start)));
        });
        return CompletableFuture.allOf(commits.toArray(CompletableFuture<?>[]::new));
    }

    /** The start of a backup lags too, and an undelete must not bring deleted records back. */
    private CompletableFuture<?> catchUp(LeadersLog log) {
        long start = log.leader().reads().logStartOffset();
        CompletableFuture<?> uploaded = upload(log.id(), log.stableEndOffset());
        return host.metadata()
                        .image()
                        .tiers()
                        .pointer(log.id())
                        .filter(at -> at.startOffset() < start)
                        .isPresent()
                ? CompletableFuture.allOf(
                        uploaded, advanceStart(log.id(), log.leaderEpoch(), start))
                : uploaded;
    }

    @Override
    public CompletableFuture<Boolean> upload(TopicIdPartition partition, long endOffset) {
        LedTier tier = led.get(partition);
        if (tier != null) {
            tier.writer().hurry(endOffset);
            stepSoon(tier);
        }
        return peers.whenApplied(image ->
                image.tiers().pointer(partition).map(TierPointer::endOffset).orElse(0L)
                        >= endOffset);
    }

    @Override
    public CompletableFuture<?> download(
            TopicIdPartition partition, TierPointer backup, CopyTarget target) {
        return CompletableFuture.runAsync(
                () ->
                        downloadOf(partition, backup)
                                .step(target, acceptsLoss(partition), host.clock().epochMillis()),
                workers);
    }

    /** Only the topic's own config counts: a default was not set with this damage in mind. */
    private boolean acceptsLoss(TopicIdPartition partition) {
        return host.metadata()
                .image()
                .topic(partition.topicId())
                .filter(topic -> TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE.flag(topic.configs()))
                .isPresent();
    }

    private BackupDownload downloadOf(TopicIdPartition partition, TierPointer backup) {
        return downloads.compute(
                partition,
                (id, known) ->
                        known != null && known.pointer().equals(backup)
                                ? known
                                : new BackupDownload(
                                        new StoredTier(services.store(), TierKeys.of(id, backup)),
                                        backup));
    }

    /** Has the leader rebuild the manifest, if that can repair what a read has found. */
    public void onDamage(DamagedObject damage) {
        LedTier tier = led.get(damage.id());
        if (tier != null && !damage.manifest().isEmpty()) {
            tier.writer().suspectManifest();
        }
    }

    /** Why the store is not this cluster's, or an ended tier cannot be emptied. */
    public Optional<String> storeProblem() {
        return ownership.problem().or(removal::lastError);
    }

    /**
     * Whether this node may write to the store; false while its claim is being committed. Blocking.
     *
     * @throws RejectedException FAILED_PRECONDITION: the store is not this cluster's
     */
    public boolean ownsStore() throws ObjectStoreException {
        return ownership.check(Moment.of(host.clock()));
    }

    /** Of a node that has a store. Its puts and deletes fail unless it {@link #ownsStore}. */
    public ObjectStore ownedStore() {
        return services.store();
    }

    private void onUpdate(MetadataDelta delta, PartitionRegistry partitions) {
        tieredTopics.removeAll(delta.removedTopics());
        boolean switched =
                delta.before().brokerConfigs().backsUp() != delta.after().brokerConfigs().backsUp();
        for (String name : switched ? delta.after().topics().keySet() : delta.changedTopics()) {
            TopicImage topic = delta.after().topic(name).orElseThrow();
            if (delta.after().hasTier(topic)) {
                tieredTopics.add(topic.id());
            } else {
                tieredTopics.remove(topic.id());
            }
        }
        if (tieredTopics.isEmpty() && !TierRemoval.hasWork(delta.after())) {
            return;
        }
        if (ticking.compareAndSet(false, true)) {
            repeat(() -> tick(partitions), TICK);
        }
        led.values().stream().filter(tier -> tier.writer().isCommitting()).forEach(this::stepSoon);
    }

    public Optional<WorkAge> oldestCommit() {
        long nowNanos = host.clock().nanoTime();
        return led.values().stream()
                .flatMap(tier -> tier.writer().commitAge(nowNanos).stream())
                .reduce(WorkAge::older);
    }

    private void repeat(Runnable work, Duration interval) {
        var _ =
                scheduler.scheduleWithFixedDelay(
                        guarded(work), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void tick(PartitionRegistry partitions) {
        rollbackChecks.tick();
        MetadataImage image = host.metadata().image();
        led.values()
                .removeIf(tier ->
                        !tier.leader().isLeading()
                                || !tieredTopics.contains(tier.leader().topicId()));
        tieredTopics.forEach(id -> image.topic(id).ifPresent(topic -> addLed(topic, partitions)));
        downloads
                .keySet()
                .removeIf(id ->
                        led.containsKey(id)
                                || image.tiers().pointer(id).isEmpty()
                                || image.partition(id)
                                        .filter(at -> at.leader() == host.nodeId())
                                        .isEmpty());
        for (LedTier tier : led.values()) {
            try {
                tier.observe(image, Moment.of(host.clock()));
            } catch (RejectedException | StorageFaultException e) {
                LOG.debug(
                        "Failed to measure the upload lag partition={}",
                        tier.leader().partition(),
                        e);
            }
            stepSoon(tier);
        }
        if (TierRemoval.hasWork(image) || removal.lastError().isPresent()) {
            submit(removing, removal::step);
        }
    }

    private void addLed(TopicImage topic, PartitionRegistry partitions) {
        for (int i = 0; i < topic.partitions().size(); i++) {
            TopicIdPartition id = new TopicIdPartition(topic.id(), i);
            if (topic.partitions().get(i).leader() == host.nodeId() && !led.containsKey(id)) {
                try {
                    led.put(
                            id,
                            new LedTier(
                                    partitions.leaderOf(id),
                                    services,
                                    ownership,
                                    partitions::topicSettings,
                                    () -> pins));
                } catch (RejectedException notYet) {
                    LOG.trace("Not leading yet partition={}", id, notYet);
                }
            }
        }
    }

    private void stepSoon(LedTier tier) {
        submit(tier.busy(), tier.writer()::step);
    }

    private void submit(AtomicBoolean busy, Consumer<Moment> step) {
        if (!scheduler.isShutdown() && busy.compareAndSet(false, true)) {
            workers.execute(
                    guarded(() -> {
                        step.accept(Moment.of(host.clock()));
                        busy.set(false);
                    }));
        }
    }

    private Runnable guarded(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException bug) {
                if (!scheduler.isShutdown()) {
                    Bugs.report("Failed to run a step of tiering", bug);
                    host.faults().onFault("tiering", bug);
                }
            }
        };
    }

    @Override
    public CompletableFuture<?> advanceStart(
            TopicIdPartition partition, int leaderEpoch, long offset) {
        Predicate<MetadataImage> shown =
                image ->
                        image.tiers()
                                .pointer(partition)
                                .filter(tier -> tier.startOffset() >= offset)
                                .isPresent();
        return services.commits()
                .apply(new TierCommit.AdvanceStart(partition, leaderEpoch, offset))
                .thenCompose(committed -> peers.whenApplied(shown))
                .handle((applied, failure) -> {
                    if (!Boolean.TRUE.equals(applied)) {
                        String cause =
                                failure == null
                                        ? "this node has not applied it"
                                        : RejectionCodec.fromThrowable(failure).getMessage();
                        throw new RejectedException(
                                        ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                                        "the controller did not confirm the deletion of the"
                                                + " records before offset "
                                                + offset
                                                + ": "
                                                + cause
                                                + "; repeat the deletion")
                                .indefinite();
                    }
                    return offset;
                });
    }

    @Override
    public CompletableFuture<Boolean> requireNotAhead(
            TopicIdPartition partition, TierPointer tier) {
        return rollbackChecks.begin(partition, tier);
    }

    @Override
    public CompletableFuture<ProducerSnapshot> producersAtEnd(
            TopicIdPartition partition, TierPointer tier) {
        if (tier.isEmpty()) {
            return CompletableFuture.completedFuture(ProducerSnapshot.unknownAt(tier.endOffset()));
        }
        return read(partition, tier, stored -> stored.producersAtEnd(tier));
    }

    /** {@link UploadedOutcome#of} the last object of a tier that is not empty. */
    public CompletableFuture<Optional<UploadedOutcome>> outcomeOf(
            TopicIdPartition partition, TierPointer tier, long producerId, long firstOffset) {
        return read(
                partition,
                tier,
                stored -> {
                    TierEntry last = stored.lastObject(tier);
                    return UploadedOutcome.of(last, stored.footer(last), producerId, firstOffset);
                });
    }

    private interface Read<T> {
        T from(StoredTier stored) throws ObjectStoreException;
    }

    private <T> CompletableFuture<T> read(
            TopicIdPartition partition, TierPointer tier, Read<T> read) {
        TierKeys keys = TierKeys.of(partition, tier);
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return read.from(new StoredTier(services.store(), keys));
                    } catch (ObjectStoreException | DamagedObjectException e) {
                        throw new RejectedException(
                                ErrorCode.STORAGE_FAULT, String.valueOf(e.getMessage()));
                    }
                },
                workers);
    }

    @Override
    public CompletableFuture<Optional<ProducerSnapshot>> producersOfLeader(
            TopicIdPartition partition, long offset) {
        int leaderId =
                host.metadata()
                        .image()
                        .partition(partition)
                        .map(PartitionImage::leader)
                        .orElse(PartitionImage.NO_LEADER);
        return peers.producersAt(leaderId, partition, offset);
    }

    /**
     * Steps in progress are not waited for, and not interrupted, which would close the log's files.
     * They end with their requests, and idle threads end by themselves.
     */
    @Override
    public void close() {
        scheduler.shutdown();
        led.clear();
    }
}
