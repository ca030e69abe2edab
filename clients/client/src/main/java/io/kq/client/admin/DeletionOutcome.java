package io.kq.client.admin;

import io.kq.protocol.RejectedException;
import java.util.Optional;

/**
 * The result of deleting records from one partition.
 *
 * @param logStartOffset the log start offset after the deletion, or -1 on error
 * @param refusal the error, if any. Unless it is {@code definite}, the records may have been
 *     deleted
 */
public record DeletionOutcome(long logStartOffset, Optional<RejectedException> refusal) {

    /** A successful deletion. */
    public static DeletionOutcome done(long logStartOffset) {
        return new DeletionOutcome(logStartOffset, Optional.empty());
    }

    /** A deletion that failed, or whose outcome is unknown. */
    public static DeletionOutcome refused(RejectedException why) {
        return new DeletionOutcome(-1, Optional.of(why));
    }
}
