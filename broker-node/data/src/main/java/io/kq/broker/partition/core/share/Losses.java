package io.kq.broker.partition.core.share;

/**
 * Counts a record's <em>losses</em>: deliveries that ended without an acknowledgement, because the
 * session closed or the lock expired. They are counted only with fair delivery, which uses them to
 * find a poison record without archiving the records that were delivered with it. A <em>strike</em>
 * is a loss that can be blamed on the record itself, because it was delivered alone. Other losses
 * do not count towards the delivery limit.
 *
 * @param strikes how many of the losses were strikes
 */
public record Losses(int count, int strikes) {

    public static final Losses NONE = new Losses(0, 0);

    /** How far a record is isolated from others, to find the one that crashes or blocks members. */
    public enum Suspicion {
        NONE,
        /** Lost once: it is delivered with few others. */
        SUSPECT,
        /**
         * Lost again: it is delivered alone, and its member holds no other record that was lost.
         */
        ON_TRIAL,
        /** On trial and near the delivery limit: its member holds no other record at any broker. */
        ON_FINAL_TRIAL;

        boolean exceeds(Suspicion other) {
            return compareTo(other) > 0;
        }
    }

    Suspicion suspicion() {
        return switch (count) {
            case 0 -> Suspicion.NONE;
            case 1 -> Suspicion.SUSPECT;
            default -> Suspicion.ON_TRIAL;
        };
    }

    Losses plus(boolean strike) {
        return new Losses(count + 1, strikes + (strike ? 1 : 0));
    }
}
