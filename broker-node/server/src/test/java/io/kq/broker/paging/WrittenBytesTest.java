package io.kq.broker.paging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class WrittenBytesTest {

    private static final WrittenBytes NOTHING = new WrittenBytes(0, 0);

    private static String io(long passed, long dirtied) {
        return "rchar: 1\nwchar: %d\ncancelled_write_bytes: 2\nwrite_bytes: %d\n"
                .formatted(passed, dirtied);
    }

    @Test
    void smallWritesToLargePagesCountAsWhatTheyAre() throws IOException {
        assertThat(WrittenBytes.in(io(600, 2 << 20)).since(NOTHING)).isEqualTo(600);
    }

    @Test
    void whatWentToSocketsDoesNotCount() throws IOException {
        assertThat(WrittenBytes.in(io(5L << 30, 4096)).since(NOTHING)).isEqualTo(4096);
    }

    @Test
    void whatWasWrittenBeforeDoesNotCount() {
        assertThat(new WrittenBytes(1100, 9000).since(new WrittenBytes(1000, 500))).isEqualTo(100);
    }

    @Test
    void aKernelThatDoesNotCountSaysSo() {
        assertThatIOException().isThrownBy(() -> WrittenBytes.in("rchar: 1\nwchar: 2\n"));
    }
}
