package io.kq.cli.mirror;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Confirmation;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorTask;
import java.util.Optional;

/** Runs a command on a mirror, with its progress on standard error. */
final class MirrorRun {

    private static final int BAR_WIDTH = 30;
    private static final String ERASE_LINE = "\r\u001b[K";

    private final Session session;
    private final boolean live;
    private volatile String step = "";

    private MirrorRun(Session session) {
        this.session = session;
        this.live = session.terminal().tty().err() && !session.quiet();
    }

    static Session open(Shell shell, GlobalOptions global) {
        return Session.open(
                shell,
                global,
                OutputFormat.TABLE,
                OutputFormat.WIDE,
                OutputFormat.JSON,
                OutputFormat.JSONL);
    }

    /** Returns the exit code. */
    static int run(Shell shell, MirrorArguments arguments, MirrorCommand command) {
        try (Session session = open(shell, arguments.global)) {
            question(command)
                    .ifPresent(question ->
                            Confirmation.require(session, question, "Nothing was changed."));
            MirrorTask result = new MirrorRun(session).await(arguments.name, command);
            new MirrorPrinter(session).result(arguments.name, result);
            boolean checks =
                    command instanceof MirrorCommand.Verify
                            || (command instanceof MirrorCommand.Create create
                                    && (create.validateOnly() || create.reverse()));
            return checks && !result.differences().isEmpty() ? ExitCode.UNHEALTHY : ExitCode.OK;
        }
    }

    private static Optional<String> question(MirrorCommand command) {
        if (command instanceof MirrorCommand.Failover) {
            return Optional.of("Stop copying for good, although records may be missing?");
        }
        if (command instanceof MirrorCommand.Resync resync) {
            return Optional.of(
                    "Delete this cluster's records of " + String.join(", ", resync.topics()) + "?");
        }
        if (command instanceof MirrorCommand.Create create
                && create.reverse()
                && !create.validateOnly()) {
            return Optional.of(
                    "Make this cluster's topics read-only copies, and replace its ACLs, users and"
                            + " quotas with the source's?");
        }
        return command instanceof MirrorCommand.Delete delete && delete.deleteTopics()
                ? Optional.of("Delete the mirror's read-only topics?")
                : Optional.empty();
    }

    private MirrorTask await(String name, MirrorCommand command) {
        try {
            return session.await(session.admin().mirrors().run(name, command, this::show));
        } finally {
            if (live) {
                session.terminal().errorText(ERASE_LINE);
            }
        }
    }

    private void show(MirrorTask task) {
        if (!live) {
            return;
        }
        if (task.total() > 0) {
            int filled = (int) (BAR_WIDTH * Math.min(1, (double) task.completed() / task.total()));
            session.terminal()
                    .errorText(
                            ERASE_LINE
                                    + "["
                                    + "#".repeat(filled)
                                    + " ".repeat(BAR_WIDTH - filled)
                                    + "] "
                                    + task.completed()
                                    + " of "
                                    + task.total()
                                    + " offsets");
        } else if (!task.summary().equals(step)) {
            step = task.summary();
            session.terminal().errorLine(ERASE_LINE + MirrorPrinter.plain(step));
        }
    }
}
