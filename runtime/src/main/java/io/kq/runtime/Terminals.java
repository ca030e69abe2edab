package io.kq.runtime;

import java.io.Console;
import java.util.Optional;

/** Finds the terminal of this process. */
public final class Terminals {

    private Terminals() {}

    /** Present if both standard input and standard output are a terminal. */
    public static Optional<Console> find() {
        return Optional.ofNullable(System.console()).filter(Terminals::isTerminal);
    }

    /** Java 22 to 24 have a console in any case, and a new method that tells. */
    private static boolean isTerminal(Console console) {
        try {
            return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException beforeJava22) {
            return true;
        }
    }
}
