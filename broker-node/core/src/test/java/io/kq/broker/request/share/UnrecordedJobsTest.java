package io.kq.broker.request.share;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.Hold;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.share.QueueHolds;
import io.kq.broker.share.ShareRead;
import io.kq.broker.statelog.StateLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.record.TierFact;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.DeadLetterHeaders;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A strict cluster keeps a job that arrived without being recorded in its topic's configs. */
class UnrecordedJobsTest {

    private static final String HOLDERS = "share.retention.holders";
    private static final long JOB = 1;
    private static final long END = 3;

    /** Why the topic has no record of a strict hold. */
    enum History {
        OPTED_IN,
        OPTED_IN_AS_A_DEAD_LETTER_TOPIC,
        RESTORED,
        METADATA_RESTORED,
        PROMOTED,
        MIRRORING,
        MIRRORING_A_LENIENT_HOLD
    }

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final Map<TopicIdPartition, ShareStart> starts = new ConcurrentHashMap<>();
    private LoneShareNode node;
    private TopicIdPartition jobs;

    @BeforeEach
    void start(@TempDir Path directory) {
        metadata.broker(1, 2001, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_6);
        metadata.apply(new FeatureLevelChanged(FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_6));
        jobs =
                new TopicIdPartition(
                        metadata.topic(
                                "jobs",
                                Map.of("cleanup.policy", "compact,delete", "segment.bytes", "4096"),
                                1),
                        0);
        node = new LoneShareNode(directory, metadata, starts, QueueHolds.DEFAULT_MILLIS);

        append(List.of());
        append(List.of(overdue()));
        append(List.of());
    }

