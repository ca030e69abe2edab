package io.kq.broker.partition.core.share;

/**
 * A record's deliveries that ended without an acknowledgement, by a closed session or an expired
 * lock. Counted only with {@link Fairness}.
 *
 * @param strikes those of them that are attributed to the record itself
 */
public record Losses(int count, int strikes) {

    public static final Losses NONE = new Losses(0, 0);

    /** How a record is kept apart from others, to find the one that crashes or blocks members. */
    public enum Suspicion {
        NONE,
        /** Lost once: it is delivered with few others. */
        SUSPECT,
        /**
         * Lost again: it is delivered alone, and its member holds no other record that was lost.
         */
        ON_TRIAL,
        /** The same for its last strikes, and its member holds nothing else at any broker. */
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
