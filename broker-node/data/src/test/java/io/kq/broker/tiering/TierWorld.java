package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.TopicSettings;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.Decision;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.decision.TierDecisions;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.BrokerUnfenced;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.MetadataRecord.TopicDeleted;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One tiered partition with the product's writers, controller decisions and formats. Deposed
 * leaders go on until their images catch up. A request to the store stalls by running other events
 * before it returns.
 */
final class TierWorld {

    /** A defect that the checks must find. */
    enum Bug {
        NONE,
        CONTROLLER_IGNORES_LEADER_EPOCH,
        LEADER_IGNORES_TIER,
        LOCAL_RETENTION_IGNORES_TIER,
        SWEEP_TRUSTS_UNCOMMITTED_POINTER
    }

    static final TopicIdPartition PARTITION = new TopicIdPartition(new UUID(1, 2), 0);

    private static final String ENABLE = "remote.storage.enable";
    private static final TieringConfig CONFIG =
            new TieringConfig(
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(15),
                    Duration.ofSeconds(60),
                    4 * SimulatedLog.BATCH_BYTES,
                    2);

    /** No image is older than this, and no request later. */
    private static final long STALE_MILLIS_MAX = 20_000;

    final MemoryObjectStore store = new MemoryObjectStore();
    private final TierChecks checks = new TierChecks(store);
    private final RandomSource random;
    private final Bug bug;
    private final RetentionPolicy retention;
    private final List<Term> terms = new ArrayList<>();
    private final List<Runnable> inFlight = new ArrayList<>();

    /** What replicas out of sync, and old volumes, hold. */
    private final List<SimulatedLog> copies = new ArrayList<>();

    private final TierRemoval removal;
    private MetadataImage image;
    private long nowMillis;
    private long caughtUpMillis;
    private boolean faulty = true;
    private boolean stalled;
    private int firstEpochOfGeneration;
    int restartCount;

    /** One leader epoch, with the image of its node. */
    private final class Term {
        final SimulatedLog log;
        final UploadLag lag = new UploadLag();
        final TierServices services = services(() -> this.seen, this);
        final TierWriter writer;
        MetadataImage seen = image;
        boolean stepping;

        Term(int epoch, SimulatedLog from) {
            log =
                    new SimulatedLog(
                            epoch,
                            from.start,
                            from.epochs,
                            () ->
                                    seen.partition(PARTITION)
                                            .filter(now -> now.leaderEpoch() == epoch)
                                            .isPresent());
            writer =
                    new TierWriter(
                            log,
                            services,
                            new StoreOwnership(services),
                            topic -> retention,
                            lag,
                            new BackupUpkeep(
                                    log, () -> PointPins.UNKNOWN, () -> TopicSettings.BUILT_IN));
        }
    }

    TierWorld(long seed, Bug bug) {
        this.random = RandomSource.seeded(seed);
        this.bug = bug;
        this.retention =
                new RetentionPolicy(
                        -1,
                        random.nextInt(3) == 0
                                ? -1
                                : (20L + random.nextInt(60)) * SimulatedLog.BATCH_BYTES);
        this.image =
                ImageRecords.restore(
                        List.of(
                                new ClusterCreated("c", 1, 1, 0),
                                new BrokerRegistered(
                                        0,
                                        new UUID(0, 0),
                                        1,
                                        List.of(),
                                        "",
                                        List.of(),
                                        true,
                                        "",
                                        1,
                                        false),
                                new BrokerUnfenced(0, 1, 1),
                                new TopicCreated(
                                        PARTITION.topicId(),
                                        "t",
                                        List.of(state(0)),
                                        Map.of(ENABLE, "true"),
                                        false,
                                        1)),
                        1,
                        1);
        terms.add(new Term(0, new SimulatedLog(0, 0, List.of(), () -> false)));
        TierServices services = services(() -> image, null);
        this.removal =
                new TierRemoval(0, services, new StoreOwnership(services), () -> PointPins.UNKNOWN);
        store.faults((request, key) -> fault());
    }

    private static PartitionState state(int epoch) {
        return new PartitionState(List.of(0), List.of(0), List.of(), 0, epoch, epoch);
    }

    private TierServices services(Supplier<MetadataImage> seen, @Nullable Term sender) {
        return new TierServices(
                Optional.of(store), seen, commit -> send(commit, sender), CONFIG, random);
    }

    private Term leader() {
        return terms.get(terms.size() - 1);
    }

