package io.kq.broker.tiering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.partition.CopyTarget;
import io.kq.broker.partition.TopicSettings;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.decision.TierDecisions;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierMode;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One leader of a compacted topic with a backup, whose commits apply at once. */
class BackupWriterTest {

    private static final TopicIdPartition ID = TierWorld.PARTITION;
    private static final Duration STEP = Duration.ofMinutes(10);

    private final MemoryObjectStore store = new MemoryObjectStore();
    private final RandomSource random = RandomSource.seeded(1);
    private final ManualClock clock = new ManualClock();
    private final UploadLag lag = new UploadLag();
    private final SimulatedLog log = new SimulatedLog(0, 0, Collections.nCopies(20, 0), () -> true);
    private PointPins pins = PointPins.UNKNOWN;
    private MetadataImage image =
            ImageRecords.restore(
                    List.of(
                            new ClusterCreated("c", 1, 1, 0),
                            new BrokerConfigChanged(
                                    BrokerConfigChanged.ALL,
                                    TierMode.BACKUP_SETTING,
                                    Optional.of("true")),
                            new TopicCreated(
                                    ID.topicId(),
                                    "t",
                                    List.of(
                                            new PartitionState(
                                                    List.of(0), List.of(0), List.of(), 0, 0, 0)),
                                    Map.of("cleanup.policy", "compact"),
                                    false,
                                    1)),
                    1,
                    1);
    private final TierServices services =
            new TierServices(
                    Optional.of(store),
                    () -> image,
                    this::commit,
                    new TieringConfig(STEP, STEP, STEP),
                    random);
    private TierWriter writer = newWriter();

    private TierWriter newWriter() {
        return new TierWriter(
                log,
                services,
                new StoreOwnership(services),
                topic -> RetentionPolicy.keepAll(),
                lag,
                new BackupUpkeep(log, () -> pins, () -> TopicSettings.BUILT_IN));
    }

    private CompletableFuture<Void> commit(TierCommit commit) {
        image =
                ImageTransition.applyStrictly(
                                image,
                                TierDecisions.commit(
                                                new CommitTiers(0, List.of(commit)),
                                                image,
                                                new Turn(0, 0, random))
                                        .records())
                        .after();
        return CompletableFuture.completedFuture(null);
    }

    private static PointPins pins(
            TopicIdPartition id, TierPointer newest, TierPointer oldest, boolean keepsAll) {
        TierKeys keys = TierKeys.of(id, newest);
        return new PointPins(
                Map.of(keys, newest),
                Map.of(keys, oldest),
                List.of(promise(id, newest), promise(id, oldest)),
                List.of(),
                keepsAll);
    }

    private static PointPromise promise(TopicIdPartition id, TierPointer at) {
        PointPromise.Range range =
                new PointPromise.Range(
                        at.sequence(), at.startOffset(), at.endOffset(), at.endOffset());
        return new PointPromise(
                0,
                Map.of(
                        at.tier(id.topicId()),
                        new PointPromise.Topic(
                                id.topicId(), RetentionPolicy.keepAll(), List.of(range))));
    }

    private TierPointer run(int hours) {
        for (long left = Duration.ofHours(hours).dividedBy(STEP); left > 0; left--) {
            lag.observe(log.logEndOffset(), clock.nanoTime());
            clock.advance(STEP);
            writer.step(Moment.of(clock));
        }
        return image.tiers().pointer(ID).orElseThrow();
    }

    private Set<String> keysOf(TierPointer pointer) throws IOException {
        TierKeys keys = TierKeys.of(ID, pointer);
        Set<String> all = new TreeSet<>(Set.of(keys.manifest(pointer.manifest())));
        new StoredTier(store, keys)
                .manifest(pointer)
                .entries()
                .forEach(object -> all.add(keys.of(object)));
        return all;
    }

    @Test
    void compactedRecordsLeaveAFailingStoreWithTheLastPointThatHasThem() throws IOException {
        TierPointer first = run(2);
        Set<String> needed = keysOf(first);
        pins = pins(ID, first, first, false);
        log.compactedEnd = 7;
        assertThat(run(12)).as("little is saved, so the rewrite waits for a day").isEqualTo(first);

        store.faults((request, key) -> random.nextInt(3) == 0 ? Fault.LOSE_RESPONSE : Fault.NONE);
        run(24);
        store.faults(MemoryObjectStore.Faults.NONE);
        TierPointer rewritten = run(12);
        assertThat(rewritten.sizeBytes()).isEqualTo(14L * SimulatedLog.BATCH_BYTES);
        pins = pins(ID, rewritten, first, false);
        run(12);
        pins = pins(ID, rewritten, rewritten, true);
        run(12);
        assertThat(store.keys()).containsAll(needed);

        pins = pins(ID, rewritten, rewritten, false);
        assertThat(run(48)).as("an unchanged log is not copied again").isEqualTo(rewritten);
        assertThat(store.keys().tailSet(TierKeys.TOPICS)).isEqualTo(keysOf(rewritten));
    }

