package io.kq.broker.request.share;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.share.ShareNotice;
import io.kq.broker.share.ShareRead;
import io.kq.broker.share.UnsentRecords;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.statelog.StateLog;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new leader epoch on the same node repeats an ordered job only if its member can no longer
 * acknowledge it.
 */
class RepetitionTest {

    private static final String GROUP = "workers";
    private static final Duration LONG = Duration.ofMinutes(1);

    private final RequestContext root = new TestPolicy().context(TestPolicy.ROOT);
    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private LoneShareNode node;
    private TopicIdPartition jobs;

    /** The member holds the first of two jobs with one key, and the partition has no leader. */
    @BeforeEach
    void start(@TempDir Path directory) {
        metadata.broker(1, 2001, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_5);
        jobs = new TopicIdPartition(metadata.topic("jobs", Map.of(), 1), 0);
        metadata.groupConfig(GROUP, "share.ordering", "key");
        metadata.groupConfig(GROUP, "share.record.lock.duration.ms", "3600000");
        node = new LoneShareNode(directory, metadata, Map.of(jobs, new ShareStart(1, 0)));
        PartitionLeader first = node.leader("jobs");
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        batch.append(1, new byte[1], new byte[1]);
        batch.append(1, new byte[1], new byte[1]);
        new StateLog(first, Clock.system()).append(batch.build(CompressionCodec.NONE)).join();
        assertThat(fetch(LONG)).containsExactly(new AcquiredRange(0, 0, 1));
        metadata.lead("jobs", 0, PartitionImage.NO_LEADER, List.of(1));
        eventually("the end of the epoch", () -> !first.isLeading());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    @Tag("heavy")
    void aRunningJobIsNotRepeated() {
        elect();
        assertThat(fetch(Duration.ofSeconds(1))).isEmpty();
        assertThat(acceptTheFirst()).isTrue();
        assertThat(fetch(LONG)).containsExactly(new AcquiredRange(1, 1, 1));
    }

    @Test
    void aJobWhoseAcknowledgementHasFailedIsRepeated() {
        assertThat(acceptTheFirst()).isFalse();
        elect();
        assertThat(fetch(LONG)).containsExactly(new AcquiredRange(0, 0, 2));
    }

    @Test
    void aFetchThatBeginsDuringTheHandoverMustBeSentAgain() {
        assertThat(acceptTheFirst()).isFalse();
        elect();
        assertThat(reads(LONG))
                .extracting(ShareRead::failure)
                .extracting(RejectedException::code)
                .containsExactly(ErrorCode.NOT_READY);
        assertThat(reads(LONG))
                .flatExtracting(ShareRead::acquired)
                .containsExactly(new AcquiredRange(0, 0, 2));
    }

    @Test
    void aJobThatWasNeverSentIsFreed() {
        int formerEpoch = 0;
        elect();
        List<AcquiredRange> unsent = List.of(new AcquiredRange(0, 0, 1));
        node.shares
                .node()
                .returnUnsent(
                        new UnsentRecords(new ShareKey(GROUP, jobs), formerEpoch, "a", unsent))
                .join();
        assertThat(fetch(LONG)).isEqualTo(unsent);
    }

    @Test
    void endingTheBackoffsCountsTheLock() {
        elect();
        assertThat(node.shares.endBackoffs(GROUP, Map.of(jobs, new ShareStart(1, 0))).join())
                .isOne();
    }

    /** Kafka's consumer may have dropped the acknowledgement, and then gets no further job. */
    @Test
    @Tag("rotation")
    void theFirstDeliveryOfANewLeaderIsReportedUntilItIsAcknowledged() {
        assertThat(acceptTheFirst()).isFalse();
        elect();
        assertThat(fetch(LONG)).containsExactly(new AcquiredRange(0, 0, 2));
        assertThat(notices()).isEmpty();

        eventually(
                "the lock is reported",
                Duration.ofSeconds(30),
                () -> notices().equals(List.of(ShareNotice.Kind.LOCKS_INHERITED)));

        assertThat(acceptTheFirst()).isTrue();
        assertThat(notices()).isEmpty();
    }

    private List<ShareNotice.Kind> notices() {
        return node.shares.reports().stream()
                .flatMap(report -> report.notices().stream())
                .map(ShareNotice::kind)
                .toList();
    }

    private void elect() {
        metadata.lead("jobs", 0, 1, List.of(1));
        eventually("a leader", () -> node.leader("jobs").reads().latestOffset() == 2);
    }

    private boolean acceptTheFirst() {
        return node.shares
                .acknowledge(
                        root,
                        GROUP,
                        "a",
                        Map.of(jobs, List.of(new Acknowledgement(0, 0, AcknowledgeType.ACCEPT))))
                .join()
                .isEmpty();
    }

    private List<AcquiredRange> fetch(Duration waitMax) {
        List<ShareRead> first = reads(waitMax);
        List<ShareRead> reads =
                first.stream().anyMatch(RepetitionTest::failed) ? reads(waitMax) : first;
        assertThat(reads).noneMatch(RepetitionTest::failed);
        return reads.stream().flatMap(read -> read.acquired().stream()).toList();
    }

    private static boolean failed(ShareRead read) {
        return read.failure() != null;
    }

    private List<ShareRead> reads(Duration waitMax) {
        ShareSession session = node.shares.session(new PlainShareFetch.Member(root, GROUP, "a"));
        session.repeatInheritedRecords();
        List<ShareRead> reads =
                session.fetch(
                                root,
                                List.of(jobs),
                                new ShareFetchLimits(500, false, 1, 1 << 20, waitMax, true, true))
                        .join()
                        .reads();
        reads.forEach(read -> read.slice().close());
        return reads;
    }
}