    private static BatchRecord.Header overdue() {
        long dueMillis = Clock.system().epochMillis() - Duration.ofDays(30).toMillis();
        return new BatchRecord.Header(DeliveryTime.HEADER, DeliveryTime.format(dueMillis));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void retentionStopsAtTheJob(History history) {
        apply(history);

        assertThat(expireAll()).isEqualTo(JOB);
    }

    @ParameterizedTest
    @EnumSource
    void compactionStopsAtTheJob(History history) {
        apply(history);

        // A mirror has a hold of its own, which can be lower.
        Hold job = new Hold(Hold.Kind.UNCLAIMED_JOBS, "", JOB);
        eventually(
                "the hold",
                () -> {
                    assertThat(compactableEnd()).isLessThanOrEqualTo(JOB);
                    return node.shares.holds().stream().anyMatch(one -> one.hold().equals(job));
                });
    }

    @Test
    void aJobThatCompactionFindsIsRecorded() {
        apply(History.OPTED_IN);

        eventually("the record", () -> compactableEnd() == JOB && !node.configChanges.isEmpty());
        assertThat(
                        node.configChanges
                                .get(0)
                                .changes()
                                .getOrDefault(HOLDERS, Optional.empty())
                                .orElse(""))
                .contains("strict=true");
    }

    @ParameterizedTest
    @EnumSource(names = {"OPTED_IN", "RESTORED", "METADATA_RESTORED", "PROMOTED"})
    void theFirstGroupAtLatestGetsTheJob(History history) {
        apply(history);

        List<ShareRead> reads = fetchWithDelays(Duration.ofSeconds(20));

        assertThat(reads).hasSize(1);
        assertThat(reads.get(0).acquired().get(0).firstOffset()).isEqualTo(JOB);
    }

    /** Below level 10, a group stores its start as release 0.5.0 does. */
    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.METADATA_0_5, FeatureLevel.METADATA_0_6})
    void aJobThatAGroupSkippedBeforeTheOptInIsKeptAndRecordedForCopies(int level) {
        metadata.apply(new FeatureLevelChanged(FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_5));
        metadata.metadataVersion(level);
        assertThat(fetchWithDelays(Duration.ZERO)).isEmpty();
        eventually("the group's start", () -> expireAll() == END && hasStarted());

        metadata.metadataVersion(FeatureLevel.METADATA_0_6);
        apply(History.OPTED_IN);
        assertThat(expireAll()).isEqualTo(JOB);

        String holders = "origin=" + jobs.topicId() + "@0,hold.ms=1,group=workers";
        metadata.apply(new TopicConfigChanged(jobs.topicId(), HOLDERS, Optional.of(holders)));
        eventually(
                "the record of the skip",
                () -> expireAll() == JOB && node.configChanges.toString().contains("skipped=0:3"));
    }

    @Test
    void aSkipIsRecordedForCopiesWithoutAnOptIn() {
        metadata.apply(new FeatureLevelChanged(FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_5));
        assertThat(fetchWithDelays(Duration.ZERO)).isEmpty();
        eventually("the group's start", this::hasStarted);
        setHolders("origin=" + jobs.topicId() + "@0,hold.ms=1,group=workers");

        eventually("the record of the skip", () -> expireAll() == END && recordsSkip(END));
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTORED", "PROMOTED"})
    void aGroupThatGainsDelaysInACopyHasFinishedNoJob(History history) {
        apply(history);
        setHolders("origin=other@1,hold.ms=1,strict=true");
        copyPosition(END);

        eventually("the record of the skip", () -> expireAll() == JOB && recordsSkip(END));
    }

    @Test
    void aPositionFromASourceWithoutHoldersHasFinishedTheJobsThatAreDue() {
        apply(History.PROMOTED);
        copyPosition(END);

        eventually("retention", () -> expireAll() == END);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPositionFromASourceWithoutHoldersHasSkippedAJobThatIsNotDue(boolean compaction) {
        long dueMillis = Clock.system().epochMillis() + Duration.ofDays(1).toMillis();
        append(
                List.of(
                        new BatchRecord.Header(
                                DeliveryTime.HEADER, DeliveryTime.format(dueMillis))));
        append(List.of());
        mirror(MirroredTopic.State.PROMOTED, List.of(END + 2));
        copyPosition(END + 2);
        String holders = "origin=" + jobs.topicId() + "@0,hold.ms=1,group=workers,strict=true";
        setHolders(holders);

        eventually(
                "the record of the skip",
                () -> {
                    assertThat(compaction ? compactableEnd() : expireAll())
                            .isLessThanOrEqualTo(END);
                    return recordsSkip(END + 2);
                });

        setHolders(holders + ",released=0:5@0");
        eventually("the release", () -> expireAll() == END + 2);
    }

    private void copyPosition(long offset) {
        metadata.groupConfig("workers", "share.delivery.delay.ms", "0");
        starts.put(jobs, new ShareStart(1, offset));
    }

    private void setHolders(String value) {
        metadata.apply(new TopicConfigChanged(jobs.topicId(), HOLDERS, Optional.of(value)));
    }

    private boolean recordsSkip(long endOffset) {
        return node.configChanges.toString().contains("skipped=0:" + endOffset);
    }

    private boolean hasStarted() {
        return node.shares.node().describe("workers", starts).join().values().stream()
                .flatMap(partition -> Stream.ofNullable(partition.backlog()))
                .anyMatch(backlog -> backlog.startOffset() == END);
    }

    private List<ShareRead> fetchWithDelays(Duration wait) {
        metadata.groupConfig("workers", "share.delivery.delay.ms", "0");
        starts.put(jobs, new ShareStart(1, ShareStart.BY_CONFIG));
        RequestContext root = new TestPolicy().context(TestPolicy.ROOT);
        var one = new ShareFetchLimits(1, true, 1, 1 << 20, wait, false, false);

        List<ShareRead> reads =
                node.shares
                        .session(new PlainShareFetch.Member(root, "workers", "a"))
                        .fetch(root, List.of(jobs), one)
                        .join()
                        .reads();
        reads.forEach(read -> read.slice().close());
        return reads;
    }

    @Test
    void aDeadLetterIsNoJobInADeadLetterTopic() {
        apply(History.OPTED_IN_AS_A_DEAD_LETTER_TOPIC);
        String holders = "origin=" + jobs.topicId() + "@0,hold.ms=1,released=0:3@0";
        metadata.apply(new TopicConfigChanged(jobs.topicId(), HOLDERS, Optional.of(holders)));

        append(List.of(overdue(), new BatchRecord.Header(DeadLetterHeaders.COPY, new byte[1])));
        append(List.of(overdue()));

        assertThat(expireAll()).isEqualTo(END + 1);
    }

    /** The planted job shows whether retention reads the records. */
    @Test
    void retentionDoesNotSearchWhatWasAppendedAfterAMetadataRestore() {
        metadata.topic("empty", Map.of(), 1);
        restoreMetadata("empty");
        append("empty", List.of(overdue()));

        assertThat(expireAll("empty")).isOne();
    }

    private void restoreMetadata(String topic) {
        int epoch = RestoredCluster.EPOCHS_LEFT_OUT;
        List<Integer> only = List.of(1);
        List<Integer> none = List.of();
        metadata.apply(
                new PartitionChanged(
                        metadata.image().topic(topic).orElseThrow().id(),
                        0,
                        new PartitionState(
                                only, only, none, 1, epoch, 1, none, none, none, 0, 0, 0)));
        eventually(
                "the new epoch",
                () -> node.leader(topic).leaderEpoch() == epoch && node.leader(topic).isLeading());
    }

    /** The planted job shows whether retention reads the records. */
    @Test
    void retentionDoesNotSearchATopicThatHasNoCopiedRecords() {
        assertThat(expireAll()).as("an original").isEqualTo(END);

        mirror(MirroredTopic.State.PROMOTED, List.of(0L));
        assertThat(expireAll()).as("promoted while it was empty").isEqualTo(END);
    }

    private void apply(History history) {
        switch (history) {
            case OPTED_IN -> {
                metadata.apply(
                        new FeatureLevelChanged(FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_5));
                metadata.apply(
                        new BrokerConfigChanged(
                                BrokerConfigChanged.ALL,
                                JobHoldSettings.STRICT,
                                Optional.of("true")));
            }
            case OPTED_IN_AS_A_DEAD_LETTER_TOPIC -> {
                apply(History.OPTED_IN);
                metadata.apply(
                        new TopicConfigChanged(
                                jobs.topicId(),
                                "errors.deadletterqueue.group.enable",
                                Optional.of("true")));
            }
            case METADATA_RESTORED -> restoreMetadata("jobs");
            case RESTORED ->
                    metadata.apply(
                            new TierChanged(
                                    new TierFact.Restored(jobs.topicId(), 0, List.of(END))));
            case PROMOTED -> mirror(MirroredTopic.State.PROMOTED, List.of(END));
            case MIRRORING -> mirror(MirroredTopic.State.MIRRORING, List.of());
            case MIRRORING_A_LENIENT_HOLD -> {
                mirror(MirroredTopic.State.MIRRORING, List.of());
                metadata.apply(
                        new TopicConfigChanged(
                                jobs.topicId(), HOLDERS, Optional.of("origin=other@1,hold.ms=1")));
            }
        }
    }

    private void mirror(MirroredTopic.State state, List<Long> cutover) {
        // A mirror that copies no configs leaves retention to this cluster.
        var skipped = Set.of(MirrorSelection.Part.TOPIC_CONFIGS);
        MirrorSelection all =
                new MirrorSelection(List.of(), List.of(), List.of(), List.of(), skipped, false, 0);
        metadata.apply(
                new MirrorChanged(
                        new MirrorLink("dr", "source", 1, all, MirrorLink.State.ACTIVE, 0)));
        metadata.apply(
                new MirrorChanged(
                        new MirroredTopic(
                                jobs.topicId(), "dr", "source-id", 0, 0, true, state, cutover)));
    }

    private long expireAll() {
        return expireAll("jobs");
    }

    private long expireAll(String topic) {
        PartitionLeader leader = node.leader(topic);
        long end = leader.reads().logEndOffset();
        RetentionPolicy policy = new RetentionPolicy(1, -1);
        return leader.reads()
                .holds()
                .planRetention(leader, policy, asked -> asked.equals(policy) ? end : 0)
                .join()
                .end();
    }

    private long compactableEnd() {
        return node.registry.compacted().get(0).committedEnd();
    }

    private void append(List<BatchRecord.Header> headers) {
        append("jobs", headers);
    }

    private void append(String topic, List<BatchRecord.Header> headers) {
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        batch.append(Clock.system().epochMillis(), new byte[1], new byte[3_000], headers);
        new StateLog(node.leader(topic), Clock.system())
                .append(batch.build(CompressionCodec.NONE))
                .join();
    }
}
