package io.kq.broker.kafka.codec;

/** Stops a decoder whose request may be valid, but needs more heap than it was allowed. */
final class HeapLimitException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    HeapLimitException(long heapBytesMax) {
        super(
                "the decoded request needs more than " + heapBytesMax + " bytes of heap",
                null,
                false,
                false);
    }
}
