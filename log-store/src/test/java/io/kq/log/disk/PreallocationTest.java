package io.kq.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.io.BlockAllocator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreallocationTest {

    private static final long MIB = 1 << 20;
    private static final long SEGMENT_BYTES = 203 * MIB;
    private static final Path FILE = Path.of("0.log");

    private long size;
    private long allocatedEnd;
    private int calls;
    private boolean synced;
    private final Optional<BlockAllocator> allocator =
            Optional.of(
                    (file, position, sizeBytes) -> {
                        allocatedEnd = position + sizeBytes;
                        calls++;
                    });

    private void append(Preallocation preallocation, int batchBytes) {
        preallocation.beforeAppend(FILE, size, batchBytes, SEGMENT_BYTES, synced);
        size += batchBytes;
    }

    private void growTo(Preallocation preallocation, long sizeBytes) {
        while (size < sizeBytes) {
            append(preallocation, 100_000);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {9_999, 262_144, 3_000_000})
    void blocksAreAheadOfAppendsByAnEighthAtMostAndEndWithTheSegment(int batchBytes) {
        Preallocation preallocation =
                new Preallocation(() -> allocator, bytes -> true, Runnable::run);
        while (size + batchBytes <= SEGMENT_BYTES) {
            append(preallocation, batchBytes);
            if (size >= 8 * MIB) {
                assertThat(allocatedEnd - size).isBetween(0L, Math.min(size / 8, 8 * MIB));
            }
        }
        assertThat(allocatedEnd).isLessThanOrEqualTo(SEGMENT_BYTES);
        assertThat(calls).isLessThan(50);
    }

    @Test
    void theAllocatorIsLookedForOnceASegmentIsLargeAndNoAppendWaitsForThat() {
        List<Runnable> background = new ArrayList<>();
        Preallocation preallocation =
                new Preallocation(() -> allocator, bytes -> true, background::add);

        growTo(preallocation, 7 * MIB);
        assertThat(background).isEmpty();

        growTo(preallocation, 20 * MIB);
        assertThat(background).hasSize(1);
        assertThat(calls).isZero();

        background.get(0).run();
        growTo(preallocation, 30 * MIB);
        assertThat(allocatedEnd).isEqualTo(32 * MIB);
    }

    @Test
    void aDiskThatIsNearlyFullGivesNothingAhead() {
        growTo(
                new Preallocation(() -> allocator, bytes -> bytes <= 500 * MIB, Runnable::run),
                50 * MIB);

        assertThat(calls).isZero();
    }

    @Test
    void aSegmentWhoseAppendsAreSyncedGetsItsBlocksWhileItIsSmall() {
        synced = true;

        growTo(new Preallocation(() -> allocator, bytes -> true, Runnable::run), 300_000);

        assertThat(allocatedEnd).isEqualTo(320 << 10);
    }
}
