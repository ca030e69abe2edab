package io.kq.metadata.decision;

import io.kq.runtime.RandomSource;

/**
 * What all operations of one turn of the controller share: the time, chance, and the batch that
 * they go into. Loop thread only.
 */
public final class Turn {

    private final long nowMillis;
    private final long batchSequence;
    private final RandomSource random;

    public Turn(long nowMillis, long batchSequence, RandomSource random) {
        this.nowMillis = nowMillis;
        this.batchSequence = batchSequence;
        this.random = random;
    }

    /** Wall clock, sampled once. */
    public long nowMillis() {
        return nowMillis;
    }

    /** Of the batch that this turn makes: above all that were before. */
    public long batchSequence() {
        return batchSequence;
    }

    public RandomSource random() {
        return random;
    }
}