    private Moment now() {
        return new Moment(nowMillis, nowMillis * 1_000_000);
    }

    private Fault fault() {
        if (!faulty) {
            return Fault.NONE;
        }
        if (!stalled && random.nextInt(8) == 0) {
            stalled = true;
            for (int left = random.nextInt(6); left > 0; left--) {
                event();
            }
            stalled = false;
        }
        int pick = random.nextInt(60);
        return pick < 3
                ? List.of(Fault.FAIL, Fault.LOSE_RESPONSE, Fault.DELAY).get(pick)
                : Fault.NONE;
    }

    private CompletableFuture<Void> send(TierCommit commit, @Nullable Term sender) {
        if (commit instanceof TierCommit.AdvanceStart advance
                && sender != null
                && advance.startOffset() > sender.log.start) {
            assertThat(retention.retentionBytes())
                    .as("retention keeps its bytes")
                    .isBetween(
                            0L,
                            (sender.log.logEndOffset() - advance.startOffset())
                                    * SimulatedLog.BATCH_BYTES);
        }
        if (bug == Bug.SWEEP_TRUSTS_UNCOMMITTED_POINTER
                && commit instanceof TierCommit.Publish publish
                && sender != null) {
            sweepBy(publish.next(), sender);
        }
        CompletableFuture<Void> reply = new CompletableFuture<>();
        int fate = faulty ? random.nextInt(10) : 9;
        if (fate < 2) {
            reply.completeExceptionally(
                    new RejectedException(ErrorCode.NOT_READY, "timed out").indefinite());
        }
        if (fate > 0) {
            inFlight.add(() ->
                    decide(commit)
                            .ifPresentOrElse(
                                    reply::completeExceptionally, () -> reply.complete(null)));
        }
        return reply;
    }

    private void sweepBy(TierPointer pointer, Term sender) {
        TierSweep sweep = new TierSweep(sender.services, sender.log.leaderEpoch());
        sweep.isDue(pointer, now());
        try {
            sweep.step(
                    new StoredTier(store, new TierKeys(PARTITION, pointer.generation())), pointer);
        } catch (ObjectStoreException e) {
            sweep.expectOrphans();
        }
    }

    private Optional<RejectedException> decide(TierCommit asked) {
        TierCommit commit =
                bug == Bug.CONTROLLER_IGNORES_LEADER_EPOCH
                                && asked instanceof TierCommit.Publish publish
                        ? new TierCommit.Publish(
                                PARTITION, leader().log.leaderEpoch(), publish.next())
                        : asked;
        Decision<List<Optional<RejectedException>>> decision =
                TierDecisions.commit(
                        new CommitTiers(0, List.of(commit)), image, new Turn(nowMillis, 0, random));
        decision.records().forEach(this::apply);
        return decision.reply().get(0);
    }

    private void apply(MetadataRecord record) {
        image = ImageTransition.applyStrictly(image, List.of(record)).after();
        image.tiers().pointer(PARTITION).ifPresent(checks::read);
        boolean wasFaulty = faulty;
        faulty = false;
        image.tiers().pointer(PARTITION).ifPresent(checks::checkRebuild);
        faulty = wasFaulty;
    }

    /** One random event, and the checks. */
    void event() {
        Term any = random.nextInt(3) > 0 ? leader() : terms.get(random.nextInt(terms.size()));
        int pick = random.nextInt(200);
        if (pick < 30) {
            any.log.epochs.addAll(
                    Collections.nCopies(1 + random.nextInt(3), any.log.leaderEpoch()));
        } else if (pick < 100) {
            step(any);
        } else if (pick < 135 && !inFlight.isEmpty()) {
            inFlight.remove(random.nextInt(inFlight.size())).run();
        } else if (pick < 165) {
            leader().seen = image;
        } else if (pick < 175) {
            retainLocally(any);
        } else if (pick < 180 && any.log.leaderEpoch() >= firstEpochOfGeneration) {
            copies.add(any.log.copy());
        } else if (pick >= 180) {
            rareEvent(pick - 180);
        }
        passTime(random.nextInt(1_500));
        image.tiers()
                .pointer(PARTITION)
                .ifPresent(pointer -> checks.checkLeader(leader().log, pointer));
    }

