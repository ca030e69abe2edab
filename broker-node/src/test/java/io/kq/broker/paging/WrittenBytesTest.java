package io.kq.broker.paging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class WrittenBytesTest {

    private static String io(long passed, long dirtied) {
        return "rchar: 1\nwchar: %d\ncancelled_write_bytes: 2\nwrite_bytes: %d\n"
                .formatted(passed, dirtied);
    }

    @Test
    void smallWritesToLargePagesCountAsWhatTheyAre() throws IOException {
        assertThat(WrittenBytes.in(io(600, 2 << 20))).isEqualTo(600);
    }

    @Test
    void whatWentToSocketsDoesNotCount() throws IOException {
        assertThat(WrittenBytes.in(io(5L << 30, 4096))).isEqualTo(4096);
    }

    @Test
    void aKernelThatDoesNotCountSaysSo() {
        assertThatIOException().isThrownBy(() -> WrittenBytes.in("rchar: 1\nwchar: 2\n"));
    }
}
