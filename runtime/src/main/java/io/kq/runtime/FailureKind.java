package io.kq.runtime;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** What an exception says about who is at fault. */
enum FailureKind {
    /** I/O, a timeout, cancellation, shutdown, a lack of memory or a library that does not load. */
    ENVIRONMENT,
    /** An unchecked exception by which the JDK, or an assertion, says that the code is wrong. */
    PROGRAMMING_ERROR,
    /** An exception type of kq or a library. Only its handler knows whether to expect it. */
    OTHER;

    /** A chain of causes can be circular. */
    private static final int CAUSES_MAX = 32;

    private static final List<Class<? extends Throwable>> ENVIRONMENT_TYPES =
            List.of(
                    IOException.class,
                    TimeoutException.class,
                    CancellationException.class,
                    InterruptedException.class,
                    RejectedExecutionException.class,
                    OutOfMemoryError.class,
                    UnsatisfiedLinkError.class,
                    NoClassDefFoundError.class);

    /** gRPC has no exception type for a call that another thread has just ended. */
    private static final Set<String> ENDED_CALL_MESSAGES =
            Set.of(
                    "call was cancelled",
                    "call was half-closed",
                    "call is closed",
                    "call already closed",
                    "Stream was terminated by error, no further calls are allowed",
                    "Stream is already completed, no further calls are allowed");

    static FailureKind of(Throwable failure) {
        if (Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .anyMatch(FailureKind::isEnvironmental)) {
            return ENVIRONMENT;
        }
        return isProgrammingError(unwrap(failure)) ? PROGRAMMING_ERROR : OTHER;
    }

    /** Removes the wrappers that futures add. */
    static Throwable unwrap(Throwable failure) {
        Throwable cause = failure.getCause();
        boolean wrapper =
                failure instanceof CompletionException || failure instanceof ExecutionException;
        return wrapper && cause != null ? unwrap(cause) : failure;
    }

    private static boolean isEnvironmental(Throwable cause) {
        return ENVIRONMENT_TYPES.stream().anyMatch(type -> type.isInstance(cause))
                || (cause instanceof IllegalStateException
                        && ENDED_CALL_MESSAGES.contains(String.valueOf(cause.getMessage())));
    }

    private static boolean isProgrammingError(Throwable cause) {
        boolean unchecked = cause instanceof RuntimeException || cause instanceof Error;
        return cause instanceof IllegalStateException
                || (unchecked && cause.getClass().getName().startsWith("java."));
    }
}
