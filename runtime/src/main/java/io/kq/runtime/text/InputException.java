package io.kq.runtime.text;

import java.io.IOException;

/** A user's file was read, but its content is unusable. The message is "FILE line N: CAUSE". */
public final class InputException extends IOException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param line from 1; 0 if the problem concerns the whole file
     * @param problem must not quote a secret
     */
    public InputException(String file, int line, String problem) {
        super(place(file, line) + ": " + problem);
    }

    /** {@code FILE line N}, or only the file for line 0. */
    public static String place(String file, int line) {
        return line == 0 ? file : file + " line " + line;
    }

    /** {@link #getMessage}, which is never null. */
    public String message() {
        return String.valueOf(getMessage());
    }
}
