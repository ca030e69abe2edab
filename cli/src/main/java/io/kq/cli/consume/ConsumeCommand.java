package io.kq.cli.consume;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.KafkaProperties;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.ClientProperties;
import io.kq.client.ConsumerConfig.Reset;
import io.kq.client.group.GroupConfig;
import io.kq.client.share.ShareConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kq consume}: a topic to standard output. Kafka's {@code kafka-console-consumer}. */
@Command(
        customSynopsis = "kq consume [--topic] T | --include REGEX [OPTIONS]",
        description = {
            "",
            "Print a topic's records as they arrive, until Ctrl-C. (kafka-console-consumer)",
            "With --group, the members share the partitions and resume from the group's",
            "committed offsets. Without it, no offsets are committed."
        },
        footer = {
            "",
            "Format of -f: %%t topic, %%p partition, %%o offset, %%k key, %%v value,",
            "%%T timestamp in ms, %%h headers, %%K and %%V sizes, %%%% percent, \\n \\t \\xNN.",
            "",
            "Examples:",
            "  kq consume --topic first_topic --from-beginning",
            "  kq consume first_topic --last 10",
            "  kq consume -t first_topic --group first-application-group",
            "  kq consume -t jobs --group workers --share",
            "  kq consume -t first_topic --since 10m --until-end -o jsonl",
            "  kq consume -t trucks --property print.key=true --property key.separator=:",
            "  kq consume -t trucks -f '%%t[%%p]@%%o %%k=%%v\\n'"
        })
