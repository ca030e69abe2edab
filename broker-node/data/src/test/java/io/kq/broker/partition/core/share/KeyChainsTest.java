package io.kq.broker.partition.core.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyChainsTest {
    @Test
    void finishedRecordsMakeRoomAndThenFreeTheHeap() {
        KeyChains chains = new KeyChains(1);
        int count = 0;
        for (; count < 10_000 || chains.hasRoom(); count++) {
            chains.add(count, new RecordKey("", count % 100));
        }
        long fullBytes = chains.heapBytes();
        List<Long> heads = new ArrayList<>();

        chains.finish(0, count / 4, heads::add);
        assertThat(heads).hasSize(100);
        assertThat(chains.hasRoom()).isTrue();
        chains.finish(count / 4, count / 2 + 1, heads::add);
        assertThat(chains.heapBytes()).isLessThan(fullBytes * 3 / 4);
    }
}
