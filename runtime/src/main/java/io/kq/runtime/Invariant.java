package io.kq.runtime;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Locale;

/** Checks that stay on in production: a false one is a bug of kq, never of its caller's input. */
public final class Invariant {

    private Invariant() {}

    /**
     * Throws {@link IllegalStateException} with the formatted message unless {@code condition}
     * holds. It reports the bug first, because a future or a library may discard the exception.
     *
     * @param format as in {@link String#format}
     */
    @FormatMethod
    public static void check(boolean condition, String format, Object... arguments) {
        if (!condition) {
            BrokenInvariantException broken =
                    new BrokenInvariantException(String.format(Locale.ROOT, format, arguments));
            Bugs.record("Failed an invariant check", broken);
            throw broken;
        }
    }
}
