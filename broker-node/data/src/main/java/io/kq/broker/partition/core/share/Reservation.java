package io.kq.broker.partition.core.share;

/**
 * Keeps all brokers from delivering to a member, so that a record that is about to be given up is
 * the only one that the member has. Any thread; never blocks.
 */
public interface Reservation {

    /** For a member that no other queue serves. */
    Reservation NONE =
            new Reservation() {
                @Override
                public boolean isPaused() {
                    return false;
                }

                @Override
                public boolean tryReserve() {
                    return true;
                }

                @Override
                public void onUsed() {}
            };

    /** Whether the member gets no ordinary records now. No wake-up follows a change. */
    boolean isPaused();

    /** Whether the member is reserved for this broker. If not, this works towards it. */
    boolean tryReserve();

    /** The member has acquired the record. */
    void onUsed();
}