    @Test
    void theCopyKeepsDeletedRecordsUntilAPointStartsAfterThem() {
        TierPointer first = run(2);
        log.deleteBefore(15);
        assertThat(run(2).startOffset()).isZero();

        pins = pins(ID, first.startingAt(10), first, false);
        assertThat(run(2).startOffset()).isEqualTo(10);

        configure("remote.storage.enable", "true");
        assertThat(run(2))
                .as("as a tier")
                .extracting(TierPointer::generation, TierPointer::startOffset)
                .containsExactly(first.generation(), 15L);
    }

    @Test
    void aSweepThatLagsRemovesTheManifestOfAFailedUploadInItsTurn() {
        TierPointer first = run(2);
        log.epochs.add(0);
        TierPointer second = run(1);
        log.epochs.add(0);
        store.faults((request, key) ->
                request == ObjectStore.Request.PUT && key.endsWith(".manifest")
                        ? Fault.LOSE_RESPONSE
                        : Fault.NONE);
        run(1);
        store.faults(MemoryObjectStore.Faults.NONE);
        TierPointer third = run(1);

        for (TierPointer point : List.of(first, second, third)) {
            pins = pins(ID, point, point, false);
            run(1);
        }

        assertThat(store.keys()).filteredOn(key -> key.endsWith(".manifest")).hasSize(1);
    }

    @Test
    void aLostCopyIsWrittenAgainFromTheLog() throws IOException {
        keysOf(run(2)).forEach(store::remove);
        writer = newWriter();

        TierPointer repaired = run(2);
        assertThat(repaired.sizeBytes()).isEqualTo(20L * SimulatedLog.BATCH_BYTES);
        assertThat(store.keys()).containsAll(keysOf(repaired));
    }

    @Test
    void aLeaderThatHasCompactedBeyondTheCopyStartsItAgain() throws IOException {
        Set<String> stale = keysOf(run(2));
        log.epochs.addAll(Collections.nCopies(10, 0));
        log.compactedEnd = 28;
        writer = newWriter();

        assertThat(keysOf(run(2))).doesNotContainAnyElementsOf(stale);
    }

    private void configure(String key, String value) {
        image =
                ImageTransition.applyStrictly(
                                image,
                                List.of(
                                        new TopicConfigChanged(
                                                ID.topicId(), key, Optional.of(value))))
                        .after();
    }

    @Test
    void aPointKeepsItsRecordsThroughAShorterRetentionAndAnOptOut() throws IOException {
        TierPointer first = run(2);
        Set<String> needed = keysOf(first);

        configure("cleanup.policy", "delete");
        log.deleteBefore(20);
        for (int i = 0; i < 3; i++) {
            pins = pins(ID, run(12).startingAt(20), first, false);
        }
        assertThat(store.keys()).containsAll(needed);

        configure(TierMode.BACKUP_SETTING, "false");
        assertThat(image.tiers().tombstones())
                .singleElement()
                .matches(ended -> pins.keeps(ended, image, 0));
    }

    @Test
    void aPointKeepsTheCopyOfAnUndeletedTopicButNotOfAPurgedOne() {
        TierId former = new TierId(new UUID(9, 9), 1);
        TierPointer pointer = TierPointer.initial(1, 0);
        TopicIdPartition beforeDeletion = new TopicIdPartition(former.topicId(), 0);
        TierPointer undeleted = pointer.in(former, ID.topicId());

        assertThat(pins(beforeDeletion, pointer, pointer, false).keeps(former, image, 0)).isFalse();
        assertThat(pins(ID, undeleted, undeleted, false).keeps(former, image, 0)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDownloadSkipsDamageOnlyWithConsent(boolean manifestIsLost) throws IOException {
        TierPointer pointer = run(2);
        List<String> keys = List.copyOf(keysOf(pointer));
        if (manifestIsLost) {
            store.remove(keys.get(1));
            store.remove(keys.get(3));
        } else {
            byte[] bytes = store.bytes(keys.get(1));
            bytes[SimulatedLog.BATCH_BYTES - 1] ^= 1;
            store.overwrite(keys.get(1), bytes);
        }
        BackupDownload download =
                new BackupDownload(new StoredTier(store, TierKeys.of(ID, pointer)), pointer);
        Replica replica = new Replica();

        download.step(replica, false, 0);
        assertThatThrownBy(() -> download.step(replica, false, 0))
                .isInstanceOf(RejectedException.class);
        assertThat(download.error()).isPresent();
        download.step(replica, true, 0);
        download.step(replica, false, 0);

        assertThat(replica.ends).containsExactly(0L, 7L, 14L, 20L);
    }

    private static final class Replica implements CopyTarget {
        final List<Long> ends = new ArrayList<>(List.of(0L));

        @Override
        public LogEnds ends() {
            return new LogEnds(0, ends.get(ends.size() - 1), 0, 0);
        }

        @Override
        public boolean mayResume() {
            return true;
        }

        @Override
        public void restartAt(long offset) {
            throw new AssertionError("its log is a prefix of the backup");
        }

        @Override
        public CompletableFuture<?> append(List<BatchBytes> batches, long nowMillis) {
            ends.add(batches.get(batches.size() - 1).header().nextOffset());
            return CompletableFuture.allOf();
        }
    }
}
