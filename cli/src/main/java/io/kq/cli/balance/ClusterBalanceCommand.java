package io.kq.cli.balance;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceCommand.Action;
import io.kq.protocol.balance.BalanceStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq cluster balance}: shows and controls the balancer. */
@Command(
        customSynopsis = "kq cluster balance [ACTION] [OPTIONS]",
        description = {
            "",
            "Without an action, show the balancer's state and the moves that it plans, each",
            "with its reason. The balancer evens out replicas, leaders and disk use, and",
            "replaces the replicas of brokers that stay down. It runs on the controller, so",
            "a run continues if this command is interrupted."
        },
        footer = {
            "",
            "Examples:",
            "  kq cluster balance",
            "  kq cluster balance --run",
            "  kq cluster balance --pause",
            "  kq cluster balance --automatic on"
        })
public final class ClusterBalanceCommand implements Callable<Integer> {

    private static final int LIMIT_DEFAULT = 20;

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nActions:%n", order = 1)
    private Actions actions = new Actions();

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 2)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** At most one of them. */
    static final class Actions {
        @Option(names = "--run", description = "Balance the cluster now, and show the progress.")
        boolean run;

        @Option(
                names = "--pause",
                description = "Start no further moves; those in progress finish.")
        boolean pause;

        @Option(names = "--resume", description = "Continue after --pause or --cancel.")
        boolean resume;

        @Option(
                names = "--cancel",
                description =
                        "End the run and revert its moves in progress. Pauses automatic balancing.")
        boolean cancel;

        @Option(
                names = "--automatic",
                paramLabel = "on|off",
                description = "Whether runs start by themselves.")
        @Nullable String automatic;

        @Option(
                names = "--pin",
                paramLabel = "TOPIC",
                description = "Keep the topic's partitions where they are.")
        @Nullable String pin;

        @Option(
                names = "--unpin",
                paramLabel = "TOPIC",
                description =
                        "Let the balancer move the topic's partitions, also explicitly assigned"
                                + " ones.")
        @Nullable String unpin;
    }

    /** How it is done. */
    static final class Options {
        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "Moves and brokers to list, up to 1000. Default: 20.")
        @Nullable Integer limit;

        @Option(names = "--no-wait", description = "With --run: return once the run has started.")
        boolean noWait;
    }

    public ClusterBalanceCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        Optional<BalanceCommand> command = command();
        int limit = limit(command.isPresent());
        if (options.noWait && !actions.run) {
            throw CommandFailure.usage("--no-wait requires --run");
        }
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            BalancePrinter printer = new BalancePrinter(session);
            if (command.isEmpty()) {
                printer.plan(session.await(session.admin().describeBalance(limit)), limit);
                return ExitCode.OK;
            }
            int partitions = session.await(session.admin().alterBalance(command.get()));
            if (actions.run && !options.noWait) {
                new RunWatch(session).await().ifPresent(printer::finished);
            } else {
                printer.applied(
                        command.get(),
                        partitions,
                        session.await(session.admin().describeBalance(0)));
            }
        }
        return ExitCode.OK;
    }

    private Optional<BalanceCommand> command() {
        List<BalanceCommand> chosen = new ArrayList<>();
        Map.of(
                        Action.RUN,
                        actions.run,
                        Action.PAUSE,
                        actions.pause,
                        Action.RESUME,
                        actions.resume,
                        Action.CANCEL,
                        actions.cancel)
                .forEach((action, given) -> {
                    if (given) {
                        chosen.add(BalanceCommand.of(action));
                    }
                });
        if (actions.automatic != null) {
            chosen.add(BalanceCommand.of(automatic(actions.automatic)));
        }
        if (actions.pin != null) {
            chosen.add(BalanceCommand.pin(topic("--pin", actions.pin)));
        }
        if (actions.unpin != null) {
            chosen.add(BalanceCommand.unpin(topic("--unpin", actions.unpin)));
        }
        if (chosen.size() > 1) {
            throw CommandFailure.usage(
                    "only one of --run, --pause, --resume, --cancel, --automatic, --pin, --unpin is"
                            + " allowed");
        }
        return chosen.stream().findFirst();
    }

    private static Action automatic(String word) {
        return switch (word) {
            case "on" -> Action.ENABLE_AUTOMATIC;
            case "off" -> Action.DISABLE_AUTOMATIC;
            default ->
                    throw CommandFailure.usage(
                            "--automatic: '" + word + "' is not one of: on, off");
        };
    }

    private static String topic(String option, String name) {
        if (name.isEmpty()) {
            throw CommandFailure.usage(option + " requires a topic name");
        }
        return name;
    }

    private int limit(boolean hasAction) {
        Integer limit = options.limit;
        if (limit == null) {
            return LIMIT_DEFAULT;
        }
        if (hasAction) {
            throw CommandFailure.usage("--limit cannot be combined with an action");
        }
        if (limit < 1 || limit > BalanceStatus.MOVES_MAX) {
            throw CommandFailure.usage("--limit must be 1 to " + BalanceStatus.MOVES_MAX);
        }
        return limit;
    }
}
