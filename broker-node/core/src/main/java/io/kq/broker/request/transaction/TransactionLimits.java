package io.kq.broker.request.transaction;

import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.log.TransactionClaim;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** Validates what clients say about transactions. */
public final class TransactionLimits {

    /** The {@link GroupLimits#FIELD} of an invalid pattern. */
    public static final String ID_PATTERN = "transactional_id_pattern";

    private static final String ID = "transactional_id";

    private TransactionLimits() {}

    static String id(String id) {
        if (id.isEmpty()) {
            throw GroupLimits.invalid(ID, "the transactional id must not be empty");
        }
        return GroupLimits.text(ID, id, TransactionClaim.ID_CHARS_MAX);
    }

    static int timeout(int millis, int millisMax) {
        if (millis < 1 || millis > millisMax) {
            throw new RejectedException(
                            ErrorCode.INVALID_TRANSACTION_TIMEOUT,
                            "The transaction timeout is "
                                    + millis
                                    + " ms; it must be from 1 to "
                                    + millisMax
                                    + " (transaction.max.timeout.ms).")
                    .with("limit", Integer.toString(millisMax));
        }
        return millis;
    }
}
