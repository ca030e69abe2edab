package io.kq.broker.request.log;

import io.kq.protocol.RejectedException;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one batch. Each number is -1 if it is unknown or does not apply.
 *
 * @param appendTimeMillis the records' timestamp, if the topic uses the log append time
 * @param rejection null if the batch was written
 */
public record AppendResult(
        long baseOffset,
        long appendTimeMillis,
        long logStartOffset,
        @Nullable RejectedException rejection) {

    /** The result of a batch that was appended with acks=0. */
    static final AppendResult UNACKNOWLEDGED = new AppendResult(-1, -1, -1, null);

    /** The result of a batch that was rejected, or whose outcome is unknown. */
    public static AppendResult rejected(RejectedException rejection) {
        return new AppendResult(-1, -1, -1, rejection);
    }
}
