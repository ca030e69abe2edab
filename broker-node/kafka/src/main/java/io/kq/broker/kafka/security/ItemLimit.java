package io.kq.broker.kafka.security;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;

/** Bounds the work that one request makes the controller do. */
enum ItemLimit {
    /** They are committed together. */
    ACLS(5_000, "ACLs"),
    /** Each is a change of its own. */
    ENTITIES(1_000, "quota entities or user credentials");

    private final int countMax;
    private final String items;

    ItemLimit(int countMax, String items) {
        this.countMax = countMax;
        this.items = items;
    }

    /**
     * Checks the size of a request.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    void check(int count) {
        if (count > countMax) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "The request has "
                            + count
                            + " "
                            + items
                            + "; the maximum is "
                            + countMax
                            + ". Split it into several requests.");
        }
    }
}
