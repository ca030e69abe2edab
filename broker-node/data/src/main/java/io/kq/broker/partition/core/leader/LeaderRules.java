package io.kq.broker.partition.core.leader;

/**
 * The leader's rules that replication protocols have got wrong in the past. Each is replaceable, so
 * that a test can plant the wrong variant and verify that the checker finds it. Production uses
 * {@link #STANDARD}.
 *
 * @param readers when consumers may see the high watermark
 * @param unknownOutcome whether a proposal with an unknown outcome still counts
 * @param epochEnd what happens to pending appends when the epoch ends
 */
public record LeaderRules(
        HighWatermark highWatermark,
        LogMatch match,
        AckCheck acks,
        IsrJoin join,
        Readers readers,
        UnknownOutcome unknownOutcome,
        EpochEnd epochEnd) {

    /** The correct rules. */
    public static final LeaderRules STANDARD =
            new LeaderRules(
                    HighWatermark.MAXIMAL_ISR,
                    LogMatch.BY_EPOCH,
                    AckCheck.STRICT,
                    IsrJoin.CAUGHT_UP_IN_EPOCH,
                    Readers.FROM_EPOCH_START,
                    UnknownOutcome.COUNTS,
                    EpochEnd.ABANDONS);

    /** When consumers may see the high watermark. */
    public enum Readers {
        /** Once it has reached the start of the epoch (rule 15, R5, KIP-207). */
        FROM_EPOCH_START,
        /** A planted bug: the previous leader may have reported a higher one. */
        ALWAYS
    }

    /** How a proposal with an unknown outcome is treated. */
    public enum UnknownOutcome {
        /** It may have been accepted, so its members count for the high watermark (rule 20). */
        COUNTS,
        /** A planted bug: it is treated as rejected. */
        FORGOTTEN
    }

    /** What happens to pending appends when the epoch ends. */
    public enum EpochEnd {
        /** They fail with an unknown outcome (rule 2, R16). */
        ABANDONS,
        /** A planted bug: they keep waiting, though their offsets may be truncated and reused. */
        KEEPS
    }
}
