package io.kq.broker.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Bugs;
import java.util.concurrent.RejectedExecutionException;

/** Turns the failure of a future into what a client is told. */
public final class Failures {

    private Failures() {}

    /** The rejection behind a failure. Anything else is logged as a bug. */
    public static RejectedException rejection(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof RejectedException rejection) {
                return rejection;
            }
            if (cause instanceof RejectedExecutionException) {
                return new RejectedException(
                        ErrorCode.NOT_READY, "The node is overloaded or stopping.");
            }
        }
        Bugs.report("Failed to serve a share partition", failure);
        return new RejectedException(ErrorCode.INTERNAL, "a bug in kq; see the node's log")
                .indefinite();
    }
}
