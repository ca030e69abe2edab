package io.kq.cli;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The options of kcat and rpk. kq accepts those that it has under another name, and explains
 * others.
 */
final class OtherToolOptions {

    private static final String PRODUCE = "kq produce";
    private static final String CONSUME = "kq consume";

    private static final Map<String, String> OWN_NAMES =
            Map.ofEntries(
                    entry("-k", "--key"),
                    entry("-K", "--key-separator"),
                    entry("-p", "--partition"),
                    entry("-z", "--compression-codec"),
                    entry("-g", "--group"),
                    entry("-G", "--group"),
                    entry("-e", "--until-end"),
                    entry("-c", "--max-messages"),
                    entry("--acks", "--request-required-acks"),
                    entry("--allow-auto-topic-creation", "--auto-create"),
                    entry("--brokers", "--bootstrap-server"),
                    entry("--compression", "--compression-codec"),
                    entry("--num", "--max-messages"));

    private static final String LAYOUT = "lay out each record with -f, such as -f '%o %k:%s\\n'";
    private static final String INPUT =
            "each line is a record; split it with --key-separator, or use --input-format jsonl";
    private static final String TOMBSTONES = "write null values with --property null.marker=TEXT";
    private static final String DECODE = "decode records with their schemas with --decode";
    private static final String PATTERN = "select topics by pattern with --include REGEX";

    private static final Map<String, String> ADVICE_FOR_BOTH =
            Map.of(
                    "-P", "omit -P; the command is kq produce",
                    "-C", "omit -C; the command is kq consume",
                    "-L", "kq topics --describe",
                    "-Q", "kq offsets --topic T",
                    "-X", "use --command-property KEY=VALUE, with the names of Kafka's Java client",
                    "-F", "use --command-config FILE",
                    "-m", "use --request-timeout",
                    "-d", "use -v");

    private static final Map<String, Map<String, String>> ADVICE_BY_COMMAND =
            Map.of(
                    PRODUCE,
                    Map.of(
                            "-l", "records come from standard input: kq produce TOPIC < FILE",
                            "-c", "limit the input: head -n COUNT FILE | kq produce TOPIC",
                            "-T", "copy the input with tee",
                            "-D", INPUT,
                            "-f", INPUT,
                            "--format", INPUT,
                            "-Z", TOMBSTONES,
                            "--tombstone", TOMBSTONES,
                            "--schema-id", "encode values with --value-subject SUBJECT"),
                    CONSUME,
                    Map.ofEntries(
                            entry("-J", "use -o jsonl"),
                            entry("-K", LAYOUT),
                            entry("-D", LAYOUT),
                            entry("-O", LAYOUT),
                            entry("--meta-only", LAYOUT),
                            entry("-Z", "show null values with --property null.literal=NULL"),
                            entry("-s", DECODE),
                            entry("--use-schema-registry", DECODE),
                            entry("-r", DECODE + ", or " + PATTERN),
                            entry("--regex", PATTERN),
                            entry("--read-committed", "use --isolation-level read_committed")));

    private OtherToolOptions() {}

    /**
     * Translates an argument, if the command has the same option under another name.
     *
     * @param options the names of the command's options
     */
    static String inOwnSpelling(String command, Set<String> options, String argument) {
        // kcat's users attach the separator, as in -K: or -K=.
        boolean isAttached = argument.startsWith("-K") && argument.length() > 2;
        String name = isAttached ? "-K" : argument.split("=", 2)[0];
        String own = OWN_NAMES.get(name);
        if (!handlesRecords(command)
                || own == null
                || !options.contains(own)
                || options.contains(name)) {
            return argument;
        }
        return own + (isAttached ? "=" : "") + argument.substring(name.length());
    }

    /** What to use in place of an option that the command lacks. */
    static Optional<String> advice(String command, String option) {
        // kcat's users attach values, as in -Xacks=1.
        String name = option.matches("-[A-Z].+") ? option.substring(0, 2) : option;
        return Optional.ofNullable(ADVICE_BY_COMMAND.getOrDefault(command, Map.of()).get(name))
                .or(() ->
                        Optional.ofNullable(
                                handlesRecords(command) ? ADVICE_FOR_BOTH.get(name) : null));
    }

    private static boolean handlesRecords(String command) {
        return command.equals(PRODUCE) || command.equals(CONSUME);
    }
}
