package io.kq.broker.stream;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.heap.RequestHeap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Charges clients' subscriptions to the {@link RequestHeap} until they are closed. The limits of
 * streams and of subscriptions per stream multiply to far more than a heap. Any thread.
 *
 * <p>They have a limit of their own instead of {@link RequestHeap.Priority#LOW}, which open calls
 * can use up: no consumer could then start, or follow a leader change.
 */
public final class SubscriptionMemory {

    static final int SUBSCRIPTION_BYTES = 512;

    /** Of what all requests may take. */
    static final int REQUESTS_FRACTION = 4;

    private final RequestHeap heap;
    private final AtomicLong usedBytes = new AtomicLong();

    public SubscriptionMemory(RequestHeap heap) {
        this.heap = heap;
    }

    /**
     * Opens the source if there is memory for it.
     *
     * @throws RejectedException OVERLOADED, or what {@code opener} throws
     */
    public CreditedSource open(Supplier<CreditedSource> opener) {
        if (usedBytes.addAndGet(SUBSCRIPTION_BYTES) > heap.limitBytes() / REQUESTS_FRACTION
                || !heap.tryTake(SUBSCRIPTION_BYTES, RequestHeap.Priority.NORMAL)) {
            usedBytes.addAndGet(-SUBSCRIPTION_BYTES);
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "The node has no memory for another fetch subscription. Try again, or give it"
                            + " more heap (KQ_HEAP_OPTS).");
        }
        AtomicBoolean released = new AtomicBoolean();
        Runnable release =
                () -> {
                    if (released.compareAndSet(false, true)) {
                        usedBytes.addAndGet(-SUBSCRIPTION_BYTES);
                        heap.give(SUBSCRIPTION_BYTES);
                    }
                };
        try {
            return new GuardedSource(opener.get(), () -> {}, release);
        } catch (RuntimeException failure) {
            release.run();
            throw failure;
        }
    }
}
