package io.kq.protocol.mirror;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * A topic that is or was the copy of another cluster's.
 *
 * @param mirror empty once the mirror is deleted
 * @param sourceTopicId empty if the source has no topic ids
 * @param firstEpoch the first leader epoch of the copy; lower ones are the source's
 * @param sinceMillis when copying started
 * @param cutoverOffsets by partition, the first offset that was not copied; empty until it is
 *     writable
 */
public record MirroredTopic(
        UUID topicId,
        String mirror,
        String sourceTopicId,
        int firstEpoch,
        long sinceMillis,
        boolean keepDeleted,
        State state,
        List<Long> cutoverOffsets)
        implements MirrorFact {

    /** The state of a mirrored topic. The names are stored, so they must not change. */
    public enum State {
        MIRRORING,
        /** Nothing is appended, so that the log ends can be compared with the source's. */
        PROMOTING,
        /** Only abort markers are appended. There is no way back. */
        FAILING_OVER,
        PROMOTED,
        FAILED_OVER;

        public boolean isWritable() {
            return this == PROMOTED || this == FAILED_OVER;
        }

        public boolean mayBecome(State next) {
            return switch (this) {
                case MIRRORING -> next == PROMOTING || next == FAILING_OVER;
                case PROMOTING -> next == MIRRORING || next == PROMOTED || next == FAILING_OVER;
                case FAILING_OVER -> next == FAILED_OVER;
                case PROMOTED, FAILED_OVER -> false;
            };
        }
    }

    public MirroredTopic {
        cutoverOffsets = List.copyOf(cutoverOffsets);
    }

    public boolean isReadOnly() {
        return !state.isWritable();
    }

    /**
     * Whether the source decides when records are deleted, in place of this cluster's retention.
     */
    public boolean followsLogStart() {
        return isReadOnly() && !keepDeleted;
    }

    /**
     * The leader epoch of copied group offsets. No record has it, but clients may commit it again.
     */
    public int copiedOffsetEpoch() {
        return firstEpoch - 1;
    }

    /**
     * Where a leader epoch of the source ends for a consumer that remembers it. By the log alone it
     * would end at the log start, and the consumer would read everything again.
     *
     * @return empty for an epoch of this cluster
     */
    public OptionalLong endOfSourceEpoch(int partition, int epoch, long logEndOffset) {
        if (epoch >= firstEpoch) {
            return OptionalLong.empty();
        }
        if (isReadOnly()) {
            return OptionalLong.of(logEndOffset);
        }
        return partition < cutoverOffsets.size()
                ? OptionalLong.of(Math.min(logEndOffset, cutoverOffsets.get(partition)))
                : OptionalLong.empty();
    }

    public MirroredTopic in(State next, List<Long> offsets) {
        return new MirroredTopic(
                topicId,
                mirror,
                sourceTopicId,
                firstEpoch,
                sinceMillis,
                keepDeleted,
                next,
                offsets);
    }

    public MirroredTopic withoutMirror() {
        return new MirroredTopic(
                topicId,
                "",
                sourceTopicId,
                firstEpoch,
                sinceMillis,
                keepDeleted,
                state,
                cutoverOffsets);
    }

    /** The error for a change that only the mirror may make. */
    public RejectedException readOnly(ErrorCode code) {
        return new RejectedException(
                        code,
                        "The topic is a read-only copy in mirror '"
                                + mirror
                                + "'. Use the source cluster, or run 'kq mirror promote "
                                + mirror
                                + "'.")
                .with("mirror", mirror);
    }
}
