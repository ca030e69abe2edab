package io.kq.protocol.mirror;

import io.kq.protocol.TopicPartition;

/**
 * The mirroring progress of a partition. Unknown numbers are -1.
 *
 * @param endOffset the high watermark; after a cutover, the first offset that was not copied
 * @param sourceEndOffset the source's high watermark, as last seen
 * @param lagMillis the time since the copy last had all of the source's records
 * @param detail why the partition is not being copied, or what the mirror has skipped or aborted;
 *     may be empty
 */
public record MirrorPartition(
        TopicPartition partition,
        State state,
        long endOffset,
        long stableOffset,
        long sourceEndOffset,
        long lagMillis,
        String detail) {

    /** The mirroring state of the partition's leader. */
    public enum State {
        /** Its last records equal the source's, and it fetches the next ones. */
        COPYING,
        /** It is connecting, or retrying after a transient error. */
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

    /** The number of offsets that only the source has, or -1 if unknown. */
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
