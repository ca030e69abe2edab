package io.kq.broker.partition.core.share;

/**
 * Pauses all brokers' deliveries to a member for a record's <em>final trial</em>. A record that has
 * repeatedly gone unacknowledged is then the only one that the member holds, so that a crash can be
 * blamed on it. Thread-safe; never blocks.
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

    /**
     * Whether ordinary deliveries to the member are paused. No wake-up follows a change, so callers
     * must poll.
     */
    boolean isPaused();

    /**
     * Returns whether the member is reserved for this broker. If not, it starts or continues an
     * attempt to reserve it.
     */
    boolean tryReserve();

    /** Called when the member has acquired the record for which it was reserved. */
    void onUsed();
}
