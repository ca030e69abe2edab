package io.kq.broker.kafka.connection;

import io.kq.runtime.Clock;
import io.kq.runtime.heap.RequestHeap;
import java.time.Duration;

/**
 * The memory of all Kafka connections, in two pools. Any thread.
 *
 * <p><b>Frames</b> take memory as their bytes arrive. The frame that overdraws the pool gets all
 * that it lacks, so incomplete frames cannot wait for each other for ever.
 *
 * <p><b>Held</b> memory is that of decoded requests and unsent responses. It has a pool of its own
 * because a long poll may keep it for as long as the client likes. A request waits for it. A
 * response is already allocated, so a connection that does not get memory for one is closed.
 */
final class RequestMemory {

    /** Not counted once per connection, so that heartbeats and metadata pass under any load. */
    static final int UNCOUNTED_BYTES = 16 << 10;

    private static final int HELD_FRACTION = 2;
    private static final int HELD_OVERDRAFT_FRACTION = 4;
    private static final int PLENTIFUL_FRACTION = 4;
    private static final int PIPELINING_FRACTION = 2;
    private static final int CONNECTION_FRACTION = 4;

    /** How long a failure to hold a response counts like a waiting request. */
    private static final Duration SHORTAGE_DURATION = Duration.ofSeconds(5);

    private final Clock clock;
    private final MemoryPool framePool = new MemoryPool(null);
    private final MemoryPool heldPool = new MemoryPool(RequestHeap.PROCESS);
    private volatile long heldShortUntilNanos;

    RequestMemory(long inflightBytesMax, Clock clock) {
        this.clock = clock;
        this.heldShortUntilNanos = clock.nanoTime();
        resize(inflightBytesMax);
    }

    void resize(long inflightBytesMax) {
        long heldBytesMax = inflightBytesMax / HELD_FRACTION;
        framePool.resize(inflightBytesMax, inflightBytesMax);
        heldPool.resize(heldBytesMax, heldBytesMax / HELD_OVERDRAFT_FRACTION);
    }

    /** In both pools. */
    long usedBytes() {
        return framePool.usedBytes() + heldPool.usedBytes();
    }

    /** A request that waits for a stopped node's timers never ends, and its process may live on. */
    void close() {
        heldPool.releaseHeap();
    }

    Account open() {
        return new Account();
    }

    /** One connection's part. */
    final class Account {

        private final MemoryPool.Share frames = framePool.open();
        private final MemoryPool.Share held = heldPool.open();

        MemoryPool.Share frames() {
            return frames;
        }

        MemoryPool.Share held() {
            return held;
        }

        /** Whether a frame may take memory well ahead of its bytes. */
        boolean isPlentiful() {
            return framePool.isUsedLessThan(PLENTIFUL_FRACTION);
        }

        /** Whether a connection with requests in progress may read another. */
        boolean mayPipeline() {
            return framePool.isUsedLessThan(PIPELINING_FRACTION)
                    && frames.hasLessThan(CONNECTION_FRACTION);
        }

        /** Takes held memory for bytes that are already allocated. */
        boolean tryHold(long bytes) {
            if (held.tryTakeAllocated(bytes)) {
                return true;
            }
            heldShortUntilNanos = clock.nanoTime() + SHORTAGE_DURATION.toNanos();
            return false;
        }

        /** Called regularly while the connection waits for held memory. */
        void retryHeld() {
            heldPool.retry();
        }

        /** Whether other frames wait, and this connection's is among the largest not started. */
        boolean blocksFrames() {
            return framePool.hasWaiters() && frames.pinsTheMost();
        }

        /** Whether held memory is short, and this connection is among its largest holders. */
        boolean blocksHeld() {
            boolean recentlyDenied = clock.nanoTime() - heldShortUntilNanos < 0;
            return (recentlyDenied || heldPool.hasWaiters()) && held.pinsTheMost();
        }

        /** Releases everything, and stops waiting. */
        void close() {
            frames.close();
            held.close();
        }
    }
}
