package io.kq.log.producer;

import io.kq.runtime.Usage;
import io.kq.runtime.heap.HeapCost;
import io.kq.runtime.heap.HeapShare;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number of producers whose state the logs of a data directory keep in memory. Every
 * replica keeps a producer until it expires, also across restarts, so without a limit any client
 * that may write could exhaust the heap of all of them. At the limit, a log evicts its longest idle
 * producer for each new one. Thread-safe.
 */
public final class ProducerBudget {

    /**
     * A log may keep this many producers even at the limit, or fewer if there are very many logs.
     */
    static final int LEAST = 100;

    /** The guarantees of all logs add up to at most this multiple of {@link #max}. */
    private static final int GUARANTEED_TIMES = 2;

    private final int max;
    private final AtomicInteger logs = new AtomicInteger();
    private final AtomicInteger taken = new AtomicInteger();

    ProducerBudget(int max) {
        this.max = max;
    }

    /** Creates the budget for a heap of this size. */
    public static ProducerBudget forMemory(long bytes) {
        return new ProducerBudget(
                (int) Math.min(1 << 30, HeapShare.PRODUCERS.of(bytes) / HeapCost.PRODUCER));
    }

    /** Opens an empty account for a log. */
    public Account openAccount() {
        logs.incrementAndGet();
        return new Account();
    }

    public Usage usage() {
        return new Usage(taken.get(), max);
    }

    private int guaranteed() {
        return (int) Math.max(1, Math.min(LEAST, (long) GUARANTEED_TIMES * max / logs.get()));
    }

    /** One log's use of the budget. Guarded by the log's append lock. */
    public final class Account {

        private int held;
        private boolean released;

        /** Records the table's size. If it has grown beyond the limit, evicts producers first. */
        public void charge(ProducerTable table) {
            if (table.size() == held || released) {
                return;
            }
            int others = taken.get() - held;
            if (table.size() > held && others + table.size() > max) {
                table.forgetAllBut(Math.max(guaranteed(), max - others));
            }
            taken.addAndGet(table.size() - held);
            held = table.size();
        }

        /** Returns the log's part of the budget for good. Idempotent. */
        public void release() {
            if (!released) {
                logs.decrementAndGet();
            }
            taken.addAndGet(-held);
            held = 0;
            released = true;
        }
    }
}
