package io.kq.broker.kafka.admin;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of one response whose items are much larger than their names in the request.
 * The limit on unread responses applies too late for it, after it has been built. Any thread.
 */
final class ResponseBudget {

    /** An estimate of the heap for one element of a response, without its strings. */
    private static final int ELEMENT_BYTES = 96;

    private final long bytesMax;
    private final AtomicLong usedBytes = new AtomicLong();

    ResponseBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Counts one element of the response.
     *
     * @throws RejectedException LIMIT_EXCEEDED, for this element and all further ones
     */
    void charge(@Nullable String... strings) {
        long bytes = ELEMENT_BYTES;
        for (String string : strings) {
            bytes += string == null ? 0 : string.length();
        }
        if (usedBytes.addAndGet(bytes) > bytesMax) {
            throw new RejectedException(
                    ErrorCode.LIMIT_EXCEEDED,
                    "The response would take more than "
                            + bytesMax
                            + " bytes of the broker's memory. Describe this resource in another"
                            + " request.");
        }
    }
}
