package io.kq.cli.configs;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.KafkaProperties;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What {@code --alter} shall change. */
final class ChangeOptions {

    @Option(
            names = "--add-config",
            paramLabel = "K=V[,...]",
            description =
                    "Configs to set. Put a value with commas in brackets:"
                            + " cleanup.policy=[compact,delete].")
    List<String> added = new ArrayList<>();

    @Option(
            names = "--add-config-file",
            paramLabel = "FILE",
            description = "Set the configs in a properties file.")
    @Nullable Path file;

    @Option(
            names = "--delete-config",
            paramLabel = "K[,...]",
            description = "Reset these configs to their defaults.")
    List<String> deleted = new ArrayList<>();

    @Option(names = "--dry-run", description = "Validate without changing anything.")
    boolean dryRun;

    /** The file's content. It is read once, because it may be a pipe. */
    private @Nullable Map<String, String> loaded;

    private final List<String> warnings = new ArrayList<>();

    boolean isUsed() {
        return !added.isEmpty() || file != null || !deleted.isEmpty() || dryRun;
    }

    /** By name; empty: back to the default. */
    Map<String, Optional<String>> all() {
        Map<String, Optional<String>> changes = new TreeMap<>();
        fromFile()
                .forEach((k, v) ->
                        changes.put(
                                isScram(k) ? k.toUpperCase(Locale.ROOT) : k,
                                Optional.of(v.strip())));
        for (String list : added) {
            KafkaProperties.parse("--add-config", pairs(list))
                    .forEach((k, v) -> changes.put(k, Optional.of(withoutBrackets(v))));
        }
        for (String list : deleted) {
            for (String key : list.split(",", -1)) {
                if (changes.put(key.strip(), Optional.empty()) != null) {
                    throw CommandFailure.usage(
                            "'" + key.strip() + "' cannot be both set and deleted");
                }
            }
        }
        if (changes.isEmpty()) {
            throw CommandFailure.usage("--alter requires --add-config or --delete-config");
        }
        return changes;
    }

    /** The lines of the file that later ones override. */
    List<String> warnings() {
        var _ = fromFile();
        return warnings;
    }

    private Map<String, String> fromFile() {
        if (loaded == null) {
            loaded =
                    file == null
                            ? Map.of()
                            : KafkaProperties.load(file, ChangeOptions::isScram, warnings::add);
        }
        return loaded;
    }

    private static boolean isScram(String key) {
        return key.startsWith("scram-");
    }

    /** Splits at the commas that are not in brackets. */
    private static List<String> pairs(String list) {
        List<String> pairs = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < list.length(); i++) {
            char c = list.charAt(i);
            depth += c == '[' ? 1 : c == ']' ? -1 : 0;
            if (c == ',' && depth == 0) {
                pairs.add(list.substring(start, i));
                start = i + 1;
            }
        }
        if (depth != 0) {
            throw CommandFailure.usage("--add-config: '" + list + "' has an unclosed bracket");
        }
        // Scripts that build the list in a loop end it with a comma.
        if (start < list.length() || pairs.isEmpty()) {
            pairs.add(list.substring(start));
        }
        return pairs;
    }

    private static String withoutBrackets(String value) {
        return value.startsWith("[") && value.endsWith("]")
                ? value.substring(1, value.length() - 1)
                : value;
    }
}
