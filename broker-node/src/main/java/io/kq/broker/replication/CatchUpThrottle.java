package io.kq.broker.replication;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.MoveRules;
import java.util.function.LongConsumer;

/**
 * Chooses a node's catch-up rate: the operator's, lowered while the node sends balancing moves. Any
 * thread.
 */
public final class CatchUpThrottle {

    private final int nodeId;
    private final LongConsumer pace;

    private long catchUpRate;
    private long balancerRate;
    private boolean sendsMoves;

    /**
     * Throttles node {@code nodeId}.
     *
     * @param pace is told the rate in bytes per second; 0: unlimited
     */
    public CatchUpThrottle(int nodeId, LongConsumer pace) {
        this.nodeId = nodeId;
        this.pace = pace;
    }

    /** Takes both rates in bytes per second; 0: unlimited. */
    public synchronized void configure(long newCatchUpRate, long newBalancerRate) {
        catchUpRate = newCatchUpRate;
        balancerRate = newBalancerRate;
        apply();
    }

    public synchronized void onImage(MetadataImage image) {
        sendsMoves =
                MoveRules.inProgress(image).stream()
                        .anyMatch(
                                move ->
                                        image.partition(move.partition()).orElseThrow().leader()
                                                == nodeId);
        apply();
    }

    private void apply() {
        boolean lowered =
                sendsMoves && balancerRate > 0 && (catchUpRate == 0 || balancerRate < catchUpRate);
        pace.accept(lowered ? balancerRate : catchUpRate);
    }
}
