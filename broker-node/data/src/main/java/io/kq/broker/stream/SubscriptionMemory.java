package io.kq.broker.stream;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.runtime.heap.RequestHeap;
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
    private final HeapBudget budget;

    public SubscriptionMemory(RequestHeap heap) {
        this.heap = heap;
        this.budget = HeapBudget.within(heap);
    }

    /**
     * Opens the source if there is memory for it.
     *
     * @throws RejectedException OVERLOADED, or what {@code opener} throws
     */
    public CreditedSource open(Supplier<CreditedSource> opener) {
        Reservation memory = budget.open("The subscription");
        if (!memory.tryAdd(SUBSCRIPTION_BYTES, RequestHeap.Priority.NORMAL)
                || budget.usedBytes() > heap.limitBytes() / REQUESTS_FRACTION) {
            memory.close();
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "The node has no memory for another fetch subscription. Try again, or give it"
                            + " more heap (KQ_HEAP_OPTS).");
        }
        try {
            return new GuardedSource(opener.get(), () -> {}, memory::close);
        } catch (RuntimeException failure) {
            memory.close();
            throw failure;
        }
    }
}
