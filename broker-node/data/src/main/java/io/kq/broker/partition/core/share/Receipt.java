package io.kq.broker.partition.core.share;

/**
 * Encodes a number that identifies one delivery of a record, and that the client returns with its
 * acknowledgement. A client without a session epoch needs it: otherwise a late acknowledgement
 * would apply to the member's next delivery of the same record. It combines the id of the share
 * partition's owner (the leader that has claimed its state) with the delivery count, because a new
 * leader can repeat a count.
 */
public final class Receipt {

    /** In an acknowledgement: any delivery that the member holds. */
    public static final long NONE = 0;

    private static final int COUNT_BITS = 16;

    private Receipt() {}

    /** Derives an id that differs between the successive owners of a share partition. */
    public static int ownerId(StateOwner owner) {
        return Long.hashCode(owner.stateEpoch() * 1_000_003 + owner.generation())
                & Integer.MAX_VALUE;
    }

    /**
     * Builds a receipt. It is below 2^53, so that a language with only floating-point numbers keeps
     * it exact.
     */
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
