package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.connection.MemoryPool.Demand;
import java.util.concurrent.Executor;

/** The memory that a connection has taken from one pool for its next request. Event loop only. */
final class Reservation {

    private final MemoryPool.Share share;
    private final Executor eventLoop;
    private final Runnable granted;

    private long bytes;
    private boolean waiting;

    /**
     * An empty reservation.
     *
     * @param granted told on {@code eventLoop} when a wait has ended
     */
    Reservation(MemoryPool.Share share, Executor eventLoop, Runnable granted) {
        this.share = share;
        this.eventLoop = eventLoop;
        this.granted = granted;
    }

    long bytes() {
        return bytes;
    }

    boolean isWaiting() {
        return waiting;
    }

    /** Adds to the reservation. False: it waits for the memory. */
    boolean grow(Demand demand) {
        long taken = share.tryTake(demand);
        if (taken == 0) {
            waiting = true;
            share.await(demand, count -> eventLoop.execute(() -> grown(count)));
        }
        bytes += taken;
        return taken > 0;
    }

    private void grown(long count) {
        if (waiting) {
            waiting = false;
            bytes += count;
            granted.run();
        } else {
            share.release(count);
        }
    }

    /** Empties the reservation. The caller releases {@code keptBytes} of it later. */
    void handOver(long keptBytes) {
        share.release(bytes - keptBytes);
        bytes = 0;
    }

    /** Releases all of it, including what is granted later. */
    void clear() {
        waiting = false;
        handOver(0);
    }
}
