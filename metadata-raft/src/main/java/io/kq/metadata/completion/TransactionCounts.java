package io.kq.metadata.completion;

import java.util.concurrent.atomic.LongAdder;

/**
 * What a node's transaction coordinators have done since its start. Any thread.
 *
 * @param aborts for any reason, including {@code timeouts}
 * @param markerRetries failed attempts to write a marker
 */
public record TransactionCounts(
        LongAdder commits, LongAdder aborts, LongAdder timeouts, LongAdder markerRetries) {

    /** All zero. */
    public TransactionCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
}
