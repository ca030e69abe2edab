package io.kq.cli.consume;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Moment;
import io.kq.client.KqConsumer.Position;
import io.kq.runtime.Clock;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where reading starts and when it ends. */
final class StartOptions {

    /** The search keeps an offset and a timestamp for each. */
    private static final int LAST_MAX = 1_000_000;

    @Option(
            names = "--from-beginning",
            description = "Start at the earliest offset. Default: only new records.")
    boolean fromBeginning;

    @Option(names = "--partition", paramLabel = "N", description = "Only this partition.")
    @Nullable Integer partition;

    @Option(
            names = "--offset",
            paramLabel = "N",
            description =
                    "With --partition: an offset, earliest or latest. -N starts N offsets before"
                            + " the end of each partition.")
    @Nullable String offset;

    @Option(
            names = {"-n", "--last"},
            paramLabel = "N",
            description = "Print the N newest records of all partitions together, and exit.")
    @Nullable Integer last;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start this long ago (10m), or at this time (RFC 3339).")
    @Nullable String since;

    @Option(
            names = "--until-end",
            description = "Exit at the end offsets seen when the command starts.")
    boolean untilEnd;

    @Option(
            names = "--max-messages",
            paramLabel = "N",
            description = "Exit after this many records.")
    @Nullable Long maxMessages;

    @Option(
            names = "--timeout-ms",
            paramLabel = "MS",
            description = "Exit if no record arrives for this long.")
    @Nullable Long timeoutMillis;

    /** Kafka's tools take these negative limits for none, and an offset's name in any case. */
    void readAsKafka() {
        if (maxMessages != null && maxMessages == -1) {
            maxMessages = null;
        }
        if (timeoutMillis != null && timeoutMillis < 0) {
            timeoutMillis = null;
        }
        if (offset != null) {
            offset = offset.toLowerCase(Locale.ROOT);
        }
    }

    /** Refuses what contradicts itself. */
    void check() {
        if (partition != null && partition < 0) {
            throw CommandFailure.usage("--partition must be at least 0");
        }
        if (offset != null && partition == null && !isFromEnd()) {
            throw CommandFailure.usage("--offset requires --partition");
        }
        int starts = (fromBeginning ? 1 : 0) + (offset != null ? 1 : 0) + (since != null ? 1 : 0);
        if (starts > 1) {
            throw CommandFailure.usage("specify only one of --from-beginning, --offset, --since");
        }
        if (last != null && starts > 0) {
            throw CommandFailure.usage(
                            "--last cannot be combined with --from-beginning, --offset or --since")
                    .next("--max-messages limits the records from such a start");
        }
        if (last != null && (last < 0 || last > LAST_MAX)) {
            throw CommandFailure.usage("--last must be between 0 and " + LAST_MAX);
        }
        if (maxMessages != null && maxMessages < 0) {
            throw CommandFailure.usage("--max-messages must be at least 0");
        }
        if (timeoutMillis != null && timeoutMillis < 0) {
            throw CommandFailure.usage("--timeout-ms must be at least 0");
        }
    }

    /** Refuses what a group decides itself. */
    void checkForGroup() {
        if (partition != null) {
            throw CommandFailure.usage(
                    "--partition cannot be combined with --group: the group assigns the"
                            + " partitions");
        }
        if (last != null || isFromEnd()) {
            throw CommandFailure.usage(
                    "--last and --offset cannot be combined with --group: a group resumes from its"
                            + " committed offsets");
        }
        if (since != null) {
            throw CommandFailure.usage(
                            "--since cannot be combined with --group: a group resumes from its"
                                    + " committed offsets")
                    .next(
                            "kq groups --reset-offsets --group G --topic T (with --to-datetime or"
                                    + " --by-duration)");
        }
    }

    /** In kcat and rpk, {@code -o} is the offset to start at. */
    static void rejectOffsetAsFormat(@Nullable String output) {
        if (output != null && output.matches("start|beginning|end|stored|[+-]?\\d+|s?@.+")) {
            throw CommandFailure.usage(
                            "-o selects the output format, not the offset '" + output + "'")
                    .next("choose the start with --from-beginning, --offset, --since or --last");
        }
    }

    /** Whether an option tells where to start. */
    boolean saysWhere() {
        return fromBeginning || offset != null || since != null || last != null;
    }

    /** Whether an option chooses partitions or offsets in a way that a group cannot. */
    boolean excludesGroup() {
        return partition != null || since != null || last != null || isFromEnd();
    }

    /** Whether the run ends at the end offsets that it sees at its start. */
    boolean stopsAtEnd() {
        return untilEnd || last != null;
    }

    private boolean isFromEnd() {
        return offset != null && offset.matches("-\\d{1,18}");
    }

    /** Whether a certain offset was asked for, and nothing else will do. */
    boolean isExact() {
        return offset != null
                && !isFromEnd()
                && !offset.equals("earliest")
                && !offset.equals("latest");
    }

    Start start(Clock clock) {
        if (last != null) {
            return new Start.Last(last);
        }
        return offset != null && isFromEnd()
                ? new Start.BeforeEnd(-Long.parseLong(offset))
                : new Start.At(position(clock));
    }

    private Position position(Clock clock) {
        if (fromBeginning) {
            return Position.EARLIEST;
        }
        if (since != null) {
            return Position.timestamp(moment(since, clock));
        }
        String at = offset;
        if (at == null || at.equals("latest")) {
            return Position.LATEST;
        }
        if (at.equals("earliest")) {
            return Position.EARLIEST;
        }
        try {
            long number = Long.parseLong(at);
            if (number >= 0) {
                return Position.offset(number);
            }
        } catch (NumberFormatException e) {
            // Said below.
        }
        throw CommandFailure.usage("--offset: '" + at + "' is not a number, earliest or latest");
    }

    /** A number with a unit is how long ago, all else a point in time. */
    private static long moment(String text, Clock clock) {
        if (Moment.isDuration(text)) {
            return Moment.ago("--since", text, clock.epochMillis());
        }
        return Moment.parse("--since", text);
    }
}
