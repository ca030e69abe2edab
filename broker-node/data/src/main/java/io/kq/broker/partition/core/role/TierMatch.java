package io.kq.broker.partition.core.role;

import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.protocol.tier.TierPointer;
import java.util.function.LongSupplier;

/**
 * Decides whether an elected replica's log reaches the end of the partition's records in remote
 * storage (the remote tier), and agrees with them.
 */
public final class TierMatch {

    private TierMatch() {}

    /**
     * Whether the log reaches the tier's end offset in the tier's last leader epoch, which is the
     * check that a leader applies to a follower's log. Nothing before the local start is compared.
     *
     * @param lastEpochEnd where the tier's last epoch ends in the log; -1 if the log lacks it
     */
    public static boolean continues(TierPointer tier, LogEnds log, LongSupplier lastEpochEnd) {
        long end = tier.endOffset();
        return log.endOffset() >= end
                && (log.startOffset() >= end
                        || tier.lastEpoch() < 0
                        || lastEpochEnd.getAsLong() >= end);
    }
}
