package io.kq.client.batch;

/**
 * Which partition a record without a key goes to. Round robin: while nothing is under way (a person
 * types lines) each record goes to the next partition. When records come faster than they are
 * acknowledged, the runs that stay with a partition double with each time round, so that batches
 * fill; a run ends at the latest when its batch is full or has left. Any thread.
 *
 * <p>Kafka's sticky partitioner (KIP-480, KIP-794) stays with a partition until a batch is full or
 * sent, so that a few lines in a row land together; here they are spread from the first one.
 */
final class RoundRobin {

    /** What the producer is doing when a record arrives. */
    enum Load {
        /** It has no unacknowledged records. */
        IDLE,
        /** It has some. */
        BUSY,
        /**
         * Its batches wait for more records, which only helps if those go to the same partition.
         */
        LINGERING
    }

    private static final int RUN_MAX = 1 << 20;

    /**
     * While batches linger, runs double after at most this many switches. A cycle through thousands
     * of partitions would cost the broker a write for each record.
     */
    private static final int LINGERING_SWITCHES_MAX = 16;

    private int current;
    private int run = 1;

    /** Records that the present run still has. */
    private int left;

    /** Switches since the runs were last doubled. */
    private int switches;

    RoundRobin(int start) {
        this.current = start;
    }

    /** The partition's index in {@code queues}. */
    int next(PartitionQueue[] queues, Load load) {
        // Without the lock, which would be a tenth of what a record costs its thread: where two
        // threads get in each other's way, a run is some records shorter or longer.
        int here = current;
        int rest = left;
        if (rest > 0 && load != Load.IDLE && isFilling(queues, here)) {
            left = rest - 1;
            return here;
        }
        return choose(queues, load);
    }

    private synchronized int choose(PartitionQueue[] queues, Load load) {
        if (load == Load.IDLE) {
            run = 1;
            left = 0;
            switches = 0;
        }
        if (left > 0 && isFilling(queues, current)) { // another thread has just gone on
            left--;
            return current;
        }
        current = following(queues);
        switches++;
        if (switches >= queues.length
                || (load == Load.LINGERING && switches >= LINGERING_SWITCHES_MAX)) {
            switches = 0;
            run = Math.min(run * 2, RUN_MAX);
        }
        left = run - 1;
        return current;
    }

    private static boolean isFilling(PartitionQueue[] queues, int partition) {
        return partition < queues.length && queues[partition].hasOpen();
    }

    /**
     * The next one that has a leader and keeps up, so that a slow broker does not fill the
     * producer's buffer with what is meant for it while the others wait; if none keeps up, the next
     * one that has a leader.
     */
    private int following(PartitionQueue[] queues) {
        int next = (current + 1) % queues.length;
        int led = -1;
        for (int i = 0; i < queues.length; i++) {
            int candidate = (next + i) % queues.length;
            if (queues[candidate].isLed()) {
                if (!queues[candidate].isBehind()) {
                    return candidate;
                }
                led = led < 0 ? candidate : led;
            }
        }
        return led < 0 ? next : led;
    }
}
