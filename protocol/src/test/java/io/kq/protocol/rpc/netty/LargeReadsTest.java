package io.kq.protocol.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;

class LargeReadsTest {

    private static final int SOCKET_READ_BYTES = 256 * 1024;

    private final UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(false);
    private final LargeReads reads = new LargeReads();

    private ByteBuf read(int sizeBytes, int firstByte) {
        ByteBuf read = memory.heapBuffer(SOCKET_READ_BYTES, SOCKET_READ_BYTES);
        for (int i = 0; i < sizeBytes; i++) {
            read.writeByte(firstByte + i);
        }
        return read;
    }

    private long usedBytes() {
        return memory.metric().usedHeapMemory();
    }

    @Test
    void doesNotCopyALargeReadBehindWhatIsLeft() {
        ByteBuf left = read(1_000, 0);
        ByteBuf next = read(SOCKET_READ_BYTES, 1_000);
        long before = usedBytes();
        ByteBuf both = reads.cumulate(memory, left, next);
        assertThat(usedBytes()).isEqualTo(before);
        assertThat(both.readableBytes()).isEqualTo(1_000 + SOCKET_READ_BYTES);
        for (int i = 0; i < both.readableBytes(); i++) {
            assertThat(both.getByte(i)).isEqualTo((byte) i);
        }
        both.release();
        assertThat(usedBytes()).isZero();
    }

    /** Each read comes in memory for a large one: a slow sender must not hold that many times. */
    @Test
    void keepsNoMemoryOfReadsThatBringAByte() {
        ByteBuf all = reads.cumulate(memory, read(1, 0), read(SOCKET_READ_BYTES - 1, 1));
        all.skipBytes(SOCKET_READ_BYTES - 10);
        for (int i = 0; i < 1_000; i++) {
            all = reads.cumulate(memory, all, read(1, i));
            assertThat(usedBytes()).isLessThan(4 * SOCKET_READ_BYTES);
        }
        assertThat(all.readableBytes()).isEqualTo(1_010);
        assertThat(all.getByte(all.readerIndex() + 1_009)).isEqualTo((byte) 999);
        all.release();
        assertThat(usedBytes()).isZero();
    }

    @Test
    void keepsNoMemoryOfReadsThatAreMostlyEmpty() {
        ByteBuf all = read(1, 0);
        for (int i = 0; i < 7; i++) {
            all = reads.cumulate(memory, all, read(SOCKET_READ_BYTES / 8, 0));
        }
        assertThat(usedBytes()).isEqualTo(SOCKET_READ_BYTES);
        all.release();
    }
}
