package io.kq.cli.shell;

/** Users' names in suggested commands, which are pasted into a shell. */
public final class ShellWord {

    private ShellWord() {}

    /** The text as one word of a POSIX shell, in quotes if it needs them. */
    public static String of(String text) {
        return text.matches("\\w[\\w.:-]*") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
