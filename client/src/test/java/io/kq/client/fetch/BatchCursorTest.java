package io.kq.client.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.RejectedException;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BatchCursorTest {
    enum Helper implements Executor {
        PROMPT,
        NEVER,
        BUSY,
        UNBORN;

        @Override
        public void execute(Runnable task) {
            switch (this) {
                case PROMPT -> task.run();
                case UNBORN -> throw new OutOfMemoryError("unable to create native thread");
                case NEVER -> {}
                case BUSY -> throw new RejectedExecutionException();
            }
        }
    }

    private final FetchMemory memory = new FetchMemory();

    @ParameterizedTest
    @EnumSource
    void givesAllBatchesInOrderWhateverTheHelperDoes(Helper helper) {
        BatchCursor cursor = new BatchCursor(helper, () -> null);
        cursor.reset(message(CompressionCodec.GZIP, 1, 2, 3));
        assertGives(cursor, 1, 2, 3);
        assertThat(cursor.hasNext()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void forgetsWhatWasAheadWhenAnotherMessageTakesTheSameMemory(Helper helper) {
        BatchCursor cursor = new BatchCursor(helper, () -> null);
        cursor.reset(message(CompressionCodec.GZIP, 1, 2));
        assertGives(cursor, 1);
        cursor.reset(message(CompressionCodec.GZIP, 7, 8));
        assertGives(cursor, 7, 8);
    }

    @ParameterizedTest
    @EnumSource
    void damageIsThrownOnlyAfterTheBatchesBeforeIt(Helper helper) {
        ByteBuffer flipped = message(CompressionCodec.GZIP, 1, 2);
        ByteBuffer cut = flipped.slice(0, flipped.limit() - 1);
        flipped.put(cut.limit(), (byte) ~flipped.get(cut.limit()));
        for (ByteBuffer damaged : List.of(flipped, cut)) {
            BatchCursor cursor = new BatchCursor(helper, () -> null);
            cursor.reset(damaged);
            assertGives(cursor, 1);
            assertThatThrownBy(cursor::next).isInstanceOf(RejectedException.class);
        }
    }

    @Test
    void helperIsOneCompressedBatchAhead() {
        List<Runnable> tasks = new ArrayList<>();
        BatchCursor cursor = new BatchCursor(tasks::add, () -> null);
        cursor.reset(message(CompressionCodec.NONE, 1, 2, 3));
        assertGives(cursor, 1, 2, 3);
        assertThat(tasks).isEmpty();
        cursor.reset(message(CompressionCodec.GZIP, 1, 2, 3));
        assertGives(cursor, 1);
        assertThat(tasks).hasSize(1);
    }

    @Test
    void upcomingMessageIsOpenedAheadAndGivenOnlyIfItComes() {
        ByteBuffer upcoming =
                ByteBuffer.allocate(1 << 20).put(message(CompressionCodec.GZIP, 2)).flip();
        BatchCursor cursor = new BatchCursor(Helper.PROMPT, () -> upcoming);
        cursor.reset(message(CompressionCodec.GZIP, 1));
        assertGives(cursor, 1);
        cursor.reset(message(CompressionCodec.GZIP, 7).duplicate());
        assertGives(cursor, 7);

        upcoming.putLong(100, 0); // whoever opened it only now would fail
        cursor.reset(upcoming);
        assertGives(cursor, 2);
    }

    @Test
    void callerThatIsInterruptedGetsEveryBatchAndStaysInterrupted() {
        BatchCursor cursor = new BatchCursor(task -> new Thread(task).start(), () -> null);
        int[] numbers = IntStream.range(0, 40).toArray();
        cursor.reset(message(CompressionCodec.GZIP, numbers));

        Thread.currentThread().interrupt();
        try {
            assertGives(cursor, numbers);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    private static void assertGives(BatchCursor cursor, int... numbers) {
        for (int number : numbers) {
            assertThat(cursor.hasNext()).isTrue();
            RecordReader batch = cursor.next();
            assertThat(batch.advance()).isTrue();
            assertThat(batch.value()).isEqualTo(value(number));
        }
    }

    private ByteBuffer message(CompressionCodec codec, int... numbers) {
        ByteBuffer message = memory.room(1 << 20);
        for (int number : numbers) {
            RecordBatchBuilder batch = new RecordBatchBuilder(1024);
            batch.append(0, null, value(number));
            message.put(batch.build(codec));
        }
        return message.flip();
    }

    private static byte[] value(int number) {
        byte[] value = new byte[20_000];
        new Random(number).nextBytes(value);
        return Arrays.copyOf(value, 2 * value.length); // what does not shrink is not compressed
    }
}
