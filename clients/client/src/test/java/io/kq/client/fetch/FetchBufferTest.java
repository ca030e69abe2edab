package io.kq.client.fetch;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.TopicPartition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FetchBufferTest {

    private final FetchBuffer buffer = new FetchBuffer();

    @Test
    void pollInTheMiddleOfACloseGetsNothingThatFollowsWhatWasDropped() {
        FutureTask<Boolean> gotNothing = new FutureTask<>(() -> buffer.poll() == null);
        AtomicInteger lentCount = new AtomicInteger();
        add(new RacedBatches(new Thread(gotNothing, "polls")));
        add(new LentBatches(ByteBuffer.allocate(1), lentCount, false));

        buffer.close();

        assertThat(gotNothing).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
        assertThat(lentCount).hasValue(0);
    }

    @SuppressWarnings("NullAway") // the buffer does not look at the node
    private void add(FetchedBatches data) {
        buffer.add(new FetchItem.Batches(new TopicPartition("t", 0), 0, data, 1, 0, null));
    }

    /** While they are dropped, {@code rival} runs as far as it can. */
    private record RacedBatches(Thread rival) implements FetchedBatches {

        @Override
        public int sizeBytes() {
            return 1;
        }

        @Override
        public int getInt(int position) {
            throw new AssertionError("not to be read");
        }

        @Override
        public ByteBuffer take(FetchMemory memory) {
            throw new AssertionError("not to be taken");
        }

        @Override
        public void drop() {
            rival.start();
            eventually(
                    "the rival waits or is done",
                    () -> rival.getState() == Thread.State.WAITING || !rival.isAlive());
        }
    }
}
