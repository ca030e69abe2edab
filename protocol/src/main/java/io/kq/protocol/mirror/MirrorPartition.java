package io.kq.protocol.mirror;

import io.kq.protocol.TopicPartition;

/**
 * How far a partition is copied. Numbers that are not known are -1.
 *
 * @param endOffset the high watermark; after a cutover, the first offset that was not copied
 * @param sourceEndOffset the source's high watermark, as last seen
 * @param lagMillis the time since the copy last had all of the source's records
 * @param detail why it does not copy, or what it has skipped or aborted; may be empty
 */
public record MirrorPartition(
        TopicPartition partition,
        State state,
        long endOffset,
        long stableOffset,
        long sourceEndOffset,
        long lagMillis,
        String detail) {

    /** What the partition's leader does. */
    public enum State {
        /** Its last records equal the source's, and it fetches the next ones. */
        COPYING,
        /** It is connecting, or has met an error that may pass. */
        RETRYING,
        PAUSED,
        /** It cannot continue the source's log. An operator has to decide. */
        STOPPED,
        /** During a cutover: its log is committed, and no longer grows. */
        SEALED,
        PROMOTED,
        FAILED_OVER,
        /** No leader has reported a state that this version knows. */
        UNAVAILABLE
    }

    public static MirrorPartition unavailable(TopicPartition partition, String why) {
        return new MirrorPartition(partition, State.UNAVAILABLE, -1, -1, -1, -1, why);
    }

    /** The offsets that only the source has. */
    public long lag() {
        return endOffset < 0 || sourceEndOffset < 0 ? -1 : Math.max(0, sourceEndOffset - endOffset);
    }

    public MirrorPartition in(State other, String why) {
        return new MirrorPartition(
                partition, other, endOffset, stableOffset, sourceEndOffset, lagMillis, why);
    }

    public MirrorPartition withSourceEnd(long offset) {
        return new MirrorPartition(
                partition, state, endOffset, stableOffset, offset, lagMillis, detail);
    }
}
