package io.kq.metadata.raft;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.util.AwaitForSignal;
import org.junit.jupiter.api.Test;

class AppenderSignalTest {

    @Test
    void signalsBeforeAWaitEndThatWaitOnly() throws InterruptedException {
        AwaitForSignal signal = new AppenderSignal("test");
        signal.signal();
        signal.signal();
        assertThat(signal.await(1, NANOSECONDS)).isTrue();
        assertThat(signal.await(1, NANOSECONDS)).isFalse();
    }

    @Test
    void ratisDropsASignalBeforeAWait() throws InterruptedException {
        AwaitForSignal signal = new AwaitForSignal("test");
        signal.signal();
        assertThat(signal.await(1, NANOSECONDS)).isFalse();
    }
}
