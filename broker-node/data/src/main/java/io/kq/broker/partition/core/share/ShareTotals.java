package io.kq.broker.partition.core.share;

/**
 * Counts of a share partition's records since its last reset.
 *
 * @param redelivered deliveries after a record's first
 * @param archived rejected or at the delivery limit, without a dead-letter topic
 * @param deleted offsets that retention or a deletion removed before they were finished
 */
public record ShareTotals(
        long accepted, long redelivered, long deadLettered, long archived, long deleted) {

    public static final ShareTotals ZERO = new ShareTotals(0, 0, 0, 0, 0);

    /** What was counted after {@code earlier}. */
    public ShareTotals since(ShareTotals earlier) {
        return plus(
                -earlier.accepted,
                -earlier.redelivered,
                -earlier.deadLettered,
                -earlier.archived,
                -earlier.deleted);
    }

    ShareTotals plus(
            long accepted, long redelivered, long deadLettered, long archived, long deleted) {
        return new ShareTotals(
                this.accepted + accepted,
                this.redelivered + redelivered,
                this.deadLettered + deadLettered,
                this.archived + archived,
                this.deleted + deleted);
    }
}
