package io.kq.broker.partition.core.share;

/**
 * What fair delivery must know of the cluster.
 *
 * @param spread whether a member may also hold records at other brokers
 */
public record Fairness(boolean spread) {

    public static final Fairness ONE_BROKER = new Fairness(false);

    /**
     * No record is given up with fewer strikes, whatever the delivery limit is: one can be a
     * restart.
     */
    static final int STRIKES_MIN = 2;
}
