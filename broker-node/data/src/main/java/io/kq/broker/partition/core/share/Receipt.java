package io.kq.broker.partition.core.share;

/**
 * Tells one delivery of a record from its others, as a number that a client repeats. A client
 * without a session epoch needs it, or a late acknowledgement would settle the member's next
 * delivery of the same record. The count alone is not enough: a new leader repeats it. Pure.
 */
public final class Receipt {

    /** In an acknowledgement: any delivery that the member holds. */
    public static final long NONE = 0;

    private static final int COUNT_BITS = 16;

    private Receipt() {}

    /** Differs between the successive owners of a share partition. */
    public static int ownerId(StateOwner owner) {
        return Long.hashCode(owner.stateEpoch() * 1_000_003 + owner.generation())
                & Integer.MAX_VALUE;
    }

    /** Below 2^53, so that it survives in any language's numbers. */
    public static long of(int ownerId, int deliveryCount) {
        return ((long) ownerId << COUNT_BITS) | deliveryCount;
    }

    public static boolean admitsOwner(long receipt, int ownerId) {
        return receipt == NONE || receipt >>> COUNT_BITS == ownerId;
    }

    static boolean admitsDelivery(long receipt, int deliveryCount) {
        return receipt == NONE || (receipt & ((1 << COUNT_BITS) - 1)) == deliveryCount;
    }
}
