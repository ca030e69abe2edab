package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.partition.TopicSettings;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.decision.TierDecisions;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.work.WorkAge;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One leader with the default intervals and page size, whose commits apply at once. */
class TierWriterTest {

    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final Duration STEP = Duration.ofSeconds(10);

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final RandomSource random = RandomSource.seeded(1);
    private final ManualClock clock = new ManualClock();
    private final UploadLag lag = new UploadLag();
    private MetadataImage image =
            ImageRecords.restore(
                    List.of(
                            new ClusterCreated("c", 1, 1, 0),
                            new TopicCreated(
                                    TierWorld.PARTITION.topicId(),
                                    "t",
                                    List.of(state(0)),
                                    Map.of("remote.storage.enable", "true"),
                                    false,
                                    1)),
                    1,
                    1);
    private final TierServices services =
            new TierServices(
                    Optional.of(store),
                    () -> image,
                    this::commit,
                    new TieringConfig(INTERVAL, INTERVAL, INTERVAL),
                    random);
    private boolean losesCommits;
    private RetentionPolicy retention = RetentionPolicy.keepAll();
    private SimulatedLog log = new SimulatedLog(0, 0, List.of(), () -> true);
    private TierWriter writer = newWriter();

    private static PartitionState state(int epoch) {
        return new PartitionState(List.of(0), List.of(0), List.of(), 0, epoch, Math.min(1, epoch));
    }

    private TierWriter newWriter() {
        return new TierWriter(
                log,
                services,
                new StoreOwnership(services),
                topic -> retention,
                lag,
                new BackupUpkeep(log, () -> PointPins.UNKNOWN, () -> TopicSettings.BUILT_IN));
    }

    private CompletableFuture<Void> commit(TierCommit commit) {
        if (losesCommits) {
            return CompletableFuture.failedFuture(
                    new RejectedException(ErrorCode.UNREACHABLE, "reset"));
        }
        apply(
                TierDecisions.commit(
                                new CommitTiers(0, List.of(commit)), image, new Turn(0, 0, random))
                        .records());
        return CompletableFuture.completedFuture(null);
    }

    private void apply(List<MetadataRecord> records) {
        image = ImageTransition.applyStrictly(image, records).after();
    }

    private void run(Duration time) {
        for (long left = time.dividedBy(STEP); left > 0; left--) {
            lag.observe(log.logEndOffset(), clock.nanoTime());
            clock.advance(STEP);
            writer.step(Moment.of(clock));
        }
    }

    /** One record for each. */
    private void upload(int count) {
        for (int i = 0; i < count; i++) {
            log.epochs.add(log.leaderEpoch());
            run(INTERVAL);
        }
    }

    /** The checks of ownership are left out: all partitions of a node share them. */
    @ParameterizedTest
    @CsvSource({"1000, 3.2", "280, 4.2"})
    void anUploadTakesThreeRequestsAndItsExpiryOne(int retainedCount, double requestsMax) {
        retention = new RetentionPolicy(-1, (long) retainedCount * SimulatedLog.BATCH_BYTES);
        upload(300);
        List<String> requests = new ArrayList<>();
        store.faults((request, key) -> {
            requests.add(key);
            return Fault.NONE;
        });

        upload(300);

        requests.removeIf(StoreOwnership.OWNERS::equals);
        assertThat(requests.size() / 300.0).isBetween(3.0, requestsMax);
    }

    private List<String> keys(String suffix) {
        return store.keys().stream().filter(key -> key.endsWith(suffix)).toList();
    }

    private TierPointer pointer() {
        return image.tiers().pointer(TierWorld.PARTITION).orElseThrow();
    }

    private StoredTier stored() {
        return new StoredTier(store, new TierKeys(TierWorld.PARTITION, pointer().generation()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void anObjectThatWasLostWithTheManifestIsKeptAndListedOnceItIsBack(int index)
            throws IOException {
        upload(3);
        String key = keys(".batches").get(index);
        byte[] bytes = store.bytes(key);
        store.remove(key);
        keys(".manifest").forEach(store::remove);
        writer.suspectManifest();
        upload(2);
        assertThat(stored().manifest(pointer()).entries())
                .filteredOn(TierEntry::isHole)
                .extracting(TierEntry::baseOffset)
                .containsExactly((long) index);

        store.overwrite(key, bytes);
        run(TierSweep.FULL_INTERVAL.multipliedBy(2));
        writer.suspectManifest();
        run(INTERVAL);

        assertThat(new TierChecks(store).read(pointer())).contains(key);
    }

    @Test
    void anUnlistedObjectFromBeforeARestoreStaysUntilItExpires() {
        upload(3);
        String unlisted = stored().keys().logPrefix() + new TierKeys.Attempt(2, 0, 0).objectName(1);
        store.overwrite(unlisted, store.bytes(keys(".batches").get(1)));
        int epoch = RestoredCluster.EPOCHS_LEFT_OUT;
        apply(List.of(new PartitionChanged(TierWorld.PARTITION.topicId(), 0, state(epoch))));
        log = new SimulatedLog(epoch, 0, log.epochs, () -> true);
        writer = newWriter();

        upload(3);
        assertThat(store.keys()).contains(unlisted);

        retention = new RetentionPolicy(-1, SimulatedLog.BATCH_BYTES);
        run(TierSweep.FULL_INTERVAL.multipliedBy(2));
        assertThat(store.keys()).doesNotContain(unlisted);
    }

    @Test
    void invariantsStopTheDeletionOfAListedObjectAndAManifestThatDropsOne() throws IOException {
        upload(2);
        Set<String> before = store.keys();
        String listed = stored().lastObject(pointer()).name();
        TierUpload dropping =
                new TierUpload(
                        stored(),
                        pointer(),
                        Manifest.none(stored().keys(), "t"),
                        new TierKeys.Attempt(pointer().sequence() + 1, 0, 1),
                        0);

        assertThatThrownBy(() -> stored().delete(listed, pointer()))
                .hasMessageStartingWith("invariant broken");
        assertThatThrownBy(() -> dropping.finish(2)).hasMessageStartingWith("invariant broken");
        assertThat(store.keys()).isEqualTo(before);
    }

    @Test
    void theAgeOfACommitRunsAcrossBackoffsUntilTheImageShowsIt() {
        losesCommits = true;
        run(STEP.plus(INTERVAL));
        assertThat(writer.commitAge(clock.nanoTime())).map(WorkAge::age).contains(INTERVAL);

        losesCommits = false;
        run(STEP);
        assertThat(writer.commitAge(clock.nanoTime())).isEmpty();
    }

    @Test
    void anErrorIsReportedUntilAnUploadIsCommitted() {
        upload(1);
        writer = newWriter();
        store.faults((request, key) -> MemoryObjectStore.Fault.FAIL);
        upload(1);
        assertThat(writer.lastError()).isPresent();

        store.faults((request, key) -> MemoryObjectStore.Fault.NONE);
        for (int i = 0; i < 10 && writer.lastError().isPresent(); i++) {
            run(STEP);
        }

        assertThat(writer.lastError()).isEmpty();
        assertThat(image.tiers().pointer(TierWorld.PARTITION).orElseThrow().endOffset())
                .isEqualTo(2);
    }
}
