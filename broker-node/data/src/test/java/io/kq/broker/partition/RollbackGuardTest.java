package io.kq.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.partition.files.SeenMetadata;
import io.kq.broker.partition.files.SeenMetadataFile;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.BrokerShuttingDown;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.TopicIdPartition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 is a broker, and node 0 the voter. */
class RollbackGuardTest implements DiskHistory {
    private static final TopicIdPartition LOG = new TopicIdPartition(new UUID(7, 7), 0);

    @TempDir private Path directory;
    private final List<String> refusals = new ArrayList<>();
    private OptionalLong cleanBrokerEpoch = OptionalLong.empty();
    private boolean allowed;
    private boolean failsWrites;
    private MetadataImage image = MetadataImage.EMPTY;
    private long term = 1;
    private long nowMillis;

    @Override
    public List<SeenMetadata> read() {
        return new SeenMetadataFile(directory, "c").read().stream().toList();
    }

    @Override
    public void write(SeenMetadata seen) {
        if (failsWrites) {
            throw new IllegalStateException("the disk has failed");
        }
        new SeenMetadataFile(directory, "c").write(seen);
    }

    @Override
    public OptionalLong cleanBrokerEpoch() {
        return cleanBrokerEpoch;
    }

    @Override
    public boolean allowsRollback() {
        return allowed;
    }

    @Override
    public void onRollback(String evidence) {
        refusals.add(evidence);
    }

    private long sequence() {
        return image.cluster().lastBatchSequence();
    }

    private void commit(MetadataRecord... records) {
        MetadataBatch batch =
                new MetadataBatch(term, sequence() + 1, ++nowMillis, List.of(records));
        image = ImageTransition.apply(image, batch, image.index() + 1, term).after();
    }

    private void idle(int batches) {
        for (int i = 0; i < batches; i++) {
            commit();
        }
    }

    private void register(int nodeId) {
        commit(
                new BrokerRegistered(
                        nodeId,
                        new UUID(nodeId, nowMillis),
                        sequence() + 1,
                        List.of(),
                        "",
                        List.of(),
                        true,
                        "test",
                        nowMillis,
                        false));
    }

    private void bootstrap(int level) {
        commit(
                new ClusterCreated("c", 0, 1, 0),
                new FeatureLevelChanged(FeatureLevel.METADATA, level));
        register(0);
    }

    /** The voter starts again from a snapshot of {@code stored}. */
    private void restartVoter(MetadataImage stored) {
        List<MetadataRecord> records = new ArrayList<>();
        ImageRecords.of(stored).forEachRemaining(records::add);
        image = ImageRecords.restore(records, stored.index(), stored.term());
        term = stored.term() + 1;
        register(0);
    }

    private RollbackGuard start() {
        RollbackGuard guard = new RollbackGuard(1, this, Runnable::run);
        guard.accepts(MetadataDelta.between(MetadataImage.EMPTY, image));
        register(1);
        assertThat(guard.admits(image, Map.of())).isEqualTo(!guard.hasRefused());
        return guard;
    }

    /** Returns a snapshot from before the broker got {@link #LOG}. */
    private MetadataImage runAndCrash(int level) {
        bootstrap(level);
        RollbackGuard guard = start();
        MetadataImage snapshot = image;
        idle(5);
        guard.saveIfChanged(image, () -> Set.of(LOG));
        return snapshot;
    }

    @Test
    void savesAgainAfterAFailure() {
        bootstrap(10);
        RollbackGuard guard = start();
        failsWrites = true;
        assertThatThrownBy(() -> guard.saveIfChanged(image, Set::of)).hasMessageContaining("disk");
        failsWrites = false;

        guard.saveIfChanged(image, () -> Set.of(LOG));

        assertThat(read())
                .singleElement()
                .extracting(SeenMetadata::replicas)
                .isEqualTo(Set.of(LOG));
    }

    /** The lost batches may have revoked access, and the shards have gone back with them. */
    @ParameterizedTest
    @ValueSource(ints = {9, 10})
    void refusesAfterACrashEvenIfNoTopicHasChanged(int level) {
        bootstrap(level);
        RollbackGuard guard = start();
        guard.saveIfChanged(image, Set::of);
        MetadataImage snapshot = image;
        idle(5);
        guard.saveIfChanged(image, Set::of);

        restartVoter(snapshot);

        assertThat(start().hasRefused()).isTrue();
    }

