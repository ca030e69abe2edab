package io.kq.protocol.share;

import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The dead letters of one share group. Its topic may also hold those of other groups, which are
 * left alone. Methods block, and throw {@link RejectedException}. One thread at a time.
 */
public interface DeadLetterQueue {

    /** The key in a failure's metadata behind {@link #isSkippable}. */
    String SKIPPABLE = "skippable";

    /** The dead-letter topic. */
    String topic();

    /** The consumer group whose committed offsets say which dead letters were sent back. */
    String positionGroup();

    /** The end offset of each partition of the topic now; empty if it does not exist yet. */
    Map<Integer, Long> ends();

    /**
     * Reads the dead letters before {@code ends}, by partition and offset.
     *
     * @param redriven whether to include those that were sent back
     * @param visitor returns whether it wants more
     */
    void read(Map<Integer, Long> ends, boolean redriven, Predicate<DeadLetter> visitor);

    /**
     * Produces the originals of the dead letters before {@code ends} to their source partitions,
     * except those that an earlier call has sent back. Every consumer of the source sees them as
     * new records. A crash, or two calls at once, can send a record twice.
     *
     * @param ends read beforehand, so that a record that fails again is not sent again
     * @param countMax how many to send back or skip at most
     * @param skipFailed whether to pass over a dead letter that can never be sent, such as one
     *     without a copy whose source record is gone. Otherwise the redrive stops there
     */
    Redrive redrive(Map<Integer, Long> ends, long countMax, boolean skipFailed);

    /** Whether {@code skipFailed} would pass over the dead letter at which a redrive stopped. */
    static boolean isSkippable(RejectedException failure) {
        return Boolean.parseBoolean(failure.metadata().get(SKIPPABLE));
    }

    /**
     * The outcome of a redrive.
     *
     * @param skipped why each of the first hundred skipped dead letters could not be sent
     * @param failure why it stopped early
     */
    record Redrive(
            long sentCount,
            long skippedCount,
            List<RejectedException> skipped,
            Optional<RejectedException> failure) {}
}
