package io.kq.broker.partition.core.share;

/**
 * What fair delivery must know of the cluster.
 *
 * <p>Kafka's consumer fetches from all leaders at once, so records on trial at two leaders would
 * meet in every poll, and the good one would fail as often as the bad one. The brokers therefore
 * take turns by the wall clock. The pause between two turns outlasts the consumer's other fetches,
 * which wait for 500 ms by default.
 *
 * @param spread whether a member may also hold records of the topic at other leaders
 * @param brokerIndex this broker's position among them
 */
public record Fairness(boolean spread, int brokerIndex, int brokerCount) {

    public static final Fairness ONE_BROKER = new Fairness(false, 0, 1);

    private static final long SLOT_MILLIS = 1_000;
    private static final long TURN_MILLIS = 250;

    /**
     * No record is given up with fewer strikes, whatever the delivery limit is. One can be a
     * restart, and a bad record of another leader can cause two before it is on trial itself.
     */
    int strikesMin() {
        return spread ? 3 : 2;
    }

    /** Whether records on trial may be delivered now. */
    boolean hasTurn(long nowMillis) {
        return brokerCount == 1 || sinceTurnMillis(nowMillis) < TURN_MILLIS;
    }

    /** When the next turn starts; {@link Long#MAX_VALUE} if this one never ends. */
    long nextTurnMillis(long nowMillis) {
        return brokerCount == 1
                ? Long.MAX_VALUE
                : nowMillis - sinceTurnMillis(nowMillis) + brokerCount * SLOT_MILLIS;
    }

    private long sinceTurnMillis(long nowMillis) {
        return Math.floorMod(nowMillis - brokerIndex * SLOT_MILLIS, brokerCount * SLOT_MILLIS);
    }
}
