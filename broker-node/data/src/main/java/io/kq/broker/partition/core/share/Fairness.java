package io.kq.broker.partition.core.share;

/**
 * What fair delivery must know of the cluster.
 *
 * @param spread whether a member may also hold records at other brokers
 */
public record Fairness(boolean spread) {

    public static final Fairness ONE_BROKER = new Fairness(false);

    /**
     * The fewest strikes with which a loss archives a record, whatever the delivery limit is. A
     * single strike can be an ordinary restart of the worker.
     */
    static final int STRIKES_MIN = 2;
}
