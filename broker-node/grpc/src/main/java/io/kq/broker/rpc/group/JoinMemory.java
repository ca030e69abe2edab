package io.kq.broker.rpc.group;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.runtime.heap.RequestHeap;
import io.kq.v1.JoinGroup;

/**
 * Charges the last join of a session, which the stream keeps until it ends. The limit on groups
 * does not cover it: that counts a repeated topic once, and nothing while the join waits or after
 * the member has left. On the call's thread.
 */
final class JoinMemory {

    /** An ordinary member's join is no larger, and is never rejected. */
    private static final int UNCHARGED_BYTES = 4 << 10;

    /** A string without its characters, and its entry in the subscription. */
    private static final int TOPIC_BYTES = 88;

    private final Reservation memory;

    JoinMemory(RequestHeap heap) {
        this.memory = HeapBudget.within(heap).open("The subscription");
    }

    /**
     * Charges {@code join} in place of the one before it.
     *
     * @throws RejectedException OVERLOADED
     */
    void replace(JoinGroup join) {
        release();
        long bytes = join.getSerializedSize() + (long) TOPIC_BYTES * join.getTopicsCount();
        if (bytes > UNCHARGED_BYTES && !memory.tryAdd(bytes, RequestHeap.Priority.LOW)) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "The node has no memory for a subscription of " + bytes + " bytes. Try again.");
        }
    }

    /** Idempotent. */
    void release() {
        memory.close();
    }
}
