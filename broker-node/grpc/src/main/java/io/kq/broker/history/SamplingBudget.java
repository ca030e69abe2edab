package io.kq.broker.history;

/**
 * Decides which samples include the partitions, so that their average number per sample is bounded
 * whatever the size of the cluster. One thread.
 */
final class SamplingBudget {

    static final int PARTITIONS_PER_SAMPLE = 100_000;

    /** Partitions that earlier samples took beyond their share. */
    private long debt;

    /** Whether the next sample may include the cluster's partitions. Call it once per sample. */
    boolean admits(long partitionCount) {
        boolean admitted = debt == 0;
        debt = Math.max(0, (admitted ? partitionCount : debt) - PARTITIONS_PER_SAMPLE);
        return admitted;
    }
}
