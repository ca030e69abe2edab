package io.kq.broker.request.share;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.share.ShareRead;
import io.kq.broker.statelog.StateLog;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that fetches from all leaders at once may be busy by the time that records arrive. */
class StaleFetchTest {
    private static final String GROUP = "workers";

    private final RequestContext root = new TestPolicy().context(TestPolicy.ROOT);
    private LoneShareNode node;
    private TopicIdPartition jobs;

    @BeforeEach
    void start(@TempDir Path directory) {
        HandMadeMetadata metadata = new HandMadeMetadata();
        metadata.broker(1, 2001, 1);
        metadata.broker(2, 2002, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_4);
        jobs = new TopicIdPartition(metadata.topic("jobs", Map.of(), 1), 0);
        metadata.groupConfig(GROUP, "share.fair.delivery.enable", "true");
        node = new LoneShareNode(directory, metadata, Map.of(jobs, new ShareStart(1, 0)));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aStaleFetchGetsNewRecordsOnlyByFetchingAgain() {
        // The first attempt loads the share partition.
        eventually("an empty response", () -> fetchUntilARecordArrives() == 0);
        assertThat(fetch("a", Duration.ofHours(1)).join()).isOne();
    }

    private long fetchUntilARecordArrives() {
        CompletableFuture<Long> waiting = fetch("a", Duration.ofHours(1));
        assertThat(fetch("b", Duration.ofMillis(50)).join()).isZero();
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        batch.append(1, null, new byte[1]);
        new StateLog(node.leader("jobs"), Clock.system())
                .append(batch.build(CompressionCodec.NONE))
                .join();
        return waiting.join();
    }

    /** Completes with the number of records. */
    private CompletableFuture<Long> fetch(String member, Duration waitMax) {
        return node.shares
                .session(new PlainShareFetch.Member(root, GROUP, member))
                .fetch(
                        root,
                        List.of(jobs),
                        new ShareFetchLimits(500, false, 1, 1 << 20, waitMax, true, true))
                .orTimeout(1, TimeUnit.MINUTES)
                .thenApply(result -> {
                    assertThat(result.reads()).allMatch(read -> read.failure() == null);
                    result.reads().forEach(read -> read.slice().close());
                    return result.reads().stream().mapToLong(ShareRead::recordCount).sum();
                });
    }
}
