package io.kq.broker.partition;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Bugs;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Converts the failure of an asynchronous log operation to the error for the client. */
final class Causes {

    private Causes() {}

    /** Unwraps a {@link RejectedException}. Any other failure becomes STORAGE_FAULT. */
    static RejectedException rejection(@Nullable Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        Bugs.reportIfBug("Failed to work on a log", cause);
        return cause instanceof RejectedException rejected
                ? rejected
                : new RejectedException(
                        ErrorCode.STORAGE_FAULT, String.valueOf(cause), false, Map.of());
    }
}
