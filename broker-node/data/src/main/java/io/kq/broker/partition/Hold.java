package io.kq.broker.partition;

import java.util.Locale;

/**
 * A claim that keeps records of a partition from being removed by retention or compaction, for
 * example by a share group that has not finished them.
 *
 * @param name of the share group or mirror, or the id of the broker; otherwise empty
 * @param offset the first record that must stay, or {@link #UNKNOWN}
 * @param keepsTombstones whether the tombstones and transaction markers before it must stay too
 */
public record Hold(Kind kind, String name, long offset, boolean keepsTombstones) {

    /** The offset of a hold whose owner could not be asked, so that every record is kept. */
    public static final long UNKNOWN = -1;

    /** The offset of a hold that keeps only tombstones. */
    public static final long NO_RECORD = Long.MAX_VALUE;

    /** Who holds the records. */
    public enum Kind {
        /** A share group with unfinished jobs. */
        SHARE_GROUP,
        /** Scheduled jobs that no share group reads yet. */
        UNCLAIMED_JOBS,
        /** A mirror, whose source cluster may still have the records. */
        MIRROR,
        /** The continuous backup, which has yet to copy them. */
        BACKUP,
        /** A replica that is out of sync. */
        REPLICA,
        /**
         * The records are newer than the last check for holds, so they are kept until the next
         * check.
         */
        UNCHECKED;

        /** The public name, such as {@code share_group}. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Hold(Kind kind, String name, long offset) {
        this(kind, name, offset, false);
    }

    public boolean isKnown() {
        return offset != UNKNOWN;
    }

    /** Returns this hold with its offset raised to at least {@code later}. */
    public Hold notBefore(long later) {
        return later > offset ? new Hold(kind, name, later, keepsTombstones) : this;
    }
}
