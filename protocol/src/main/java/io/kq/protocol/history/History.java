package io.kq.protocol.history;

/**
 * The current history of a partition: the leader epochs since its last unclean election. An earlier
 * history may have had other records at the same offsets, so its high watermarks and deletions say
 * nothing about this one. This type alone decides what belongs to the current history.
 *
 * @param firstEpoch of the last unclean election; 0 if there was none
 * @param lostBeforeOffset a leader may have lost its records before it; 0 if none has
 */
public record History(int firstEpoch, long lostBeforeOffset) {

    /** Of a partition that never had an unclean election. It includes everything. */
    public static final History FIRST = new History(0);

    /** Of a partition whose leaders have lost no segments. */
    public History(int firstEpoch) {
        this(firstEpoch, 0);
    }

    /**
     * Whether a log may lack the records before its start although nobody deleted them (replication
     * rule 48). A leader that has lost segments passes its start on to its followers. That binds
     * its own history, but a later unclean election can bring the records back.
     */
    public boolean doubtsStart(HistoryMark mark, long startOffset) {
        return mark.startInferred()
                || (!includes(mark) && startOffset > 0 && startOffset <= lostBeforeOffset);
    }

    /** Whether what was written or learned in this leader epoch (-1: unknown) is current. */
    public boolean includes(int leaderEpoch) {
        return firstEpoch == 0 || leaderEpoch >= firstEpoch;
    }

    /** Whether a log with this mark is a prefix of a current leader's log. */
    public boolean includes(HistoryMark mark) {
        return includes(mark.acceptedEpoch());
    }

    /** Whether a log with this mark has all that this history kept of the earlier ones. */
    public boolean isCompleteIn(HistoryMark mark) {
        return includes(mark.completeEpoch());
    }

    /** Whether the leader of this epoch won the unclean election. */
    public boolean beganIn(int leaderEpoch) {
        return firstEpoch > 0 && leaderEpoch == firstEpoch;
    }
}