    @Test
    void explainsOnlyTheLogsThatTheQuorumsHistoryHasAssigned() {
        runAndCrash(10);
        restartVoter(image);
        restartVoter(image);

        RollbackGuard guard = start();

        assertThat(refusals).isEmpty();
        assertThat(guard.explains(LOG)).isTrue();
        assertThat(guard.explains(new TopicIdPartition(LOG.topicId(), 1))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 4, 5, 100})
    void refusesHoweverFarTheOlderQuorumHasAdvanced(int batches) {
        restartVoter(runAndCrash(10));
        idle(batches);
        restartVoter(image);

        assertThat(start().hasRefused()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 10})
    void keepsRefusingInARestartLoop(int level) {
        restartVoter(runAndCrash(level));
        for (int attempt = 1; attempt <= 1_010; attempt++) {
            // A write of the file for each attempt would only make the test slow.
            if (attempt <= 5 || attempt == 1_010) {
                assertThat(start().hasRefused()).as("attempt " + attempt).isTrue();
            }
            restartVoter(image);
        }
    }

    @Test
    void startsOnceTheNewerMetadataIsBack() {
        MetadataImage snapshot = runAndCrash(10);
        MetadataImage newer = image;
        restartVoter(snapshot);
        assertThat(start().hasRefused()).isTrue();

        restartVoter(newer);

        assertThat(start().hasRefused()).isFalse();
    }

    @Test
    void theOverrideStartsButExplainsNothing() {
        restartVoter(runAndCrash(10));
        allowed = true;

        RollbackGuard guard = start();

        assertThat(refusals).isEmpty();
        assertThat(guard.explains(LOG)).isFalse();
        guard.close(image, Set.of());
        allowed = false;
        assertThat(start().hasRefused()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void theOverrideAcceptsNoLossOfAHoldOnJobs(boolean holdIsLost, boolean hasEarlierGroup) {
        bootstrap(10);
        RollbackGuard guard = start();
        List<Integer> only = List.of(1);
        List<Integer> none = List.of();
        var partition = new PartitionState(only, only, none, 1, 0, 0, none, none, none, 0, 0, 0);
        commit(new TopicCreated(LOG.topicId(), "jobs", List.of(partition), Map.of(), false, 0));
        if (hasEarlierGroup) {
            setHolders("origin=a@1,hold.ms=1,group=early");
        }
        MetadataImage beforeTheJob = image;
        setHolders("origin=a@1,hold.ms=1" + (hasEarlierGroup ? ",group=early,group=late" : ""));
        MetadataImage afterTheJob = image;
        idle(5);
        guard.saveIfChanged(image, () -> Set.of(LOG));
        restartVoter(holdIsLost ? beforeTheJob : afterTheJob);
        allowed = true;

        assertThat(start().hasRefused()).isEqualTo(holdIsLost);
        assertThat(start().hasRefused()).as("the next start").isEqualTo(holdIsLost);
        assertThat(refusals).allMatch(reason -> reason.contains("'jobs' has scheduled jobs"));
    }

    private void setHolders(String value) {
        commit(
                new TopicConfigChanged(
                        LOG.topicId(), "share.retention.holders", Optional.of(value)));
    }

    @Test
    void withoutTermsACrashedBrokerCannotExplainItsLogs() {
        runAndCrash(9);

        RollbackGuard guard = start();

        assertThat(refusals).isEmpty();
        assertThat(guard.explains(LOG)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 10})
    void aRunningBrokerStopsAtTheFirstImageOfAnotherHistory(int level) {
        bootstrap(level);
        RollbackGuard guard = start();
        MetadataImage snapshot = image;
        idle(5);
        MetadataImage seen = image;
        restartVoter(seen);
        assertThat(guard.accepts(MetadataDelta.between(seen, image))).isTrue();
        seen = image;

        restartVoter(snapshot);
        idle(20);

        assertThat(guard.accepts(MetadataDelta.between(seen, image))).isFalse();
        assertThat(refusals).hasSize(1);
    }

    /** All that a directory of 0.5.0 has is the broker epoch of its clean shutdown. */
    private void runAndStopRelease() {
        register(1);
        cleanBrokerEpoch = OptionalLong.of(sequence());
        commit(new BrokerShuttingDown(1, sequence(), nowMillis));
    }

    @Test
    void aRecordedShutdownExplainsTheLogsOfAnOlderRelease() {
        bootstrap(9);
        runAndStopRelease();

        assertThat(start().explains(LOG)).isTrue();
        assertThat(refusals).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 100})
    void refusesIfTheQuorumLacksTheLastRunOfAnOlderRelease(int batches) {
        bootstrap(9);
        runAndStopRelease();
        MetadataImage snapshot = image;
        restartVoter(image);
        runAndStopRelease();
        restartVoter(snapshot);
        idle(batches);

        assertThat(start().hasRefused()).isTrue();
    }

    @Test
    void aSnapshotFromTheLastRunOfAnOlderReleaseExplainsNothing() {
        bootstrap(9);
        register(1);
        cleanBrokerEpoch = OptionalLong.of(sequence());
        restartVoter(image);

        assertThat(start().explains(LOG)).isFalse();
    }
}
