package io.kq.broker.partition.core.share;

/** The offsets {@code [baseOffset, nextOffset)} of one batch in the log. */
public record LogBatch(long baseOffset, long nextOffset, Content content) {

    /** What the batch has for a member. */
    public enum Content {
        RECORDS,
        MARKER,
        /** Its records are compacted away, or aborted for a group that reads committed records. */
        NOTHING
    }
}
