package io.kq.broker.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.RejectedException;
import org.junit.jupiter.api.Test;

class CreditedSessionTest {

    private static final int BATCH_BYTES = 1_000;
    private static final int BATCHES = 10;

    private final SimulatedSource source = new SimulatedSource();
    private final CreditedSession<String> session =
            new CreditedSession<>((target, wake) -> source, new ReadySink(), 1, Runnable::run);

    private int sentAfterGrantOf(long bytes) {
        session.grant(bytes);
        session.drain();
        return source.sent;
    }

    @Test
    void whatABatchTookBeyondTheCreditIsOwed() {
        session.subscribe(1, "t");

        assertThat(sentAfterGrantOf(100)).isEqualTo(1);
        assertThat(sentAfterGrantOf(100)).isEqualTo(1);
        assertThat(sentAfterGrantOf(800)).isEqualTo(1);
        assertThat(sentAfterGrantOf(1)).isEqualTo(2);
    }

    @Test
    void grantsThatAddUpBeyondAllNumbersAreWithoutEnd() {
        session.subscribe(1, "t");
        session.grant(Long.MAX_VALUE);

        assertThat(sentAfterGrantOf(Long.MAX_VALUE)).isEqualTo(BATCHES);
    }

    private static final class SimulatedSource implements CreditedSource {
        private int sent;

        @Override
        public long sendNext(long creditBytes) {
            sent++;
            return BATCH_BYTES;
        }

        @Override
        public boolean hasNext() {
            return sent < BATCHES;
        }

        @Override
        public boolean isMidBatch() {
            return false;
        }

        @Override
        public void close() {}
    }

    private static final class ReadySink implements CreditedSession.Sink<String> {
        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void ended(String target, RejectedException reason) {
            throw reason;
        }

        @Override
        public void completed() {}

        @Override
        public void failed(RuntimeException cause) {
            throw cause;
        }
    }
}
