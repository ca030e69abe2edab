package io.kq.broker.rpc;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.UUID;

/** UUIDs that callers made, in the text form of RFC 9562. */
public final class Uuids {

    private static final int LENGTH = 36;

    private Uuids() {}

    /**
     * Reads one.
     *
     * @throws RejectedException INVALID_ARGUMENT, and names the field
     */
    public static UUID parse(String field, String text) {
        try {
            UUID id = UUID.fromString(text);
            // The parser takes groups of any length; a UUID is written in one way only.
            if (text.length() == LENGTH) {
                return id;
            }
        } catch (IllegalArgumentException e) {
            // Refused below.
        }
        throw new RejectedException(ErrorCode.INVALID_ARGUMENT, field + " is not a UUID")
                .with("field", field);
    }
}
