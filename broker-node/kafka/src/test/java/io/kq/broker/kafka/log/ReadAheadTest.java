package io.kq.broker.kafka.log;

import static io.kq.broker.kafka.log.Requests.batch;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.MemoryLog;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.fetch.PollLimits;
import io.kq.broker.fetch.ReadAhead;
import io.kq.broker.fetch.SliceRead;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.request.TestPolicy;
import io.kq.broker.request.log.FetchPartition;
import io.kq.broker.request.log.PartitionRef;
import io.kq.broker.request.log.SliceConsumer;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A consumer of a cold log of five batches, which has fetched four of them, two at a time. */
class ReadAheadTest {

    private static final int BATCH_BYTES = batch("a").remaining();

    private final MemoryLogStore store = new MemoryLogStore();
    private final LogNode node = LogNode.inMemory(store);
    private final Requests topic = node.topic(1);
    private final MemoryLog log = (MemoryLog) node.log(topic);
    private final ScheduledExecutorService loop = node.connect(ApiKeys.FETCH).eventLoop();
    private final EmbeddedChannel timers = new EmbeddedChannel();
    private final ReadAhead ahead = node.operations.readAhead(timers.eventLoop());

    /** Of the last fetch. */
    private volatile boolean servedOnTheLoop;

    @BeforeEach
    void consumeFourBatches() {
        timers.freezeTime();
        for (int i = 0; i < 5; i++) {
            node.write(topic, batch("a"));
        }
        log.setCold(true);
        assertThat(consume(0, 2)).containsExactly(0L, 2L);
        assertThat(consume(2, 2)).containsExactly(2L, 4L);
        eventually("the last batch is read ahead", () -> store.openSlices() == 1);
    }

    @AfterEach
    void nothingStaysOpen() {
        passTime();
        node.close();
    }

    private void passTime() {
        timers.advanceTimeBy(1, TimeUnit.SECONDS);
        timers.runPendingTasks();
        eventually("all slices are closed", () -> store.openSlices() == 0);
    }

    private static FetchPartition position(Requests of, long offset, int batchesMax) {
        return new FetchPartition(
                new PartitionRef(of.topic(), null, 0), offset, batchesMax * BATCH_BYTES, -1, -1);
    }

    private SliceRead fetch(long offset, int batchesMax) {
        return fetch(List.of(position(topic, offset, batchesMax)), 1 << 20).get(0);
    }

    private List<SliceRead> fetch(List<FetchPartition> wanted, int bytesMax) {
        PollLimits limits = new PollLimits(1, bytesMax, Duration.ZERO);
        return CompletableFuture.completedFuture(node.policy.context(TestPolicy.ROOT))
                .thenComposeAsync(
                        context -> {
                            var result =
                                    node.operations
                                            .fetch(
                                                    context,
                                                    wanted,
                                                    SliceConsumer.ofLeaders(
                                                            Isolation.READ_UNCOMMITTED),
                                                    limits,
                                                    loop,
                                                    ahead)
                                            .start();
                            servedOnTheLoop = result.isDone();
                            return result;
                        },
                        loop)
                .join()
                .reads();
    }

    /** The base offset and the next offset of what is returned. */
    private List<Long> consume(long offset, int batchesMax) {
        try (LogSlice slice = fetch(offset, batchesMax).slice()) {
            return List.of(slice.baseOffset(), slice.nextOffset());
        }
    }

    @Test
    void theNextFetchGetsWhatWasReadAhead() {
        node.write(topic, batch("b"));

        assertThat(consume(4, 2)).as("without the later batch").containsExactly(4L, 5L);
        assertThat(consume(5, 2)).containsExactly(5L, 6L);
    }

    @Test
    void aFinishedReadAheadNeedsNoBackgroundThread() {
        // A fetch can come while the slice is open but not yet checked.
        eventually(
                "a fetch of cold data is served on the loop",
                () -> {
                    consume(0, 2);
                    consume(2, 2);
                    eventually("the last batch is read ahead", () -> store.openSlices() == 1);
                    assertThat(consume(4, 2)).containsExactly(4L, 5L);
                    return servedOnTheLoop;
                });
    }

    @Test
    void aReadAheadThatDoesNotFitGivesWayToASmallerSlice() {
        Requests other = node.topic(1);
        node.write(other, batch("a"));
        node.write(topic, batch("b"));
        consume(0, 2);
        consume(2, 2);
        eventually("two batches are read ahead", () -> store.openSlices() == 1);

        List<SliceRead> reads =
                fetch(List.of(position(other, 0, 2), position(topic, 4, 2)), 2 * BATCH_BYTES);

        assertThat(reads).extracting(read -> read.slice().nextOffset()).containsExactly(1L, 5L);
        reads.forEach(read -> read.slice().close());
    }

    @Test
    void aSeekGetsItsOwnOffset() {
        assertThat(consume(1, 2)).containsExactly(1L, 3L);
        assertThat(servedOnTheLoop).isFalse();
    }

    @Test
    void aChangedLimitApplies() {
        node.write(topic, batch("b"));

        assertThat(consume(4, 3)).containsExactly(4L, 6L);
        assertThat(servedOnTheLoop).isFalse();
    }

    @Test
    void whatIsNotFetchedSoonIsDropped() {
        node.write(topic, batch("b"));

        passTime();

        assertThat(consume(4, 2)).containsExactly(4L, 6L);
        assertThat(servedOnTheLoop).isFalse();
    }

    @Test
    void deletedRecordsAreNotServed() {
        log.removeBefore(5);

        assertThat(fetch(4, 2).failure())
                .extracting(RejectedException::code)
                .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
    }

    @Test
    void aFormerLeaderServesNothing() {
        node.moveLeader(topic);

        eventually(
                "the resignation",
                () -> !(node.registry.route(topic.topic(), 0, null) instanceof PartitionLeader));

        assertThat(fetch(4, 2).failure())
                .extracting(RejectedException::code)
                .isEqualTo(ErrorCode.NOT_LEADER);
    }
}
