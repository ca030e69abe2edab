package io.kq.cli.groups;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Quantity;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.admin.GroupDescription;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kq groups}: consumer groups. Kafka's {@code kafka-consumer-groups}. */
@Command(
        customSynopsis = {
            "kq groups --list [--state [S,S]] [OPTIONS]",
            "   or: kq groups --describe --group G | --all-groups [OPTIONS]",
            "   or: kq groups --reset-offsets --group G --topic T TARGET [--execute]",
            "   or: kq groups --delete --group G [OPTIONS]",
            "   or: kq groups --delete-offsets --group G --topic T [OPTIONS]",
            "   or: kq groups --retry-now --group G [OPTIONS]",
            "   or: kq groups --remove-member INSTANCE --group G [OPTIONS]"
        },
        description = {
            "",
            "List, describe and delete consumer groups and share groups, and reset their",
            "offsets. (kafka-consumer-groups)",
            "",
            "With --describe, --verbose adds epochs and assignments.",
            "",
            "LAG is the number of records after the committed offset; -o wide also shows the",
            "age of the first of them. Stop a group's members before you reset its offsets.",
            "A share group shows its BACKLOG instead: the records that are not finished.",
            "",
            "Examples:",
            "  kq groups describe first-application-group",
            "  kq groups --describe --group first-application-group --members --verbose",
            "  kq groups --reset-offsets --group g --topic t --to-earliest --execute",
            "  kq groups --reset-offsets --group g --all-topics --by-duration 2h --export"
        })
public final class GroupsCommand implements Callable<Integer> {

    private static final Duration WATCH_MIN = Duration.ofMillis(100);

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nActions:%n", order = 1)
    private Action action = new Action();

    @ArgGroup(validate = false, heading = "%nGroups:%n", order = 2)
    private GroupSelection selection = new GroupSelection();

    @ArgGroup(validate = false, heading = "%nPartitions:%n", order = 3)
    private TopicScope scope = new TopicScope();

    @ArgGroup(validate = false, heading = "%nWith --list and --describe:%n", order = 4)
    private View view = new View();

    @ArgGroup(validate = false, heading = "%nWith --reset-offsets:%n", order = 5)
    private ResetOptions reset = new ResetOptions();

    @ArgGroup(validate = false, heading = "%nFor streams groups:%n", order = 6)
    private InternalTopicDeletion internalTopics = new InternalTopicDeletion();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    @Mixin private GroupFilter filter = new GroupFilter();

    private boolean verbose;

    /** The verb. */
    static final class Action {
        @Option(names = "--list", description = "List the groups.")
        boolean list;

        @Option(names = "--describe", description = "Show committed offsets and lag.")
        boolean describe;

        @Option(names = "--delete", description = "Delete groups without members.")
        boolean delete;

        @Option(names = "--delete-offsets", description = "Delete a group's committed offsets.")
        boolean deleteOffsets;

        @Option(names = "--reset-offsets", description = "Reset the group's committed offsets.")
        boolean resetOffsets;

        @Option(
                names = "--retry-now",
                description =
                        "Retry a share group's failed jobs now. With order per key, this also ends"
                            + " locks from before a leader change, so a running job can run twice.")
        boolean retryNow;

        @Option(
                names = "--allow-active",
                description =
                        "With --delete-offsets: allow members that do not subscribe to the topics.")
        boolean allowActive;

        @Option(
                names = "--remove-member",
                paramLabel = "INSTANCE",
                description = "Remove the static member with this instance id. Repeatable.")
        List<String> removedMembers = new ArrayList<>();

        int count() {
            int count = removedMembers.isEmpty() ? 0 : 1;
            for (boolean chosen :
                    new boolean[] {list, describe, delete, deleteOffsets, resetOffsets, retryNow}) {
                count += chosen ? 1 : 0;
            }
            return count;
        }
    }

    /** What is shown. */
    static final class View {
        @Option(names = "--offsets", description = "With --describe: offsets. The default.")
        boolean offsets;

        @Option(names = "--members", description = "With --describe: members.")
        boolean members;

        @Option(
                names = "--state",
                arity = "0..1",
                fallbackValue = "",
                paramLabel = "S,S",
                description = "Show states; with --list, optionally filter by these.")
        @Nullable String state;

        @Option(names = "--type", description = "With --list: types.")
        boolean type;

        @Option(
                names = "--watch",
                arity = "0..1",
                fallbackValue = "2s",
                paramLabel = "D",
                description = "With --describe: repeat at this interval (2s).")
        @Nullable String watch;

        int count() {
            return (offsets ? 1 : 0) + (members ? 1 : 0) + (state != null ? 1 : 0);
        }
    }

