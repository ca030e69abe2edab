package io.kq.broker.partition.core.share;

/**
 * Enables fair delivery, which sizes each fetch to the member's speed and isolates records that
 * crash their consumers. It holds what that needs to know of the cluster.
 *
 * @param spread whether a member may also hold records at other brokers
 */
public record Fairness(boolean spread) {

    public static final Fairness ONE_BROKER = new Fairness(false);

    /**
     * The fewest strikes after which a record is archived, whatever the delivery limit is. A strike
     * is a delivery of the record alone that ends without an acknowledgement. A single one can be
     * an ordinary restart of the worker.
     */
    static final int STRIKES_MIN = 2;
}
