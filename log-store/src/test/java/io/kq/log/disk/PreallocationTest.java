package io.kq.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.io.BlockAllocator;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreallocationTest {

    private static final long MIB = 1 << 20;
    private static final long SEGMENT_BYTES = 203 * MIB;
    private static final Path FILE = Path.of("0.log");
    private static final Duration SLOW = Duration.ofSeconds(1);
    private static final Duration FAST = Duration.ofMillis(10);

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop background = new ManualEventLoop(clock);
    private final ReentrantLock appends = new ReentrantLock();
    private final List<Path> trimmed = new ArrayList<>();
    private Path file = FILE;
    private long room = Long.MAX_VALUE;
    private long size;
    private long allocatedEnd;
    private int calls;
    private int finds;
    private boolean synced;

    private final Preallocation directory =
            new Preallocation(this::find, bytes -> bytes <= room, background, clock);
    private BlocksAhead log = directory.forLog(appends);

    private Optional<BlockAllocator> find() {
        finds++;
        return Optional.of(
                new BlockAllocator() {
                    @Override
                    public void allocate(Path segment, long position, long sizeBytes) {
                        allocatedEnd = position + sizeBytes;
                        calls++;
                    }

                    @Override
                    public void trim(Path segment) {
                        assertThat(appends.isHeldByCurrentThread()).isTrue();
                        trimmed.add(segment);
                    }
                });
    }

    private void pass(Duration time) {
        clock.advance(time);
        background.runDue();
    }

    private void append(int batchBytes, Duration pause) {
        log.beforeAppend(file, size, batchBytes, SEGMENT_BYTES, synced);
        size += batchBytes;
        pass(pause);
    }

    private void growTo(long sizeBytes, Duration pause) {
        while (size < sizeBytes) {
            append(100_000, pause);
        }
    }

    private void locked(Runnable work) {
        appends.lock();
        try {
            work.run();
        } finally {
            appends.unlock();
        }
    }

    private void rest() {
        pass(BlocksAhead.LOOK_INTERVAL);
        pass(BlocksAhead.LOOK_INTERVAL);
    }

    private boolean anotherLogLeaps() {
        log = directory.forLog(appends);
        size = 0;
        growTo(40 * MIB, Duration.ZERO);
        return allocatedEnd == SEGMENT_BYTES;
    }

    @ParameterizedTest
    @ValueSource(ints = {9_999, 262_144, 3_000_000})
    void blocksOfASlowLogAreAheadByAnEighthAtMostAndEndWithTheSegment(int batchBytes) {
        assertThat(directory.isReady()).isFalse();
        while (size + batchBytes <= SEGMENT_BYTES) {
            append(batchBytes, SLOW);
            if (size >= 8 * MIB) {
                assertThat(allocatedEnd - size).isBetween(0L, Math.min(size / 8, 8 * MIB));
            }
        }
        assertThat(allocatedEnd).isLessThanOrEqualTo(SEGMENT_BYTES);
        assertThat(calls).isLessThan(50);
    }

    @Test
    void theAllocatorIsLookedForOnceASegmentIsLargeAndNoAppendWaitsForThat() {
        growTo(7 * MIB, SLOW);
        assertThat(finds).isZero();
        growTo(8 * MIB, SLOW);
        assertThat(calls).isZero();
        growTo(30 * MIB, SLOW);
        assertThat(finds).isOne();
        assertThat(allocatedEnd).isEqualTo(32 * MIB);
    }

    @Test
    void theAllocatorIsNotLoadedWithoutAnyRoom() {
        room = 0;
        growTo(30 * MIB, SLOW);
        assertThat(finds).isZero();
    }

    @Test
    void aDiskThatIsNearlyFullGivesNothingAhead() {
        room = 500 * MIB;
        growTo(50 * MIB, FAST);
        assertThat(calls).isZero();
    }

    @Test
    void aSegmentWhoseAppendsAreSyncedGetsItsBlocksWhileItIsSmall() {
        synced = true;
        growTo(400_000, SLOW);
        assertThat(allocatedEnd).isEqualTo(416 << 10);
    }

    @Test
    void aFastLogGetsTheRestOfItsSegmentAtOnceAndKeepsItWhileItIsFast() {
        growTo(40 * MIB, FAST);
        assertThat(allocatedEnd).isEqualTo(SEGMENT_BYTES);
        calls = 0;
        growTo(202 * MIB, FAST);
        assertThat(calls).isZero();
        assertThat(trimmed).isEmpty();
    }

    @Test
    void aLogThatSlowsDownGivesItsBlocksBackAndGoesOnInSteps() {
        growTo(40 * MIB, FAST);
        growTo(50 * MIB, SLOW);
        assertThat(trimmed).containsExactly(FILE);
        assertThat(allocatedEnd).isEqualTo(52 * MIB);
    }

    @Test
    void aSegmentThatIsSealedEarlyGivesItsBlocksBack() {
        growTo(40 * MIB, FAST);
        file = Path.of("1.log");
        size = 0;
        growTo(150 * MIB, FAST);
        assertThat(trimmed).containsExactly(FILE);
    }

    @Test
    void aLogGivesItsBlocksBackAsItEndsAndTouchesNoFileAfterwards() {
        growTo(40 * MIB, FAST);
        locked(log::end);
        assertThat(trimmed).containsExactly(FILE);
        rest();
        locked(log::end);
        assertThat(trimmed).containsExactly(FILE);
    }

    @Test
    void aDiskThatFillsUpGetsItsBlocksBackFromAFastLog() {
        growTo(40 * MIB, FAST);
        room = 5_000 * MIB;
        growTo(150 * MIB, FAST);
        assertThat(trimmed).containsExactly(FILE);
    }

    @Test
    void aSegmentThatWasCutGetsItsBlocksAgain() {
        growTo(50 * MIB, FAST);
        size = 45 * MIB;
        allocatedEnd = size;
        growTo(200 * MIB, FAST);
        assertThat(allocatedEnd).isEqualTo(SEGMENT_BYTES);
        assertThat(trimmed).isEmpty();
    }

    @Test
    void whatAnEarlierProcessMayHaveLeftIsGivenBack() {
        locked(() -> log.recovered(FILE, 40 * MIB));
        locked(() -> log.recovered(Path.of("small.log"), 1000));
        assertThat(trimmed).containsExactly(FILE);
    }

    @Test
    void onlySoManyLogsLeapAtATime() {
        for (int i = 0; i < Preallocation.LEAPS_MAX; i++) {
            assertThat(anotherLogLeaps()).isTrue();
        }
        BlocksAhead last = log;
        assertThat(anotherLogLeaps()).isFalse();

        locked(last::end);
        assertThat(anotherLogLeaps()).isTrue();
        assertThat(anotherLogLeaps()).isFalse();
        rest();
        assertThat(anotherLogLeaps()).isTrue();
    }

    @Test
    void aDiskWithLittleRoomGivesStepsOnly() {
        room = 10_000 * MIB;
        assertThat(anotherLogLeaps()).isFalse();
        assertThat(allocatedEnd).isEqualTo(44 * MIB);
    }
}
