package io.kq.broker.request.share;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.share.QueueHolds;
import io.kq.broker.statelog.StateLog;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import io.kq.runtime.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader knows who holds its records, also if that group has no workers. */
class HoldReportTest {

    private static final String GROUP = "workers";

    private final long now = Clock.system().epochMillis();
    private final Map<TopicIdPartition, ShareStart> starts = new ConcurrentHashMap<>();
    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private LoneShareNode node;
    private TopicIdPartition jobs;

    @BeforeEach
    void start(@TempDir Path directory) {
        metadata.broker(1, 2001, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_5);
        jobs =
                new TopicIdPartition(
                        metadata.topic(
                                "jobs",
                                Map.of("cleanup.policy", "compact,delete", "segment.bytes", "4096"),
                                1),
                        0);
        metadata.groupConfig(GROUP, "share.delivery.delay.ms", "0");
        metadata.groupConfig(GROUP, "share.auto.offset.reset", "earliest");
        node = new LoneShareNode(directory, metadata, starts, QueueHolds.DEFAULT_MILLIS);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void anUnclaimedJobIsReportedWhileItHolds() {
        produce(1, now + 3_600_000);
        assertThat(expireBefore(1)).isZero();
        assertThat(holders()).containsExactly("");

        expireBefore(0);
        assertThat(holders()).isEmpty();
    }

    @Test
    void aGroupThatHasNeverFetchedIsReportedWhileItHoldsCompaction() {
        starts.put(jobs, new ShareStart(1, ShareStart.BY_CONFIG));
        produce(100, now);
        produce(100, now);
        Eventually.eventually(
                "the hold is reported", () -> holdersOfCompaction().equals(List.of(GROUP)));

        starts.clear();
        Eventually.eventually("the hold ends", () -> holdersOfCompaction().isEmpty());
    }

    @Test
    void anOutageOfTheCoordinatorPausesOnlyTheTopicsOfItsGroup() {
        metadata.metadataVersion(FeatureLevel.METADATA_0_6);
        metadata.topic("plain", Map.of(), 1);
        Eventually.eventually("a leader", () -> node.leader("plain").isLeading());
        produce("plain", 1, 0);
        starts.put(jobs, new ShareStart(1, 1));
        produce(1, now);
        assertThat(expireBefore("jobs", 1)).isEqualTo(1);

        node.coordinator = failedFuture(new RejectedException(ErrorCode.NOT_READY, "unavailable"));

        assertThat(expireBefore("plain", 1)).isEqualTo(1);
        assertThat(expireBefore("jobs", 1)).isZero();
        assertThat(holders()).containsExactly(GROUP);
        assertThat(node.shares.recordHolds(GROUP)).isCompletedExceptionally();
    }

    private List<String> holdersOfCompaction() {
        assertThat(node.registry.compacted()).isNotEmpty();
        return holders();
    }

    private List<String> holders() {
        return node.shares.holds().stream().map(status -> status.hold().name()).toList();
    }

    private long expireBefore(long offset) {
        return expireBefore("jobs", offset);
    }

    private long expireBefore(String topic, long offset) {
        PartitionLeader leader = node.leader(topic);
        RetentionPolicy policy = new RetentionPolicy(1, -1);
        return leader.reads()
                .holds()
                .planRetention(leader, policy, asked -> asked.equals(policy) ? offset : 0)
                .join()
                .end();
    }

    private void produce(int count, long deliverAt) {
        produce("jobs", count, deliverAt);
    }

    private void produce(String topic, int count, long deliverAt) {
        List<BatchRecord.Header> headers =
                List.of(
                        new BatchRecord.Header(
                                DeliveryTime.HEADER, DeliveryTime.format(deliverAt)));
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        for (int i = 0; i < count; i++) {
            batch.append(now, new byte[1], new byte[1], headers);
        }
        new StateLog(node.leader(topic), Clock.system())
                .append(batch.build(CompressionCodec.NONE))
                .join();
    }
}
