package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;

/**
 * What fairness lets one fetch acquire.
 *
 * @param recordsMax also within a batch
 * @param highest the highest suspicion of a record
 * @param isolates whether the response can still be left to records that need it for themselves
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

    /** The first available record that it admits; -1: none. */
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