public final class ConsumeCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nTopics:%n", order = 1)
    private Source source = new Source();

    @ArgGroup(validate = false, order = 2, heading = "%nConsumer group:%n")
    private Group group = new Group();

    @ArgGroup(validate = false, heading = "%nQueue:%n", order = 3)
    private ShareOptions share = new ShareOptions();

    @ArgGroup(validate = false, heading = "%nRange:%n", order = 4)
    private StartOptions start = new StartOptions();

    @ArgGroup(validate = false, heading = "%nOutput format:%n", order = 5)
    private Printing printing = new Printing();

    @ArgGroup(validate = false, heading = "%nConsumer settings:%n", order = 6)
    private Reading reading = new Reading();

    @Mixin private FormatterOptions formatter = new FormatterOptions();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** The topics. */
    static final class Source {
        @Option(
                names = {"-t", "--topic"},
                paramLabel = "T",
                description = "A topic.")
        @Nullable String topic;

        @Option(
                names = "--include",
                paramLabel = "REGEX",
                description = "All matching topics, including those created later.")
        @Nullable String include;
    }

    /** The group. */
    static final class Group {
        @Option(
                names = "--group",
                paramLabel = "G",
                description = {
                    "Read as a member of this consumer group.",
                    "With --from-beginning: partitions without a",
                    "committed offset start at the earliest."
                })
        @Nullable String id;
    }

    /** What a record looks like. */
    static final class Printing {
        @Option(
                names = {"--property", "--formatter-property"},
                paramLabel = "KEY=VALUE",
                description = {
                    "print.timestamp, print.partition, print.offset,",
                    "print.delivery, print.headers, print.key,",
                    "print.value: true or false;",
                    "key.separator=X (default: tab),",
                    "line.separator=X, null.literal=X,",
                    "key.deserializer=CLASS, value.deserializer=CLASS",
                    "Repeatable."
                })
        List<String> properties = new ArrayList<>();

        @Option(
                names = {"-f", "--format"},
                paramLabel = "FORMAT",
                description = "A format string, see below.")
        @Nullable String format;

        @Option(
                names = "--decode",
                description = "Print values as JSON, by their schemas in the registry.")
        boolean decodeValues;

        @Option(names = "--decode-keys", description = "The same for keys.")
        boolean decodeKeys;
    }

    /** Kafka's consumer settings. */
    static final class Reading {
        @Option(
                names = {"--consumer-property", "--command-property"},
                paramLabel = "KEY=VALUE",
                description = {
                    "A Kafka consumer setting, such as",
                    "auto.offset.reset=earliest. Repeatable."
                })
        List<String> properties = new ArrayList<>();

        @Option(
                names = "--isolation-level",
                paramLabel = "L",
                description = {
                    "read_uncommitted (default), or read_committed:",
                    "skip aborted records, and wait for open",
                    "transactions."
                })
        @Nullable String isolation;

        @Option(
                names = "--rack",
                paramLabel = "R",
                description = {"Read from replicas in this rack where possible", "(client.rack)."})
        @Nullable String rack;
    }

    public ConsumeCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        Map<String, String> typed =
                new LinkedHashMap<>(
                        KafkaProperties.parse("--consumer-property", reading.properties));
        if (reading.isolation != null) {
            // As in Kafka, the option overrides the setting.
            typed.put(ConsumerProperties.ISOLATION, reading.isolation);
        }
        if (reading.rack != null) {
            typed.put("client.rack", reading.rack);
        }
        if (shell.dialect().isKafka()) {
            start.readAsKafka();
        }
        start.check();
        StartOptions.rejectOffsetAsFormat(global.output());
        Pattern include = pattern();
        share.check(start, include != null);
        try (Session session =
                Session.open(
                        shell,
                        global,
                        typed,
                        OutputFormat.TABLE,
                        OutputFormat.JSON,
                        OutputFormat.JSONL)) {
            if (session.isKafkaTool() && start.timeoutMillis != null) {
                session.waiting().limitTo(Duration.ofMillis(start.timeoutMillis));
            }
            if (share.enabled) {
                work(session);
                return ExitCode.OK;
            }
            ConsumerProperties properties = ConsumerProperties.of(session);
            if (start.fromBeginning) {
                properties.requireNoOtherStart();
            }
            RecordWriter writer = writer(session);
            ConsumeRun.Source reads =
                    group(session, properties)
                            .map(member -> member(session, properties, member, include))
                            .orElseGet(() -> all(session, properties, include));
            if (awaitTopic(session)) {
                new ConsumeRun(session, reads, start, decoding(session, writer)).run();
                if (start.untilEnd && !start.saysWhere() && startsAtEnd(session)) {
                    session.notice(
                            "  next: it started at the end; add --from-beginning to read the stored"
                                    + " records");
                }
            }
        }
        return ExitCode.OK;
    }

    /** Whether neither a group's offsets nor a setting can give it an earlier start. */
    private boolean startsAtEnd(Session session) {
        ClientProperties properties = session.settings().properties();
        return group.id == null
                && properties.get("group.id").isEmpty()
                && properties.get("auto.offset.reset").orElse("latest").equals("latest");
    }

    private void work(Session session) {
        ShareConfig config =
                ConsumerProperties.share(session, group.id, String.valueOf(source.topic));
        RecordWriter writer = writer(session);
        if (awaitTopic(session)) {
            new ShareRun(session, config, start, share.outcome(), decoding(session, writer)).run();
        }
    }

    /**
     * Kafka's consumers take a missing topic for an empty one. False if {@code --timeout-ms} has
     * passed.
     */
    private boolean awaitTopic(Session session) {
        if (source.topic == null || session.waiting().forTopic(source.topic)) {
            return true;
        }
        session.notice("Processed a total of 0 messages");
        return false;
    }

    private RecordWriter decoding(Session session, RecordWriter writer) {
        return printing.decodeKeys || printing.decodeValues
                ? new DecodedRecords(session, writer, printing.decodeKeys, printing.decodeValues)
                : writer;
    }

    /**
     * A file that serves every command may name a group, though these options choose the start
     * themselves.
     */
    private Optional<GroupConfig> group(Session session, ConsumerProperties properties) {
        Optional<GroupConfig> member = properties.group(group.id);
        if (member.isPresent() && group.id == null && start.excludesGroup()) {
            session.warn(
                    "'group.id' has no effect with --partition, --offset, --last or --since: no"
                            + " offsets are committed.");
            return Optional.empty();
        }
        return member;
    }

    private ConsumeRun.Source member(
            Session session,
            ConsumerProperties properties,
            GroupConfig member,
            @Nullable Pattern include) {
        start.checkForGroup();
        Reset reset = start.fromBeginning ? Reset.EARLIEST : Reset.LATEST;
        return Sources.member(session, properties.config(reset), member, source.topic, include);
    }

    private ConsumeRun.Source all(
            Session session, ConsumerProperties properties, @Nullable Pattern include) {
        // An offset that is gone is an error only where that very offset was asked for.
        Reset reset = start.isExact() ? Reset.NONE : Reset.EARLIEST;
        return Sources.all(
                session,
                properties.config(reset),
                new Assignment.Wanted(source.topic, include, start.partition, from(session)));
    }

    /** As in Kafka, whose console consumer has no committed offset to start from either. */
    private Start from(Session session) {
        return start.saysWhere()
                ? start.start(shell.terminal().clock())
                : new Start.At(ConsumerProperties.start(session));
    }

    private @Nullable Pattern pattern() {
        String include = source.include;
        if ((source.topic == null) == (include == null)) {
            throw CommandFailure.usage("one of --topic and --include is required")
                    .next("kq consume --help");
        }
        if (include != null && start.partition != null) {
            throw CommandFailure.usage("--partition requires --topic");
        }
        try {
            return include == null ? null : Pattern.compile(include.replace(',', '|'));
        } catch (PatternSyntaxException e) {
            throw CommandFailure.usage(
                    "--include: '" + include + "' is not a valid regular expression");
        }
    }

    private RecordWriter writer(Session session) {
        OutputFormat format = session.format();
        Map<String, String> properties = formatter.properties(session, printing.properties);
        Optional<RecordWriter> builtIn = formatter.builtIn();
        if (builtIn.isPresent()) {
            if (format.isJson() || printing.format != null) {
                throw CommandFailure.usage("--formatter cannot be combined with -f or -o json");
            }
            return builtIn.get();
        }
        boolean plain = properties.isEmpty() && printing.format == null;
        if (format.isJson()) {
            if (!plain) {
                throw CommandFailure.usage("-o json cannot be combined with -f or --property");
            }
            return new JsonRecords(format == OutputFormat.JSON);
        }
        if (printing.format != null) {
            if (!properties.isEmpty()) {
                throw CommandFailure.usage("-f cannot be combined with --property");
            }
            return new FormatString(printing.format);
        }
        return new KafkaLines(
                properties,
                session.dialect(),
                formatter.skipOnError ? Optional.of(session::warn) : Optional.empty());
    }
}
