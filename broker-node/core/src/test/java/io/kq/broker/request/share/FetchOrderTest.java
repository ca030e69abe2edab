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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With one record in each response, the partitions of a node must take turns. */
class FetchOrderTest {
    private static final String GROUP = "workers";
    private static final List<String> TOPICS = List.of("jobs", "mails", "images", "reports");
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);

    private final RequestContext root = new TestPolicy().context(TestPolicy.ROOT);
    private final List<TopicIdPartition> partitions = new ArrayList<>();
    private LoneShareNode node;

    @BeforeEach
    void start(@TempDir Path directory) {
        HandMadeMetadata metadata = new HandMadeMetadata();
        metadata.broker(1, 2001, 1);
        metadata.metadataVersion(FeatureLevel.METADATA_0_4);
        Map<TopicIdPartition, ShareStart> starts = new HashMap<>();
        for (String topic : TOPICS) {
            TopicIdPartition id = new TopicIdPartition(metadata.topic(topic, Map.of(), 1), 0);
            partitions.add(id);
            starts.put(id, new ShareStart(1, 0));
        }
        node = new LoneShareNode(directory, metadata, starts);
        TOPICS.forEach(this::fill);
        // A fetch does not wait for the partitions that are still loading.
        partitions.forEach(id -> fetch("a", List.of(id)));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void waitingForRecordsCostsNoPartitionItsTurn() {
        assertEachIsServed(turn -> {
            session("a").awaitRecords(root, partitions, WAIT_MAX).join();
            return fetch("a", partitions);
        });
    }

    @Test
    void aNewMemberContinuesWhereTheOthersStopped() {
        assertEachIsServed(turn -> {
            TopicIdPartition served = fetch("new-" + turn, partitions);
            session("new-" + turn).close();
            return served;
        });
    }

    private void assertEachIsServed(IntFunction<TopicIdPartition> fetch) {
        assertThat(IntStream.range(0, partitions.size()).mapToObj(fetch))
                .containsExactlyInAnyOrderElementsOf(partitions);
    }

    private void fill(String topic) {
        eventually("a leader", () -> node.leader(topic).isLeading());
        RecordBatchBuilder batch = new RecordBatchBuilder(0);
        IntStream.range(0, 10).forEach(i -> batch.append(1, null, new byte[1]));
        new StateLog(node.leader(topic), Clock.system())
                .append(batch.build(CompressionCodec.NONE))
                .join();
    }

    private ShareSession session(String member) {
        return node.shares.session(new PlainShareFetch.Member(root, GROUP, member));
    }

    private TopicIdPartition fetch(String member, List<TopicIdPartition> ids) {
        ShareFetchLimits one = new ShareFetchLimits(1, true, 1, 1 << 20, WAIT_MAX, false, false);
        List<ShareRead> reads = session(member).fetch(root, ids, one).join().reads();
        reads.forEach(read -> read.slice().close());
        assertThat(reads).singleElement().matches(read -> read.recordCount() == 1);
        return reads.get(0).partition();
    }
}
