package io.kq.cli.partitions;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.files.PartitionFile;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.protocol.TopicPartition;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq leaders --elect}. Kafka's {@code kafka-leader-election}. */
@Command(
        customSynopsis = "kq leaders --elect --election-type TYPE [--topic T | ...] [OPTIONS]",
        description = {
            "",
            "Elect partition leaders. (kafka-leader-election)",
            "",
            "preferred: the first replica becomes the leader if it is in sync. No data is",
            "lost. The cluster does this automatically some time after a broker returns.",
            "unclean: for partitions without a leader. The live replica with the newest log",
            "becomes the leader. Acknowledged records that it lacks ARE LOST.",
            "If possible, start the brokers that have those records first.",
            "",
            "Examples:",
            "  kq leaders --elect --election-type preferred --all-topic-partitions",
            "  kq leaders --elect --election-type preferred --topic first_topic",
            "  kq leaders --elect --election-type unclean --topic first_topic --partition 2"
        })
public final class LeadersCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** What is asked for. */
    static final class Options {
        @Option(names = "--elect", description = "Elect leaders.")
        boolean elect;

        @Option(
                names = "--election-type",
                paramLabel = "TYPE",
                description = "preferred or unclean.")
        @Nullable String type;

        @Option(
                names = {"-t", "--topic"},
                paramLabel = "T",
                description = "Partitions of this topic.")
        @Nullable String topic;

        @Option(
                names = "--partition",
                paramLabel = "N",
                description = "With --topic: only this partition.")
        @Nullable Integer partition;

        @Option(names = "--all-topic-partitions", description = "All partitions of all topics.")
        boolean all;

        @Option(
                names = "--path-to-json-file",
                paramLabel = "FILE",
                description =
                        "Partitions from a file in Kafka's format:"
                                + " {\"partitions\":[{\"topic\":\"t\",\"partition\":0}]}.")
        @Nullable Path file;
    }

    public LeadersCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        boolean unclean = check();
        List<TopicPartition> named =
                options.file == null ? List.of() : PartitionFile.read(options.file);
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            LeaderElections elections = new LeaderElections(session);
            List<TopicPartition> asked = named.isEmpty() ? ofTopic(session) : named;
            if (unclean) {
                elections.uncleanly(asked, options.all);
            } else {
                elections.preferred(asked);
            }
        }
        return ExitCode.OK;
    }

    private boolean check() {
        if (!options.elect) {
            throw CommandFailure.usage("--elect is required");
        }
        int ways = (options.topic == null ? 0 : 1) + (options.file == null ? 0 : 1);
        if (ways + (options.all ? 1 : 0) != 1) {
            throw CommandFailure.usage(
                    "one of --topic, --all-topic-partitions, --path-to-json-file is required");
        }
        if (options.partition != null && (options.topic == null || options.partition < 0)) {
            throw CommandFailure.usage("--partition must be at least 0 and requires --topic");
        }
        String type = options.type;
        if (type == null) {
            throw CommandFailure.usage("--election-type is required: preferred or unclean");
        }
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "preferred" -> false;
            case "unclean" -> true;
            default ->
                    throw CommandFailure.usage(
                            "--election-type: '" + type + "' is neither preferred nor unclean");
        };
    }

    /** Empty: all that there are. */
    private List<TopicPartition> ofTopic(Session session) {
        String topic = options.topic;
        if (topic == null) {
            return List.of();
        }
        int count = PartitionLookup.topic(session, topic).partitions().size();
        Integer partition = options.partition;
        if (partition != null) {
            return List.of(PartitionLookup.existing(topic, partition, count));
        }
        return IntStream.range(0, count).mapToObj(i -> new TopicPartition(topic, i)).toList();
    }
}
