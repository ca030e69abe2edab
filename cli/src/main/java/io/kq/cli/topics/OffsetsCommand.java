package io.kq.cli.topics;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Moment;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.Terminal;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.TierOffset;
import io.kq.client.admin.TopicDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.TopicPartition;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq offsets}: where partitions begin and end. Kafka's {@code kafka-get-offsets}. */
@Command(
        customSynopsis = "kq offsets [--topic T] [--time TIME] [OPTIONS]",
        description = {
            "",
            "Print offsets of partitions as TOPIC:PARTITION:OFFSET. (kafka-get-offsets)"
        },
        footer = {
            "",
            "Partitions that have no such offset are omitted.",
            "",
            "Examples:",
            "  kq offsets --topic first_topic",
            "  kq offsets --topic first_topic --time earliest",
            "  kq offsets --time 2026-11-22T10:00:00Z -o json"
        })
public final class OffsetsCommand implements Callable<Integer> {

    /** Fits into one message, also with the longest topic names. */
    private static final int BATCH_PARTITIONS_MAX = 10_000;

    /** By text, so that partition 10 comes before partition 2. */
    private static final Comparator<Map.Entry<TopicPartition, Long>> KAFKA_ORDER =
            Comparator.comparing(one -> one.getKey().topic() + "-" + one.getKey().partition());

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** What is asked for. */
    static final class Options {
        @Option(
                names = {"-t", "--topic"},
                paramLabel = "T",
                description = "A topic's name, or a regular expression. Default: all.")
        @Nullable String topic;

        @Option(names = "--partitions", paramLabel = "0,1", description = "Only these partitions.")
        @Nullable String partitions;

        @Option(
                names = "--topic-partitions",
                paramLabel = "T:P,...",
                description = "In place of both: a:0,b:1-3. A range excludes its end.")
        @Nullable String topicPartitions;

        @Option(
                names = "--time",
                paramLabel = "TIME",
                description =
                        "latest or -1, earliest or -2, max-timestamp or -3, earliest-local or -4,"
                                + " latest-tiered or -5, earliest-pending-upload or -6,"
                                + " milliseconds since 1970, or a date and time. Default: latest.")
        String time = "latest";

        @Option(names = "--exclude-internal-topics", description = "Exclude internal topics.")
        boolean excludeInternal;
    }

    /** How the offsets of {@code --time} are found. */
    private interface Lookup {
        CompletableFuture<Map<TopicPartition, Long>> find(
                KqAdmin admin, Set<TopicPartition> partitions);
    }

    public OffsetsCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        Lookup lookup = lookup(options.time);
        Predicate<TopicPartition> wanted = wanted();
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            TopicSelection selection = new TopicSelection();
            selection.topic = options.topic;
            selection.excludeInternal = options.excludeInternal;
            Iterator<TopicPartition> asked =
                    selection
                            .require(session)
                            .flatMap(OffsetsCommand::partitionsOf)
                            .filter(wanted)
                            .iterator();
            if (!asked.hasNext() && (options.topicPartitions != null || session.isKafkaTool())) {
                throw CommandFailure.of(
                                ErrorCode.PARTITION_NOT_FOUND,
                                options.topicPartitions == null
                                        ? "No partition matches."
                                        : "No partition matches '" + options.topicPartitions + "'.")
                        .next("kq topics --describe");
            }
            Stream<Map.Entry<TopicPartition, Long>> found =
                    batches(asked)
                            .map(batch ->
                                    new TreeMap<>(
                                            session.await(lookup.find(session.admin(), batch))))
                            .flatMap(offsets -> offsets.entrySet().stream())
                            .filter(offset -> offset.getValue() >= 0);
            print(session, session.isKafkaTool() ? found.sorted(KAFKA_ORDER) : found);
        }
        return ExitCode.OK;
    }

    private static Stream<TopicPartition> partitionsOf(TopicDescription topic) {
        return topic.partitions().stream()
                .map(one -> new TopicPartition(topic.name(), one.index()));
    }

    private static Stream<Set<TopicPartition>> batches(Iterator<TopicPartition> partitions) {
        return Stream.iterate(
                batch(partitions), batch -> !batch.isEmpty(), previous -> batch(partitions));
    }

    private static Set<TopicPartition> batch(Iterator<TopicPartition> partitions) {
        Set<TopicPartition> batch = new HashSet<>();
        while (batch.size() < BATCH_PARTITIONS_MAX && partitions.hasNext()) {
            batch.add(partitions.next());
        }
        return batch;
    }

    private Predicate<TopicPartition> wanted() {
        if (options.topicPartitions == null) {
            boolean unset = shell.dialect().isKafka() && "".equals(options.partitions);
            Set<Integer> numbers = partitions(unset ? null : options.partitions);
            return partition -> numbers.isEmpty() || numbers.contains(partition.partition());
        }
        if (options.topic != null || options.partitions != null) {
            throw CommandFailure.usage(
                    "--topic-partitions cannot be combined with --topic or --partitions");
        }
        return TopicPartitionFilter.parse(options.topicPartitions);
    }

    private Lookup lookup(String time) {
        return switch (time) {
            case "latest", "-1" -> at(Position.LATEST);
            case "earliest", "-2" -> at(Position.EARLIEST);
            case "max-timestamp", "-3" -> KqAdmin::listMaxTimestampOffsets;
            case "earliest-local", "-4" -> at(TierOffset.EARLIEST_LOCAL);
            case "latest-tiered", "-5" -> at(TierOffset.LATEST_TIERED);
            case "earliest-pending-upload", "-6" -> at(TierOffset.EARLIEST_PENDING_UPLOAD);
            default -> at(Position.timestamp(millis(time)));
        };
    }

    /** Kafka's tool also takes a number for milliseconds if it looks like another unit. */
    private long millis(String time) {
        return shell.dialect().isKafka() && time.matches("\\d{1,18}")
                ? Long.parseLong(time)
                : Moment.parseMillis("--time", time);
    }

    private static Lookup at(Position position) {
        return (admin, partitions) ->
                admin.listOffsets(
                        partitions.stream().collect(Collectors.toMap(one -> one, one -> position)));
    }

    private static Lookup at(TierOffset offset) {
        return (admin, partitions) -> admin.listTierOffsets(partitions, offset);
    }

    private static Set<Integer> partitions(@Nullable String list) {
        Set<Integer> partitions = new HashSet<>();
        for (String part : list == null ? List.<String>of() : List.of(list.split(",", -1))) {
            try {
                partitions.add(Integer.parseInt(part.strip()));
            } catch (NumberFormatException e) {
                throw CommandFailure.usage(
                        "--partitions: '" + list + "' is not a list such as 0,1,2");
            }
        }
        return partitions;
    }

    private static void print(Session session, Stream<Map.Entry<TopicPartition, Long>> offsets) {
        Terminal terminal = session.terminal();
        switch (session.format()) {
            case JSON, JSONL ->
                    session.printJson(
                            "offsets",
                            offsets,
                            (json, one) -> write(json, one.getKey(), one.getValue()));
            case TABLE, WIDE, NAME ->
                    offsets.forEach(one ->
                            terminal.println(
                                    one.getKey().topic()
                                            + ":"
                                            + one.getKey().partition()
                                            + ":"
                                            + one.getValue()));
        }
    }

    private static void write(JsonText json, TopicPartition partition, long offset) {
        json.beginObject();
        json.name("topic").value(partition.topic());
        json.name("partition").value(partition.partition());
        json.name("offset").value(offset);
        json.endObject();
    }
}
