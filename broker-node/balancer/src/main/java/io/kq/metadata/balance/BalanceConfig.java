package io.kq.metadata.balance;

import java.time.Duration;

/**
 * The balancer's settings.
 *
 * @param settleTime how long every broker must have been up before replicas are evened out
 * @param downTimeout how long a broker must be down before its replicas are replaced
 * @param moveTimeout how long a move may make no progress, and how long its target is then avoided
 * @param movesMax reassignments in progress in the cluster
 * @param movesPerBrokerMax copies that one broker receives at a time
 * @param tolerancePercent the difference between two brokers, relative to the mean, that starts a
 *     run
 * @param diskPercentMax no move fills a disk beyond this
 */
public record BalanceConfig(
        Duration settleTime,
        Duration downTimeout,
        Duration moveTimeout,
        int movesMax,
        int movesPerBrokerMax,
        int tolerancePercent,
        int diskPercentMax) {

    /**
     * Above this a disk gives up replicas. It is well above {@link #diskPercentMax}, so that a disk
     * that the balancer has just filled is not emptied again.
     */
    double diskPercentCritical() {
        return (diskPercentMax + 100) / 2.0;
    }

    /** The difference between two brokers' counts that is left alone. */
    double toleratedGap(double mean) {
        return Math.max(1, mean * tolerancePercent / 100);
    }
}
