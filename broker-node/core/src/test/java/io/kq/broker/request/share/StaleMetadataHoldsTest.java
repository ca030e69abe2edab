package io.kq.broker.request.share;

import static io.kq.runtime.Eventually.eventually;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.share.QueueHolds;
import io.kq.broker.statelog.StateLog;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TopicConfigChanged;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has yet to learn of a topic's hold does not remove its first job. */
class StaleMetadataHoldsTest {

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private LoneShareNode node;
    private UUID topicId;

    @BeforeEach
    void start(@TempDir Path directory) {
        metadata.broker(1, 2001, 1);
        metadata.broker(2, 2002, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_6);
        metadata.apply(new FeatureLevelChanged(FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_6));
        topicId = metadata.topic("jobs", Map.of("cleanup.policy", "compact"), 1);
        node = new LoneShareNode(directory, metadata, Map.of(), QueueHolds.DEFAULT_MILLIS);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aFollowerCompactsNoRecordThatIsNewerThanItsMetadata() {
        append(List.of());
        append(List.of(new BatchRecord.Header(DeliveryTime.HEADER, DeliveryTime.format(1))));
        append(List.of());
        node.controllerIndex = failedFuture(new RejectedException(ErrorCode.UNREACHABLE, "down"));
        follow();
        assertThat(compactableEnd()).as("without a controller").isZero();

        node.controllerIndex = completedFuture(metadata.image().index() + 1);
        assertThat(List.of(compactableEnd(), compactableEnd())).as("behind it").containsOnly(0L);

        recordHold();
        metadata.broker(3, 2003, 1);
        eventually("compaction up to the job", () -> compactableEnd() > 0);
        assertThat(compactableEnd()).isEqualTo(1);
    }

    @Test
    void aFollowerWithCurrentMetadataCompactsATopicWithoutJobs() {
        append(List.of());
        follow();

        eventually("compaction", () -> compactableEnd() == 1);
    }

    @Test
    void aLeaderAppendsTheFirstJobOnlyOnceItsOwnMetadataHasTheHold() {
        PartitionLeader leader = node.leader("jobs");

        assertThatThrownBy(() -> leader.reads().holds().prepare(leader).join())
                .hasMessageContaining("must record its first scheduled job");

        recordHold();
        leader.reads().holds().prepare(leader).join();
    }

    @Test
    void anOlderClusterThatBecomesStrictFindsTheJobsThatItHasNotRecorded() {
        metadata.apply(new FeatureLevelChanged(FeatureLevel.DEFAULTS, FeatureLevel.METADATA_0_5));
        append(List.of());
        append(List.of(new BatchRecord.Header(DeliveryTime.HEADER, DeliveryTime.format(1))));
        append(List.of());
        eventually("compaction past the job", () -> compactableEnd() == 3);

        metadata.apply(
                new BrokerConfigChanged(
                        BrokerConfigChanged.ALL, JobHoldSettings.STRICT, Optional.of("true")));

        assertThat(compactableEnd()).isLessThanOrEqualTo(1);
        eventually("compaction up to the job", () -> compactableEnd() == 1);
    }

    @Test
    void anIdleFollowerChecksItsMetadataOnce() {
        append(List.of());
        follow();
        eventually("compaction", () -> compactableEnd() == 1);

        for (int i = 0; i < 1_000; i++) {
            assertThat(compactableEnd()).isEqualTo(1);
        }

        assertThat(node.controllerIndexCalls).hasValue(1);
    }

    @Test
    void aNodeChecksItsMetadataAtMostOncePerSecond() {
        long startNanos = Clock.system().nanoTime();
        for (int i = 0; i < 20; i++) {
            String topic = "state-" + i;
            metadata.topic(topic, Map.of("cleanup.policy", "compact"), 1);
            eventually("a leader", () -> node.leader(topic).isLeading());
            append(topic, List.of());
            follow(topic);
        }
        eventually(
                "every partition is checked",
                () ->
                        node.registry.compacted().stream()
                                        .filter(one -> one.committedEnd() == 1)
                                        .count()
                                == 20);
        long seconds = Duration.ofNanos(Clock.system().nanoTime() - startNanos).toSeconds();

        assertThat((long) node.controllerIndexCalls.get()).isBetween(1L, seconds + 1);
    }

    private void recordHold() {
        metadata.apply(
                new TopicConfigChanged(
                        topicId,
                        "share.retention.holders",
                        Optional.of("origin=" + topicId + "@0,hold.ms=1")));
    }

    private void follow() {
        follow("jobs");
    }

    private void follow(String topic) {
        PartitionLeader leader = node.leader(topic);
        metadata.lead(topic, 0, 2, List.of(1, 2), List.of(1, 2));
        eventually("a follower", () -> !leader.isLeading() && !node.registry.compacted().isEmpty());
    }

    private long compactableEnd() {
        return node.registry.compacted().get(0).committedEnd();
    }

    private void append(List<BatchRecord.Header> headers) {
        append("jobs", headers);
    }

    private void append(String topic, List<BatchRecord.Header> headers) {
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        batch.append(Clock.system().epochMillis(), new byte[1], new byte[1], headers);
        new StateLog(node.leader(topic), Clock.system())
                .append(batch.build(CompressionCodec.NONE))
                .join();
    }
}
