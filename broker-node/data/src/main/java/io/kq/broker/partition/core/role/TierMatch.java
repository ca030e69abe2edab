package io.kq.broker.partition.core.role;

import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.protocol.tier.TierPointer;
import java.util.function.LongSupplier;

/** Decides whether an elected replica's log continues the remote tier (rule 50). */
public final class TierMatch {

    private TierMatch() {}

    /**
     * Whether the log contains the tier's end, as a leader's log must contain a follower's (rule
     * 5). Nothing before the local start is compared.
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
