package io.kq.log.slice;

import static io.kq.log.io.AlignedBuffer.BYTES_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.io.AlignedBuffer;
import io.kq.log.io.DirectReads;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SliceMemoryTest {

    /** More than are made together, and no multiple of that. */
    private static final int COUNT = AlignedBuffer.TOGETHER_MAX + 2;

    private final SliceMemory memory =
            new SliceMemory((long) COUNT * BYTES_MAX, DirectReads.disabled());

    @Test
    void poolAllocatesUpToItsLimitAndThenReusesBuffers() {
        List<AlignedBuffer> all = takeAll();
        assertThat(all).hasSize(COUNT);

        memory.give(all.get(3));

        assertThat(takeAll()).containsExactly(all.get(3));
    }

    @Test
    void buffersNeverOverlapAtAnyFilePosition() {
        List<AlignedBuffer> all = takeAll();
        long lastOfABlock = (1 << 20) - 1;
        for (int i = 0; i < COUNT; i++) {
            all.get(i).room(0, 1).put((byte) i);
        }

        all.forEach(piece -> fill(piece.room(lastOfABlock, BYTES_MAX)));

        for (int i = 0; i < COUNT; i++) {
            assertThat(all.get(i).room(0, 1).get()).isEqualTo((byte) i);
        }
    }

    @Test
    void firstBufferIsAlignedToAHugePage() {
        assertThat(takeAll().get(0).room(0, 1).alignmentOffset(0, 2 << 20)).isZero();
    }

    private List<AlignedBuffer> takeAll() {
        return Stream.generate(() -> memory.take(BYTES_MAX)).takeWhile(Objects::nonNull).toList();
    }

    private static void fill(ByteBuffer room) {
        while (room.hasRemaining()) {
            room.putLong(-1);
        }
    }
}
