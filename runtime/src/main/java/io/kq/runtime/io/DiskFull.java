package io.kq.runtime.io;

import java.util.Optional;

/** Tells the one failure of a disk that goes away by itself: no space left. Any thread. */
public final class DiskFull {

    private DiskFull() {}

    /** Whether {@code failure} is, or was caused by, a write for which there was no space. */
    public static boolean caused(Throwable failure) {
        return message(failure).isPresent();
    }

    /** What the system said of the full disk that caused {@code failure}. */
    public static Optional<String> message(Throwable failure) {
        return SystemError.NO_SPACE.messageIn(failure);
    }
}
