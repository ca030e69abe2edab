package io.kq.cli.produce;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.DidYouMean;
import io.kq.cli.shell.KafkaProperties;
import io.kq.cli.shell.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How a line becomes a record: the properties of Kafka's {@code LineMessageReader}. */
final class InputOptions {

    private static final Set<String> KNOWN =
            Set.of(
                    "parse.key",
                    "key.separator",
                    "parse.headers",
                    "headers.delimiter",
                    "headers.separator",
                    "headers.key.separator",
                    "null.marker",
                    "ignore.error");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([nrt0\\\\]|x[0-7]\\p{XDigit})");

    @Option(
            names = "--input-format",
            paramLabel = "F",
            description = "lines, or jsonl as printed by kq consume -o jsonl. Default: lines.")
    String inputFormat = "lines";

    @Option(
            names = {"--property", "--reader-property"},
            paramLabel = "KEY=VALUE",
            description = {
                "parse.key=true",
                "key.separator=X (default: tab)",
                "parse.headers=true, headers.delimiter=X,",
                "headers.separator=X, headers.key.separator=X",
                "null.marker=X, ignore.error=true",
                "Repeatable."
            })
    List<String> properties = new ArrayList<>();

    @Option(
            names = "--key-separator",
            paramLabel = "X",
            description = {
                "The same as parse.key=true and",
                "key.separator=X. Takes \\t and \\xNN."
            })
    @Nullable String keySeparator;

    @Option(
            names = "--raw",
            description = {
                "Keep every byte but the LF that ends a line.",
                "Default: CRLF and a byte order mark are removed,",
                "and UTF-16 becomes UTF-8."
            })
    boolean raw;

    @Option(
            names = "--reader-config",
            paramLabel = "FILE",
            description = "A properties file with values for --property.")
    @Nullable Path file;

    /** Whether records may be any bytes, so that those that are not text cause only a warning. */
    boolean isPlain() {
        return inputFormat.equals("lines");
    }

    /** The format that the options ask for. */
    RecordFormat format(Destination to, Session session) {
        Consumer<String> warnings = session::warn;
        Map<String, String> asked = new LinkedHashMap<>();
        if (file != null) {
            asked.putAll(KafkaProperties.load(file, KafkaProperties::isPunctuation, warnings));
        }
        asked.putAll(KafkaProperties.parse("--property", properties));
        KafkaProperties.dropUnknown(session, asked, KNOWN::contains);
        if (to.keepPartitions() && (isPlain() || to.partition() >= 0)) {
            throw CommandFailure.usage(
                    "--keep-partitions requires --input-format jsonl, and no --partition");
        }
        for (String property : asked.keySet()) {
            if (!KNOWN.contains(property)) {
                throw CommandFailure.usage("unknown property '" + property + "' of --property")
                        .didYouMean(DidYouMean.among(KNOWN, property));
            }
        }
        return switch (inputFormat) {
            case "jsonl" -> {
                if (!asked.isEmpty() || keySeparator != null || raw) {
                    throw CommandFailure.usage(
                            "--property, --key-separator and --raw require --input-format lines");
                }
                yield new JsonLines(to, warnings);
            }
            case "lines" -> {
                warnOfIneffective(asked, warnings);
                yield new PlainLines(layout(to.topic(), to.partition(), to.key(), asked));
            }
            default ->
                    throw CommandFailure.usage(
                            "--input-format: '" + inputFormat + "' is not lines or jsonl");
        };
    }

    private PlainLines.Layout layout(
            String topic, int partition, byte @Nullable [] key, Map<String, String> asked) {
        boolean parseKey = flag(asked, "parse.key") || keySeparator != null;
        if (parseKey && key != null) {
            throw CommandFailure.usage("--key cannot be combined with parse.key");
        }
        String separator =
                keySeparator != null
                        ? unescaped(keySeparator)
                        : asked.getOrDefault("key.separator", "\t");
        PlainLines.HeaderLayout headers = null;
        if (flag(asked, "parse.headers")) {
            headers =
                    new PlainLines.HeaderLayout(
                            filled(asked, "headers.key.separator", ":"),
                            filled(asked, "headers.separator", ","),
                            filled(asked, "headers.delimiter", "\t"));
        }
        if (parseKey && separator.isEmpty()) {
            throw CommandFailure.usage("key.separator is empty");
        }
        return new PlainLines.Layout(
                topic,
                partition,
                key,
                parseKey ? separator : null,
                headers,
                asked.getOrDefault("null.marker", ""),
                flag(asked, "ignore.error"));
    }

    /** As in Kafka's tool, a separator alone does not turn parsing on. */
    private void warnOfIneffective(Map<String, String> asked, Consumer<String> warnings) {
        boolean parseKey = flag(asked, "parse.key");
        for (String property : asked.keySet()) {
            boolean isOverridden =
                    property.equals("key.separator") || (property.equals("parse.key") && !parseKey);
            if (isOverridden && keySeparator != null) {
                warnings.accept(property + " has no effect beside --key-separator.");
            } else if (property.equals("key.separator") && !parseKey) {
                warnings.accept("key.separator has no effect without parse.key=true.");
            } else if (property.startsWith("headers.") && !flag(asked, "parse.headers")) {
                warnings.accept(property + " has no effect without parse.headers=true.");
            }
        }
    }

    /** The escapes of {@code kq consume -f}, for ASCII. Any other backslash stays. */
    private static String unescaped(String separator) {
        return ESCAPE.matcher(separator)
                .replaceAll(escape -> {
                    String code = escape.group(1);
                    char character =
                            code.length() > 1
                                    ? (char) Integer.parseInt(code.substring(1), 16)
                                    : "\n\r\t\0\\".charAt("nrt0\\".indexOf(code));
                    return Matcher.quoteReplacement(String.valueOf(character));
                });
    }

    private static String filled(Map<String, String> asked, String property, String otherwise) {
        String value = asked.getOrDefault(property, otherwise);
        if (value.isEmpty()) {
            throw CommandFailure.usage(property + " is empty");
        }
        return value;
    }

    private static boolean flag(Map<String, String> asked, String property) {
        String value = asked.getOrDefault(property, "false").strip();
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw CommandFailure.usage(property + ": '" + value + "' is not true or false");
        }
        return value.equalsIgnoreCase("true");
    }
}