    private void rareEvent(int pick) {
        if (pick < 2) {
            elect(leader().log);
        } else if (pick < 4 && !copies.isEmpty()) {
            elect(copies.get(random.nextInt(copies.size())));
        } else if (pick == 4 && random.nextInt(3) == 0) {
            long offset = random.nextInt((int) leader().log.logEndOffset() + 1);
            decide(new TierCommit.AdvanceStart(PARTITION, leader().log.leaderEpoch(), offset));
        } else if (pick == 5 && random.nextInt(6) == 0) {
            apply(new TopicConfigChanged(PARTITION.topicId(), ENABLE, Optional.empty()));
            apply(new TopicConfigChanged(PARTITION.topicId(), ENABLE, Optional.of("true")));
            leader().seen = image;
            copies.clear();
            firstEpochOfGeneration = leader().log.leaderEpoch();
        } else if (!stalled) {
            removal.step(now());
        }
    }

    private void step(Term term) {
        if (!term.stepping) {
            term.stepping = true;
            term.lag.observe(term.log.logEndOffset(), now().nanos());
            term.writer.step(now());
            term.stepping = false;
        }
    }

    private void retainLocally(Term term) {
        if (term.log.isLeading()) {
            long uploaded =
                    term.seen.tiers().pointer(PARTITION).map(TierPointer::endOffset).orElse(0L);
            long bound =
                    bug == Bug.LOCAL_RETENTION_IGNORES_TIER ? term.log.logEndOffset() : uploaded;
            term.log.deleteBefore(bound - random.nextInt(6));
        }
    }

    private void elect(SimulatedLog log) {
        int epoch = leader().log.leaderEpoch() + 1;
        apply(new PartitionChanged(PARTITION.topicId(), 0, state(epoch)));
        Term term = new Term(epoch, log);
        terms.add(term);
        Optional<TierPointer> pointer = image.tiers().pointer(PARTITION);
        if (pointer.isPresent()
                && !term.log.continues(pointer.get())
                && bug != Bug.LEADER_IGNORES_TIER) {
            term.log.restartAt(pointer.get().endOffset());
            restartCount++;
        }
    }

    private void passTime(long millis) {
        nowMillis += millis;
        if (nowMillis - caughtUpMillis >= STALE_MILLIS_MAX) {
            caughtUpMillis = nowMillis;
            store.applyDelayed();
            terms.forEach(term -> term.seen = image);
            terms.subList(0, terms.size() - 1).clear();
        }
    }

    /**
     * Without faults everything is uploaded and no orphan is left; nor anything of a deleted topic.
     */
    void finish() {
        faulty = false;
        settle();
        TierPointer pointer = image.tiers().pointer(PARTITION).orElseThrow();
        assertThat(pointer.endOffset()).isEqualTo(leader().log.logEndOffset());
        assertThat(leader().writer.lastError()).isEmpty();
        assertThat(objects()).isEqualTo(checks.read(pointer));
        checks.checkLeader(leader().log, pointer);

        apply(new TopicDeleted(PARTITION.topicId()));
        settle();
        assertThat(objects()).isEmpty();
        assertThat(image.tiers().tombstones()).isEmpty();
    }

    /** Sets a topic config and appends records, without faults. Returns the tier's end. */
    long appendWith(String key, String value, int count) {
        faulty = false;
        apply(new TopicConfigChanged(PARTITION.topicId(), key, Optional.of(value)));
        leader().log.epochs.addAll(Collections.nCopies(count, leader().log.leaderEpoch()));
        settle();
        return image.tiers().pointer(PARTITION).orElseThrow().endOffset();
    }

    /** Loses the current manifest, elects a leader, and deletes all uploaded records. */
    void giveUpALostManifest() throws ObjectStoreException {
        TierPointer pointer = image.tiers().pointer(PARTITION).orElseThrow();
        String key = new TierKeys(PARTITION, pointer.generation()).manifest(pointer.manifest());
        elect(leader().log);
        decide(
                new TierCommit.AdvanceStart(
                        PARTITION, leader().log.leaderEpoch(), pointer.endOffset()));
        // Last, because every change of the image checks the objects.
        store.delete(key);
        settle();
    }

    /** Elects a leader, which finds these objects missing. */
    void lose(Predicate<String> keys) {
        elect(leader().log);
        store.keys().stream().filter(keys).forEach(store::remove);
        settle();
    }

    private Set<String> objects() {
        return store.keys().tailSet(TierKeys.TOPICS);
    }

    private void settle() {
        for (int i = 0; i < 300; i++) {
            while (!inFlight.isEmpty()) {
                inFlight.remove(0).run();
            }
            leader().seen = image;
            step(leader());
            removal.step(now());
            passTime(4_000);
        }
    }
}
