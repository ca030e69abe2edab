package io.kq.broker.request.log;

import io.kq.broker.partition.Isolation;

/**
 * The offset that a lookup asks for.
 *
 * @param timestampMillis the timestamp to search for, if the kind is {@link Kind#TIMESTAMP}
 */
public record OffsetSpec(Kind kind, long timestampMillis, Isolation isolation) {
    public static final OffsetSpec EARLIEST = new OffsetSpec(Kind.EARLIEST, -1);
    public static final OffsetSpec LATEST = new OffsetSpec(Kind.LATEST, -1);
    public static final OffsetSpec RECORDS_END = new OffsetSpec(Kind.RECORDS_END, -1);
    public static final OffsetSpec MAX_TIMESTAMP = new OffsetSpec(Kind.MAX_TIMESTAMP, -1);
    public static final OffsetSpec EARLIEST_LOCAL = new OffsetSpec(Kind.EARLIEST_LOCAL, -1);
    public static final OffsetSpec LATEST_TIERED = new OffsetSpec(Kind.LATEST_TIERED, -1);
    public static final OffsetSpec PENDING_UPLOAD = new OffsetSpec(Kind.PENDING_UPLOAD, -1);

    /** The kind of offset to find. Only records below the high watermark count. */
    public enum Kind {
        /** The log start offset. */
        EARLIEST,
        /** The high watermark, or the last stable offset with {@code read_committed}. */
        LATEST,
        /** Like {@link #LATEST}, but before any transaction markers that directly precede it. */
        RECORDS_END,
        /** The first record with at least a given timestamp. */
        TIMESTAMP,
        /** The first record with the largest timestamp. */
        MAX_TIMESTAMP,
        /** The first offset that is read from the broker's disk. */
        EARLIEST_LOCAL,
        /** The last offset in remote storage. */
        LATEST_TIERED,
        /** The first offset that is not uploaded, once there has been an upload. */
        PENDING_UPLOAD
    }

    private OffsetSpec(Kind kind, long timestampMillis) {
        this(kind, timestampMillis, Isolation.READ_UNCOMMITTED);
    }

    /** Returns this lookup with another isolation level. */
    public OffsetSpec within(Isolation level) {
        return new OffsetSpec(kind, timestampMillis, level);
    }

    /** The first record with at least this timestamp. */
    public static OffsetSpec at(long timestampMillis) {
        return new OffsetSpec(Kind.TIMESTAMP, timestampMillis);
    }

    /** Whether the lookup reads the log. */
    public boolean isSearch() {
        return kind == Kind.TIMESTAMP || kind == Kind.MAX_TIMESTAMP;
    }
}
