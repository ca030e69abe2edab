package io.kq.cli.deadletters;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.admin.DeadLetter;
import io.kq.client.admin.RedriveStep;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq dead-letters}: the records that a share group gave up. */
@Command(
        customSynopsis = {
            "kq dead-letters --list --group G [--all] [OPTIONS]",
            "   or: kq dead-letters --redrive --group G [--skip-failed] [OPTIONS]"
        },
        description = {
            "",
            "Show a share group's dead letters, or send them back to their source.",
            "",
            "A redrive produces each record again, with its key, value and headers, so every",
            "consumer of the source topic sees it. The consumer group G.redrive remembers",
            "what was sent back.",
            "",
            "Examples:",
            "  kq dead-letters list workers",
            "  kq dead-letters list workers --all -o jsonl",
            "  kq dead-letters redrive workers --max-messages 10"
        })
public final class DeadLettersCommand implements Callable<Integer> {

    /** Between two looks for Ctrl-C. */
    private static final int STEP_COUNT = 500;

    private static final String TOPIC_CONFIG = "errors.deadletterqueue.topic.name";

    private final Shell shell;

    /** Null until a redrive has got a response. */
    private @Nullable String topic;

    private long sent;
    private long skipped;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nSelection:%n", order = 2)
    private LetterSelection selection = new LetterSelection();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** The command's own options. */
    static final class Options {
        @Option(names = "--list", description = "Show the dead letters that were not sent back.")
        boolean list;

        @Option(names = "--redrive", description = "Send them back.")
        boolean redrive;

        @Option(
                names = {"-g", "--group"},
                paramLabel = "G",
                description = "The share group.")
        @Nullable String group;

        @Option(names = "--all", description = "With --list: also those that were sent back.")
        boolean all;

        @Option(names = "--max-messages", paramLabel = "N", description = "At most this many.")
        long countMax = Long.MAX_VALUE;

        @Option(
                names = "--skip-failed",
                description = "With --redrive: pass over those that can never be sent back.")
        boolean skipFailed;
    }

    public DeadLettersCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        String group = checkedGroup();
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            try {
                if (options.list) {
                    DeadLetterPrinter.print(
                            session, group, options.all, options.countMax, selection);
                } else {
                    redrive(session, group);
                }
            } catch (RejectedException e) {
                throw explained(e);
            }
        }
        return ExitCode.OK;
    }

    private String checkedGroup() {
        if (options.list == options.redrive) {
            throw CommandFailure.usage("exactly one of --list and --redrive is required")
                    .next("kq dead-letters --help");
        }
        if (options.all && !options.list) {
            throw CommandFailure.usage("--all requires --list");
        }
        if (options.skipFailed && !options.redrive) {
            throw CommandFailure.usage("--skip-failed requires --redrive");
        }
        if (options.countMax < 1) {
            throw CommandFailure.usage("--max-messages must be at least 1");
        }
        String group = options.group;
        if (group == null || group.isEmpty()) {
            throw CommandFailure.usage("--group is required").next("kq groups --list --share");
        }
        return group;
    }

    private static CommandFailure explained(RejectedException e) {
        if (RedriveStep.isSkippable(e)) {
            return CommandFailure.from(e).next("add --skip-failed to pass over such dead letters");
        }
        if (e.code() == ErrorCode.GROUP_NOT_FOUND) {
            return CommandFailure.from(e).next("kq groups --list --share");
        }
        if (e.code() == ErrorCode.FAILED_PRECONDITION && e.getMessage().contains(TOPIC_CONFIG)) {
            return CommandFailure.from(e)
                    .next(
                            "kq configs --alter --entity-type groups --entity-name G --add-config "
                                    + TOPIC_CONFIG
                                    + "=dlq.NAME");
        }
        return Explanation.of(e);
    }

    private void redrive(Session session, String group) {
        var interrupts = session.terminal().interrupts();
        // Ending in the middle of a step would not count what it has sent.
        interrupts.onInterrupt(interrupts::awaitCommandEnd);
        try {
            if (selection.isAll()) {
                repeat(
                        session,
                        ends ->
                                session.admin()
                                        .shareGroups()
                                        .redrive(group, ends, stepCount(), options.skipFailed));
            } else {
                redriveSelected(session, group);
            }
        } finally {
            if (topic != null) {
                printOutcome(session, topic, group, sent, skipped);
            }
        }
    }

    private void redriveSelected(Session session, String group) {
        DeadLetter.Page page = DeadLetterPrinter.page(session, group, false, STEP_COUNT, "");
        topic = page.topic();
        // A record that fails again gets a letter beyond these.
        Map<Integer, Long> ends = page.ends();
        while (true) {
            List<DeadLetter> letters =
                    selection.from(page).stream()
                            .filter(one -> one.offset() < ends.getOrDefault(one.partition(), 0L))
                            .limit(stepCount())
                            .toList();
            if (!letters.isEmpty()) {
                repeat(
                        session,
                        _ ->
                                session.admin()
                                        .shareGroups()
                                        .redriveSelected(group, letters, options.skipFailed));
            }
            if (page.nextToken().isEmpty() || mustStop(session)) {
                return;
            }
            page = DeadLetterPrinter.page(session, group, false, STEP_COUNT, page.nextToken());
        }
    }

    /** {@code call} takes the ends of the previous step. */
    private void repeat(
            Session session, Function<Map<Integer, Long>, CompletableFuture<RedriveStep>> call) {
        RedriveStep step = null;
        do {
            step = session.await(call.apply(step == null ? Map.of() : step.ends()));
            step.skipped().forEach(why -> session.warn(why.getMessage()));
            topic = step.topic();
            sent += step.sentCount();
            skipped += step.skipped().size();
            RejectedException failure = step.failure().orElse(null);
            // The client retries the next call for as long as it fails without any effect.
            if (failure != null && !(failure.definite() && failure.code().isRetriable())) {
                throw failure;
            }
        } while (step.more() && !mustStop(session));
    }

    private boolean mustStop(Session session) {
        return stepCount() == 0 || session.terminal().interrupts().requested();
    }

    private int stepCount() {
        return (int) Math.min(STEP_COUNT, options.countMax - sent - skipped);
    }

    private static void printOutcome(
            Session session, String topic, String group, long sent, long skipped) {
        if (session.format().isJson()) {
            JsonText json = new JsonText().beginObject();
            json.name("group").value(group).name("deadLetterTopic").value(topic);
            json.name("sent").value(sent).name("skipped").value(skipped);
            session.terminal().println(json.endObject().toString());
            return;
        }
        session.terminal()
                .println(
                        "Sent back "
                                + sent
                                + (sent == 1 ? " dead letter" : " dead letters")
                                + (skipped > 0 ? ", and skipped " + skipped + "." : "."));
    }
}
