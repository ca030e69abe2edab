package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.Hold;
import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.share.UnclaimedJobs.Scope;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class UnclaimedJobsTest {

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final List<Long> readOffsets = new ArrayList<>();
    private long downloadedEnd = 5;

    private final UnclaimedJobs jobs =
            new UnclaimedJobs(
                    this::read,
                    new ShareEnvironment(
                            command -> new CompletableFuture<>(),
                            new StoreBudget(Store.SHARE_RECORDS, 1, StoreHeap.UNLIMITED, clock),
                            loop,
                            clock,
                            RandomSource.secure()));

    private CompletableFuture<Preview> read(Preview.Request request) {
        readOffsets.add(request.offset());
        return completedFuture(new Preview(request.offset(), downloadedEnd, List.of()));
    }

    @Test
    void aDownloadThatTimesOutIsNoJobAndTheNextSearchContinuesThere() {
        CompletableFuture<Long> stalled = jobs.firstOffset(0, 9, Scope.ALL);
        for (int i = 0; i < 1_000; i++) {
            clock.advance(Duration.ofMillis(100));
            loop.runDue();
        }
        assertThat(stalled).isCompletedExceptionally();

        downloadedEnd = 9;
        readOffsets.clear();

        assertThat(jobs.firstOffset(0, 9, Scope.ALL)).isCompletedWithValue(Hold.NO_RECORD);
        assertThat(readOffsets).containsExactly(5L);
    }
}
