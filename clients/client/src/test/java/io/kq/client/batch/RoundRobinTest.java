package io.kq.client.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.batch.RoundRobin.Load;
import io.kq.client.batch.memory.BuilderPool;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Where records without a key go, with real queues and nobody or somebody who empties them. */
class RoundRobinTest {

    private static final int PARTITIONS = 6;
    private static final int BATCH_BYTES = 10_000;
    private static final byte[] VALUE = new byte[90];

    private final ManualClock clock = new ManualClock();
    private final PartitionQueue[] queues =
            IntStream.range(0, PARTITIONS)
                    .mapToObj(i -> new PartitionQueue(i, BATCH_BYTES, clock, pool()))
                    .toArray(PartitionQueue[]::new);
    private final RoundRobin roundRobin = new RoundRobin(0);
    private final int[] records = new int[PARTITIONS];

    @Test
    void whatComesFasterThanItLeavesIsSpreadBatchByBatch() {
        send(20_000);

        int batch = BATCH_BYTES / VALUE.length;
        int most = Arrays.stream(records).max().orElseThrow();
        int least = Arrays.stream(records).min().orElseThrow();
        assertThat(most - least).as(Arrays.toString(records)).isLessThanOrEqualTo(2 * batch);
    }

    @Test
    void aPartitionThatDoesNotKeepUpDoesNotHoldUpTheOthers() {
        int slow = 2;
        for (int round = 0; round < 1000; round++) {
            send(100);
            for (int i = 0; i < PARTITIONS; i++) {
                while (i != slow && queues[i].poll(Long.MIN_VALUE) != null) {}
            }
        }

        assertThat(queues[slow].seal()).as(Arrays.toString(records)).hasSizeLessThan(5);
    }

    @Test
    void manyThreadsLeaveNoPartitionOut() {
        int count = 80_000;
        AtomicIntegerArray taken = new AtomicIntegerArray(PARTITIONS);
        IntStream.range(0, count)
                .parallel()
                .forEach(i -> {
                    int partition = roundRobin.next(queues, Load.BUSY);
                    taken.incrementAndGet(partition);
                    PartitionQueue.Appended unused = append(queues[partition]);
                });

        for (int i = 0; i < PARTITIONS; i++) {
            assertThat(taken.get(i)).as(taken.toString()).isGreaterThan(count / PARTITIONS / 4);
        }
    }

    @Test
    void withNothingUnderWayEachRecordGoesToTheNext() {
        for (int i = 0; i < 3 * PARTITIONS; i++) {
            records[roundRobin.next(queues, Load.IDLE)]++;
        }

        assertThat(records).containsOnly(3);
    }

    @Test
    void lingeringFillsBatchesLongBeforeAllPartitionsWereVisited() {
        PartitionQueue[] many =
                IntStream.range(0, 2000)
                        .mapToObj(i -> new PartitionQueue(i, BATCH_BYTES, clock, pool()))
                        .toArray(PartitionQueue[]::new);
        for (int i = 0; i < 10_000; i++) {
            PartitionQueue.Appended unused = append(many[roundRobin.next(many, Load.LINGERING)]);
        }

        assertThat(Arrays.stream(many).filter(PartitionQueue::isBehind).count()).isGreaterThan(70);
        assertThat(Arrays.stream(many).filter(PartitionQueue::hasOpen).count()).isLessThan(130);
    }

    @Test
    void aBatchIsFullWhenAnotherRecordLikeItsLastHasNoRoom() {
        PartitionQueue queue = queues[0];
        PartitionQueue.Appended last = PartitionQueue.Appended.QUIETLY;
        int count = 0;
        while (last != PartitionQueue.Appended.FILLED) {
            last = append(queue);
            count++;
        }

        ProducerBatch full = Objects.requireNonNull(queue.poll(Long.MIN_VALUE));
        assertThat(full.recordCount()).isEqualTo(count);
        assertThat(full.sizeBytes()).isLessThanOrEqualTo(BATCH_BYTES);
        assertThat(queue.hasOpen()).isFalse();
    }

    private void send(int count) {
        for (int i = 0; i < count; i++) {
            int partition = roundRobin.next(queues, Load.BUSY);
            records[partition]++;
            PartitionQueue.Appended unused = append(queues[partition]);
        }
    }

    private static PartitionQueue.Appended append(PartitionQueue queue) {
        return queue.append(0, null, VALUE, List.of(), new Silent(), VALUE.length + 10);
    }

    private static BuilderPool pool() {
        return new BuilderPool(SimulatedProducer.SETTINGS.batchBytesMax());
    }

    private static final class Silent implements SendCallback {
        @Override
        public void onAcknowledged(int partition, long offset) {}

        @Override
        public void onFailed(RejectedException why) {}
    }
}
