package io.kq.cli.balance;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Quantity;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.balance.BalanceStatus.Progress;
import io.kq.protocol.balance.BalanceStatus.State;
import java.time.Duration;
import java.util.Optional;

/**
 * Waits for a run and shows its progress on standard error: as a bar on a terminal, otherwise as a
 * line for each change.
 */
final class RunWatch {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** A run outlives a controller failover, and so does the wait for it. */
    private static final Duration OUTAGE_MAX = Duration.ofSeconds(60);

    private static final int BAR_WIDTH = 24;
    private static final int COLUMNS = 79;

    private final Session session;
    private final Terminal terminal;
    private final boolean drawsBar;
    private String shown = "";

    RunWatch(Session session) {
        this.session = session;
        this.terminal = session.terminal();
        this.drawsBar = terminal.tty().err() && !session.quiet();
    }

    /**
     * The status once the run has ended; empty if the command was interrupted.
     *
     * @throws CommandFailure another client has paused the balancer
     */
    Optional<BalanceStatus> await() {
        terminal.interrupts()
                .onInterrupt(() ->
                        session.notice(
                                (drawsBar ? "\n" : "")
                                        + "Stopped waiting. The run continues (see kq"
                                        + " cluster balance)."));
        long answeredNanos = terminal.clock().nanoTime();
        try {
            while (!terminal.interrupts().requested()) {
                Optional<BalanceStatus> status = poll(answeredNanos);
                if (status.isPresent()) {
                    answeredNanos = terminal.clock().nanoTime();
                    requireUnpaused(status.get());
                    if (!status.get().progress().running()) {
                        return status;
                    }
                    show(status.get());
                }
                terminal.interrupts().pause(POLL_INTERVAL);
            }
            return Optional.empty();
        } finally {
            if (drawsBar && !shown.isEmpty()) {
                terminal.errorText("\r" + " ".repeat(COLUMNS) + "\r");
            }
        }
    }

    private Optional<BalanceStatus> poll(long answeredNanos) {
        try {
            return Optional.of(session.await(session.admin().describeBalance(0)));
        } catch (RejectedException e) {
            if (!e.code().isRetriable()
                    || terminal.clock().nanoTime() - answeredNanos > OUTAGE_MAX.toNanos()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static void requireUnpaused(BalanceStatus status) {
        if (status.state() == State.PAUSED) {
            throw CommandFailure.of(
                            ErrorCode.FAILED_PRECONDITION,
                            "Another client has paused or cancelled the run.")
                    .next("kq cluster balance --run");
        }
    }

    private void show(BalanceStatus status) {
        Progress progress = status.progress();
        long moves = progress.completedMoves() + progress.remainingMoves();
        long bytes = progress.completedBytes() + progress.remainingBytes();
        String more = progress.truncated() ? "+" : "";
        String line =
                progress.completedMoves()
                        + " of "
                        + moves
                        + more
                        + " moves, "
                        + Quantity.bytes(progress.completedBytes())
                        + " of "
                        + Quantity.bytes(bytes)
                        + more;
        if (status.state() == State.WAITING) {
            line = status.summary();
        } else if (moves == 0) {
            return;
        } else if (drawsBar) {
            line =
                    bar(
                                    bytes > 0
                                            ? (double) progress.completedBytes() / bytes
                                            : (double) progress.completedMoves() / moves)
                            + " "
                            + line;
        }
        if (drawsBar) {
            terminal.errorText("\r" + (line + " ".repeat(COLUMNS)).substring(0, COLUMNS));
        } else if (!line.equals(shown)) {
            session.notice(line);
        }
        shown = line;
    }

    private static String bar(double fraction) {
        int filled = (int) (fraction * BAR_WIDTH);
        return "["
                + "#".repeat(filled)
                + "-".repeat(BAR_WIDTH - filled)
                + "] "
                + (int) (fraction * 100)
                + "%";
    }
}
