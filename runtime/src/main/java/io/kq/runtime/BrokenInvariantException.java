package io.kq.runtime;

/** Thrown by {@link Invariant}, which has already reported it to {@link Bugs}. */
public final class BrokenInvariantException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    BrokenInvariantException(String problem) {
        super("invariant broken: " + problem);
    }
}
