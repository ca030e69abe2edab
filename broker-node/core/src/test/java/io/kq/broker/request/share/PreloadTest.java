package io.kq.broker.request.share;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.share.ShareRead;
import io.kq.broker.statelog.StateLog;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new leader loads parked records while the group has no coordinator. */
class PreloadTest {
    private static final String GROUP = "workers";

    private final RequestContext root = new TestPolicy().context(TestPolicy.ROOT);

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 0"})
    void aPreloadStillFollowsTheCoordinatorsStateEpoch(
            long stateEpoch, long expectedOffset, @TempDir Path directory) {
        HandMadeMetadata metadata = new HandMadeMetadata();
        metadata.broker(1, 2001, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_4);
        TopicIdPartition jobs = new TopicIdPartition(metadata.topic("jobs", Map.of(), 1), 0);
        Map<TopicIdPartition, ShareStart> starts =
                new ConcurrentHashMap<>(Map.of(jobs, new ShareStart(1, 0)));
        try (LoneShareNode node = new LoneShareNode(directory, metadata, starts)) {
            parkTheFirstOfTwo(node, jobs);
            metadata.lead("jobs", 0, 1, List.of(1));
            eventually("the next leader", () -> node.leader("jobs").leaderEpoch() == 1);
            starts.put(jobs, new ShareStart(stateEpoch, 0));
            node.coordinator = new CompletableFuture<>();

            long before = stateEnd(node);
            CompletableFuture<Long> offset = fetch(node, jobs, "b");
            // The claim and the read of the pages each commit a record.
            eventually("the pages are read", () -> stateEnd(node) >= before + 2);
            assertThat(node.shares.reports()).as("running share partitions").isEmpty();
            assertThat(offset).isNotDone();

            node.coordinator.complete(null);
            assertThat(offset.join()).isEqualTo(expectedOffset);
        }
    }

    private static long stateEnd(LoneShareNode node) {
        return node.leader(ShareStateTopic.NAME).reads().highWatermark();
    }

    private void parkTheFirstOfTwo(LoneShareNode node, TopicIdPartition jobs) {
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        batch.append(1, null, new byte[1]);
        batch.append(1, null, new byte[1]);
        new StateLog(node.leader("jobs"), Clock.system())
                .append(batch.build(CompressionCodec.NONE))
                .join();
        assertThat(fetch(node, jobs, "a").join()).isZero();
        var inAnHour = List.of(new Acknowledgement(0, 0, AcknowledgeType.RELEASE, 0, 3_600_000));
        assertThat(node.shares.acknowledge(root, GROUP, "a", Map.of(jobs, inAnHour)).join())
                .isEmpty();
    }

    private CompletableFuture<Long> fetch(
            LoneShareNode node, TopicIdPartition jobs, String member) {
        var one = new ShareFetchLimits(1, true, 1, 1 << 20, Duration.ofMinutes(2), false, false);
        return node.shares
                .session(new PlainShareFetch.Member(root, GROUP, member))
                .fetch(root, List.of(jobs), one)
                .thenApply(result -> {
                    ShareRead read = result.reads().get(0);
                    read.slice().close();
                    return read.acquired().get(0).firstOffset();
                });
    }
}
