package io.kq.runtime;

import java.util.List;

/**
 * Leaves the exit to the JVM when the heap or metaspace is exhausted. Under {@code
 * -XX:+ExitOnOutOfMemoryError}, only the first thread that runs out of memory reports it and ends
 * the process. Other threads get the error meanwhile. If one of them exited first, the exit code
 * would be wrong, and the report and the heap dump could be lost.
 *
 * <p>Create the instance in advance: loading a class needs memory.
 */
public final class OutOfMemoryExit {

    /** The JVM's own exit code. */
    public static final int CODE = 3;

    /** The option may be switched off. A report that has begun stops all threads until it ends. */
    private static final long WAIT_MILLIS = 3_000;

    /** A chain of causes can be circular. */
    private static final int CAUSES_MAX = 32;

    /** The JVM does not exit for a lack of direct memory or threads. */
    private static final List<String> MESSAGES =
            List.of("Java heap space", "GC overhead limit", "Metaspace", "Compressed class space");

    /** Whether the failure, or one of its causes, is an error for which the JVM exits. */
    public boolean follows(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (cause instanceof OutOfMemoryError && isFatal(String.valueOf(cause.getMessage()))) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    /** Returns only if the JVM has not ended the process in time, or on an interrupt. */
    public void await() {
        try {
            Thread.sleep(WAIT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isFatal(String message) {
        // An iterator or a stream would allocate.
        for (int i = 0; i < MESSAGES.size(); i++) {
            if (message.startsWith(MESSAGES.get(i))) {
                return true;
            }
        }
        return false;
    }
}
