package io.kq.broker.kafka.codec;

import io.kq.kafka.shaded.common.errors.UnsupportedVersionException;
import java.nio.BufferUnderflowException;

/** A frame is not a request, or is too expensive to decode. Carries no stack trace. */
public final class MalformedRequestException extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean exceedsHeapLimit;
    private final boolean isUnsupported;

    /** Kafka's decoders report bad input with unchecked exceptions of many types. */
    MalformedRequestException(String what, RuntimeException problem) {
        super(what + ": " + describe(problem), null, false, false);
        this.exceedsHeapLimit = problem instanceof HeapLimitException;
        this.isUnsupported = problem instanceof UnsupportedVersionException;
    }

    /** Whether decoding could succeed with a higher heap limit. */
    public boolean exceedsHeapLimit() {
        return exceedsHeapLimit;
    }

    /** Whether the request needs a newer version for what it asks. */
    public boolean isUnsupported() {
        return isUnsupported;
    }

    private static String describe(RuntimeException problem) {
        if (problem instanceof BufferUnderflowException) {
            return "the frame ends within a field";
        }
        return problem.getMessage() == null ? problem.toString() : problem.getMessage();
    }
}
