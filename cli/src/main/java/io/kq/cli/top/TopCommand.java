package io.kq.cli.top;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Quantity;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq top}: what goes through the cluster now. */
@Command(
        customSynopsis = "kq top [OPTIONS]",
        description = {
            "",
            "Show node and topic throughput and consumer group lag, refreshed every 2 s.",
            "Prints plain text with --batch or without a terminal."
        },
        footer = {
            "",
            "Keys: q quits; i, o, n sort topics by bytes in, by bytes out, by name.",
            "",
            "Examples:",
            "  kq top",
            "  kq top --delay 1s --sort out",
            "  kq top --batch -n 1",
            "  kq top -o json | jq .total.recordsInPerSecond"
        })
public final class TopCommand implements Callable<Integer> {

    private static final Duration DELAY_MIN = Duration.ofMillis(200);

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** How it is shown. */
    static final class Options {
        @Option(
                names = {"-d", "--delay"},
                paramLabel = "TIME",
                description = "Refresh interval. Default: 2s.")
        String delay = "2s";

        @Option(
                names = {"-n", "--iterations"},
                paramLabel = "N",
                description = "Exit after this many refreshes.")
        @Nullable Integer iterations;

        @Option(names = "--batch", description = "Print plain text even on a terminal.")
        boolean batch;

        @Option(
                names = "--sort",
                paramLabel = "KEY",
                description = "Sort topics by in, out (bytes) or name. Default: in.")
        String sort = "in";
    }

    public TopCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        Duration delay = Quantity.duration("--delay", options.delay);
        if (delay.compareTo(DELAY_MIN) < 0) {
            throw CommandFailure.usage("--delay must be at least " + DELAY_MIN.toMillis() + "ms");
        }
        if (options.iterations != null && options.iterations < 1) {
            throw CommandFailure.usage("--iterations must be at least 1");
        }
        Order order =
                Order.named(options.sort)
                        .orElseThrow(() ->
                                CommandFailure.usage(
                                        "--sort: '"
                                                + options.sort
                                                + "' is not one of: in, out, name"));
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            TopRun run = new TopRun(session, delay, order);
            boolean live = !options.batch && !session.format().isJson();
            Optional<Screen> screen = live ? Screen.open(session.terminal()) : Optional.empty();
            int pictures = options.iterations == null ? Integer.MAX_VALUE : options.iterations;
            if (screen.isPresent()) {
                try (Screen taken = screen.get()) {
                    run.onScreen(taken, pictures);
                }
            } else {
                run.inLines(pictures);
            }
        }
        return ExitCode.OK;
    }
}