    public GroupsCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        check();
        try (Session session = Session.open(shell, global, OutputFormat.values())) {
            try {
                run(session);
            } catch (RejectedException e) {
                throw Explanation.of(e);
            }
        }
        return ExitCode.OK;
    }

    private void run(Session session) {
        if (action.list) {
            GroupListPrinter.print(
                    session,
                    view.state,
                    view.type || filter.types != null,
                    group ->
                            selection.allows(group)
                                    && (selection.share || filter.accepts(session, group)));
        } else if (action.describe) {
            describe(session);
        } else if (action.delete) {
            internalTopics.after(
                    session, selection, () -> new GroupDeletion(session).groups(selection));
        } else if (action.deleteOffsets) {
            new GroupDeletion(session)
                    .offsets(selection, scope, action.allowActive || session.isKafkaTool());
        } else if (action.retryNow) {
            RetryNow.run(session, selection.one("--retry-now"));
        } else if (!action.removedMembers.isEmpty()) {
            MemberRemoval.run(session, selection.one("--remove-member"), action.removedMembers);
        } else {
            internalTopics.after(
                    session,
                    selection,
                    () -> new GroupResets(session, selection, reset).run(scope));
        }
    }

    private void check() {
        if (action.count() != 1) {
            throw CommandFailure.usage(
                            "exactly one of --list, --describe, --reset-offsets, --delete,"
                                    + " --delete-offsets, --retry-now, --remove-member is required")
                    .next("kq groups --help");
        }
        if (action.list && (!selection.isEmpty() || view.members || view.offsets)) {
            throw CommandFailure.usage(
                    "--list cannot be combined with --group, --members or --offsets");
        }
        if (action.describe || action.delete) {
            selection.require(action.describe ? "--describe" : "--delete");
        }
        if (action.allowActive && !action.deleteOffsets) {
            throw CommandFailure.usage("--allow-active requires --delete-offsets");
        }
        if (view.count() > 1) {
            throw CommandFailure.usage("specify only one of --offsets, --members, --state");
        }
        if (view.watch != null) {
            checkWatch(Quantity.duration("--watch", view.watch));
        }
        if (action.describe) {
            verbose = global.takeVerbose();
        }
        filter.check(action.list);
        internalTopics.check(action.delete, action.resetOffsets && reset.execute);
        checkScope();
    }

    private void checkWatch(Duration pause) {
        if (!action.describe) {
            throw CommandFailure.usage("--watch requires --describe");
        }
        if (pause.compareTo(WATCH_MIN) < 0) {
            throw CommandFailure.usage("--watch must be at least " + WATCH_MIN.toMillis() + "ms");
        }
    }

    private void checkScope() {
        if (action.resetOffsets) {
            reset.check();
        } else if (reset.isUsed()) {
            throw CommandFailure.usage("reset options require --reset-offsets");
        }
        if (scope.isUsed() && !action.resetOffsets && !action.deleteOffsets) {
            throw CommandFailure.usage(
                    "--topic and --all-topics require --reset-offsets or --delete-offsets");
        }
        if (scope.isUsed() && reset.fromFile != null) {
            throw CommandFailure.usage(
                    "--from-file cannot be combined with --topic or --all-topics");
        }
    }

    private void describe(Session session) {
        String every = view.watch;
        if (every == null) {
            describeOnce(session);
            return;
        }
        Duration pause = Quantity.duration("--watch", every);
        while (!session.terminal().interrupts().requested()) {
            describeOnce(session);
            session.terminal().flush();
            session.terminal().interrupts().pause(pause);
        }
    }

    private void describeOnce(Session session) {
        GroupPrinter forConsumers = printer(session);
        GroupPrinter forShares =
                view.members || view.state != null ? forConsumers : new BacklogPrinter(session);
        Function<GroupDescription, GroupPrinter> printer =
                group -> group.listing().isShare() ? forShares : forConsumers;
        List<GroupDescription> groups = selection.describe(session);
        if (session.format().isJson()) {
            session.printJson(
                    "groups", groups, (json, group) -> printer.apply(group).write(json, group));
        } else if (session.isKafkaTool() && selection.share) {
            KafkaShareTables tables = new KafkaShareTables(session, verbose);
            if (view.members) {
                groups.forEach(tables::members);
            } else {
                groups.forEach(view.state == null ? tables::offsets : tables::state);
            }
        } else if (session.isKafkaTool() && selection.streams && !view.members) {
            StreamsTables tables = new StreamsTables(session, verbose);
            groups.forEach(view.state == null ? tables::offsets : tables::state);
        } else {
            groups.forEach(group -> printer.apply(group).print(group));
        }
    }

    private GroupPrinter printer(Session session) {
        if (view.members) {
            return new MembersPrinter(session, verbose);
        }
        return view.state == null
                ? new OffsetsPrinter(session, verbose)
                : new StatePrinter(session, verbose);
    }
}
