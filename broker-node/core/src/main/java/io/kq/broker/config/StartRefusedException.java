package io.kq.broker.config;

import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The node does not start, and a person has to do something about it. Printed as {@code error:
 * <what>. [REASON]} and {@code next: <what to do>}; never with a stack trace.
 */
public final class StartRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Exit code for a mistake in settings or arguments. */
    public static final int EXIT_USAGE = 2;

    /** Exit code for everything else that keeps a node from starting. */
    public static final int EXIT_FAILED = 1;

    private final int exitCode;
    private final String reason;
    private final String next;

    /** Further problems that were found at the same time. */
    private final transient List<StartRefusedException> others;

    /**
     * A refusal.
     *
     * @param reason one word in capitals for scripts, for example {@code ADDRESS_IN_USE}
     * @param what what is wrong, a sentence without its full stop
     * @param next what to do about it
     */
    public StartRefusedException(int exitCode, String reason, String what, String next) {
        this(exitCode, reason, what, next, List.of());
    }

    private StartRefusedException(
            int exitCode,
            String reason,
            String what,
            String next,
            List<StartRefusedException> others) {
        super(what, null, false, false);
        this.others = others;
        this.exitCode = exitCode;
        this.reason = reason;
        this.next = next;
    }

    /** The first of some problems, which prints all of them. */
    static StartRefusedException all(List<StartRefusedException> problems) {
        StartRefusedException first = problems.get(0);
        return new StartRefusedException(
                first.exitCode,
                first.reason,
                String.valueOf(first.getMessage()),
                first.next,
                List.copyOf(problems.subList(1, problems.size())));
    }

    /** A mistake in the settings. */
    public static StartRefusedException config(String reason, String what, String next) {
        return new StartRefusedException(EXIT_USAGE, reason, what, next);
    }

    /** Something in the world around is not as it must be. */
    public static StartRefusedException failed(String reason, String what, String next) {
        return new StartRefusedException(EXIT_FAILED, reason, what, next);
    }

    /** A data directory's record of the holds on jobs cannot be read. */
    public static StartRefusedException unreadableHolds(IOException cause) {
        return failed(
                "HOLDS_UNREADABLE",
                "delayed jobs could be deleted, because their holds cannot be read: "
                        + cause.getMessage(),
                "put an intact copy of the file back, or delete it once the other replicas' nodes"
                        + " have started with theirs; without one, that gives up the holds that are"
                        + " newer than the backup");
    }

    /** There is no room for what a start has to write. */
    public static StartRefusedException diskFull(Path directory, String message) {
        return failed(
                "DISK_FULL",
                "the disk of the data directory " + directory + " is full: " + message,
                "free space there, or set data.dirs to a directory on another disk");
    }

    /**
     * A directory that the node has to write to cannot be used.
     *
     * @param directory what it is for, and its path
     * @param setting that names it
     */
    public static StartRefusedException unusable(
            String reason, String directory, String setting, IOException why) {
        String next = "check " + setting + ", and that this user may write there";
        return failed(
                reason,
                "the " + directory + " cannot be used: " + FileProblem.of(why),
                // ProtectSystem= of a unit: whom the directory belongs to does not matter then.
                FileProblem.isReadOnly(why)
                        ? next + "; under systemd, name it in ReadWritePaths= of the unit"
                        : next);
    }

    public int exitCode() {
        return exitCode;
    }

    public String reason() {
        return reason;
    }

    public String next() {
        return next;
    }

    /** The two lines that a person sees, for each problem. */
    public String forPeople() {
        return "error: "
                + getMessage()
                + ". ["
                + reason
                + "]\n  next: "
                + next
                + others.stream()
                        .map(other -> "\n" + other.forPeople())
                        .collect(Collectors.joining());
    }
}
