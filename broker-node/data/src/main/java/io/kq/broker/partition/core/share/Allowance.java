package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;

/**
 * The limits that the {@link Dispatcher} sets on what one share fetch may acquire. A record's
 * {@link Suspicion} grows each time its delivery ends without an acknowledgement, as when it
 * crashes its consumer.
 *
 * @param recordsMax a limit that also applies within a batch
 * @param highest the highest suspicion that an acquired record may have
 * @param isolates whether the fetch may acquire records that need a response of their own
 */
record Allowance(long recordsMax, Suspicion highest, boolean isolates) {

    static final Allowance ANY = new Allowance(Long.MAX_VALUE, Suspicion.ON_TRIAL, true);
    static final Allowance NOTHING = new Allowance(0, Suspicion.NONE, true);
    static final Allowance FINAL_TRIAL = new Allowance(1, Suspicion.ON_FINAL_TRIAL, true);

    boolean admits(Suspicion suspicion) {
        return recordsMax > 0
                && (highest == Suspicion.ON_FINAL_TRIAL
                        ? suspicion == highest
                        : !suspicion.exceeds(highest));
    }

    boolean admits(Range range, ShareRules rules) {
        return admits(rules.suspicion(range)) && (isolates || rules.isolatedCount(range) == 0);
    }

    /** The offset of the first available record that this allowance admits, or -1. */
    long firstIn(Ranges ranges, ShareRules rules) {
        if (ranges.suspects() == 0 && isolates) {
            return admits(Suspicion.NONE) ? ranges.firstAvailable() : -1;
        }
        for (Range range : ranges.list()) {
            if (range.state() == Range.State.AVAILABLE && admits(range, rules)) {
                return range.start();
            }
        }
        return -1;
    }
}
