package io.kq.broker.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.heap.RequestHeap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SubscriptionMemoryTest {

    private final RequestHeap heap = new RequestHeap(1 << 20);
    private final SubscriptionMemory memory = new SubscriptionMemory(heap);

    private static final class Idle implements CreditedSource {
        @Override
        public long sendNext(long creditBytes) {
            return 0;
        }

        @Override
        public boolean hasNext() {
            return false;
        }

        @Override
        public boolean isMidBatch() {
            return false;
        }

        @Override
        public void close() {}
    }

    @Test
    void subscriptionsGetTheirQuarterAfterOpenCallsHaveTakenTheirHalf() {
        long calls = heap.limitBytes() / 2;
        assertThat(heap.tryTake(calls, RequestHeap.Priority.LOW)).isTrue();

        long count = heap.limitBytes() / 4 / SubscriptionMemory.SUBSCRIPTION_BYTES;
        List<CreditedSource> open =
                Stream.generate(() -> memory.open(Idle::new)).limit(count).toList();
        assertThatThrownBy(() -> memory.open(Idle::new)).hasMessageContaining("no memory");

        open.forEach(CreditedSource::close);
        open.get(0).close();
        memory.open(Idle::new).close();
        assertThat(heap.usedBytes()).isEqualTo(calls);
    }

    @Test
    void aSubscriptionThatFailsToOpenHoldsNothing() {
        assertThatThrownBy(() ->
                        memory.open(() -> {
                            throw new IllegalStateException();
                        }))
                .isInstanceOf(IllegalStateException.class);
        assertThat(heap.usedBytes()).isZero();
    }
}
