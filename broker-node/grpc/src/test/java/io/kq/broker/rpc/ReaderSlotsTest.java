package io.kq.broker.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.heap.HeapLimit;
import org.junit.jupiter.api.Test;

class ReaderSlotsTest {

    private static final long MEMORY = 256L << 20;

    /** A6: whatever clients leave unread fits into the memory. */
    @Test
    void whatWaitsForAllTogetherFitsIntoTheMemory() {
        ReaderSlots slots = new ReaderSlots((int) HeapLimit.FETCH_STREAMS.of(MEMORY));
        assertThat(slots.take()).isEqualTo(1 << 20);
        long waiting = 1 << 20;
        for (int i = 1; i < 2048; i++) {
            waiting += slots.take();
        }
        assertThat(waiting).isLessThan(MEMORY);
        assertThatThrownBy(slots::take).hasMessageContaining("2048 consumer streams");
        slots.give();
        assertThat(slots.take()).isEqualTo(64 << 10);
    }
}
