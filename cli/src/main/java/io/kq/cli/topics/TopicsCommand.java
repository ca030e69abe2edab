package io.kq.cli.topics;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code kq topics}: one of create, list, describe, alter, delete. Kafka's {@code kafka-topics}.
 */
@Command(
        customSynopsis = {
            "kq topics create|list|describe|alter|delete|restore|purge [NAME] [...]",
            "   or: kq topics --create|--list|--describe|--alter|--delete [--topic T] [...]"
        },
        description = {"", "Create, list, describe, change and delete topics. (kafka-topics)"},
        footer = {
            "",
            "Examples:",
            "  kq topics --create --topic first_topic --partitions 3 --replication-factor 1",
            "  kq topics create orders -p 6 -c retention.ms=7d",
            "  kq topics list",
            "  kq topics --describe --topic first_topic -o wide",
            "  kq topics --describe --under-replicated-partitions",
            "  kq topics --alter --topic first_topic --partitions 6",
            "  kq topics --delete --topic 'test-.*'",
            "  kq topics list --deleted",
            "  kq topics restore orders --as orders-old"
        })
public final class TopicsCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nActions (choose one):%n", order = 1)
    private Action action = new Action();

    @ArgGroup(validate = false, heading = "%nTopics:%n", order = 2)
    private TopicSelection selection = new TopicSelection();

    @ArgGroup(validate = false, heading = "%nWith --create and --alter:%n", order = 3)
    private PartitionOptions partitions = new PartitionOptions();

    @ArgGroup(validate = false, heading = "%nWith --create and --restore:%n", order = 4)
    private TopicCreation creation = new TopicCreation();

    @ArgGroup(validate = false, heading = "%nFilters for --describe:%n", order = 5)
    private DescribeFilter filter = new DescribeFilter();

    @ArgGroup(validate = false, heading = "%nDeleted topics:%n", order = 6)
    private Undeletion undeletion = new Undeletion();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** The verbs. */
    static final class Action {
        @Option(names = "--create", description = "Create a topic.")
        boolean create;

        @Option(names = "--list", description = "List the names of topics.")
        boolean list;

        @Option(names = "--describe", description = "Show partitions, leaders and replicas.")
        boolean describe;

        @Option(names = "--alter", description = "Add partitions to a topic.")
        boolean alter;

        @Option(names = "--delete", description = "Delete topics with all their records.")
        boolean delete;

        @Option(names = "--restore", description = "Restore a deleted topic from the object store.")
        boolean restore;

        @Option(names = "--purge", description = "Remove a deleted topic from the object store.")
        boolean purge;

        private int count() {
            int count = 0;
            for (boolean chosen :
                    new boolean[] {create, list, describe, alter, delete, restore, purge}) {
                count += chosen ? 1 : 0;
            }
            return count;
        }
    }

    public TopicsCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        check();
        try (Session session = Session.open(shell, global, OutputFormat.values())) {
            if (action.create) {
                creation.run(session, topicFor("--create"), partitions);
            } else if (action.restore) {
                undeletion.restore(session, topicFor("--restore"), creation);
            } else if (action.purge) {
                undeletion.purge(session, topicFor("--purge"));
            } else if (undeletion.deleted) {
                DeletedTopicListing.print(session, selection.matcher());
            } else if (action.list) {
                session.showMetadata(() -> TopicListing.print(session, selection));
            } else if (action.describe) {
                session.showMetadata(() ->
                        DescribedTopics.print(
                                session,
                                selection.require(session),
                                filter,
                                selection.topic != null));
            } else if (action.alter) {
                String typed = topicFor("--alter");
                new TopicAlteration(session, partitions)
                        .run(typed, selection.requireChangeable(session));
            } else {
                String typed = topicFor("--delete");
                TopicDeletion.run(session, typed, selection.requireChangeable(session));
            }
        }
        return ExitCode.OK;
    }

    private void check() {
        if (action.count() != 1) {
            throw CommandFailure.usage(
                            "exactly one of --create, --list, --describe, --alter, --delete,"
                                    + " --restore, --purge is required")
                    .next("kq topics --help");
        }
        undeletion.check(action);
        if (action.alter) {
            checkAlter();
        } else if (action.restore) {
            if (partitions.isUsed() || creation.ifNotExists) {
                throw CommandFailure.usage(
                        "--partitions, --replica-assignment and --if-not-exists do not apply to"
                                + " --restore");
            }
        } else if (!action.create && (partitions.isUsed() || creation.isUsed())) {
            throw CommandFailure.usage(
                    "--partitions, --replication-factor, --replica-assignment, --config and"
                            + " --if-not-exists require --create");
        }
        if (!action.describe && selection.isById()) {
            throw CommandFailure.usage("--topic-id requires --describe");
        }
        if (!action.describe && filter.isUsed()) {
            throw CommandFailure.usage("partition filters require --describe");
        }
    }

    private void checkAlter() {
        if (!creation.configs.isEmpty()) {
            throw CommandFailure.usage("--alter changes partitions; configs have their own command")
                    .next("kq configs --alter --topic T (with --add-config)");
        }
        if (creation.replicationFactor != null) {
            throw CommandFailure.usage("--alter adds partitions; replicas have their own command")
                    .next("kq reassign --help");
        }
        if (creation.ifNotExists || partitions.count == null) {
            throw CommandFailure.usage("--alter requires --partitions, the new total");
        }
    }

    private String topicFor(String verb) {
        @Nullable String topic = selection.topic;
        if (topic == null) {
            throw CommandFailure.usage(verb + " requires --topic");
        }
        return topic;
    }
}
