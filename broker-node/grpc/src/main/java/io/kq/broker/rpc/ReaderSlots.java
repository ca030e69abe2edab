package io.kq.broker.rpc;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Usage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bounds the streams of readers. Each may have bytes waiting here that its client does not read: a
 * whole lot while there are few streams, a message where there are many. Any thread.
 */
public final class ReaderSlots {

    private static final int WAITING_MOST = 1 << 20;

    /** A message of a reader is no larger, as a rule. */
    private static final int WAITING_LEAST = 64 << 10;

    private final int max;
    private final AtomicInteger taken = new AtomicInteger();

    public ReaderSlots(int max) {
        this.max = max;
    }

    /**
     * Takes one, to be given back.
     *
     * @return how many bytes may wait for the client before it counts as not ready
     * @throws RejectedException OVERLOADED: there are as many as the node can bear
     */
    public int take() {
        int count = taken.incrementAndGet();
        if (count > max) {
            taken.decrementAndGet();
            throw new RejectedException(
                            ErrorCode.OVERLOADED,
                            "the node has reached its memory-based limit of "
                                    + max
                                    + " consumer streams")
                    .with("limit", Integer.toString(max));
        }
        long share = (long) max * WAITING_LEAST / 4 / count;
        return (int) Math.max(WAITING_LEAST, Math.min(WAITING_MOST, share));
    }

    public void give() {
        taken.decrementAndGet();
    }

    public Usage usage() {
        return new Usage(taken.get(), max);
    }
}
