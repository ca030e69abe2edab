package io.kq.cli.groups;

import io.kq.cli.failure.CommandFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where offsets are reset to, and whether they are. */
final class ResetOptions {

    @Option(names = "--to-earliest", description = "The earliest offset.")
    boolean toEarliest;

    @Option(names = "--to-latest", description = "The end offset.")
    boolean toLatest;

    @Option(names = "--to-current", description = "The current offset, for use with --export.")
    boolean toCurrent;

    @Option(names = "--to-offset", paramLabel = "N", description = "This offset.")
    @Nullable Long toOffset;

    @Option(
            names = "--shift-by",
            paramLabel = "N",
            description = "Shift by this many offsets; negative moves back.")
    @Nullable Long shiftBy;

    @Option(
            names = "--to-datetime",
            paramLabel = "TIME",
            description = "The first record at or after this time (RFC 3339).")
    @Nullable String toDatetime;

    @Option(
            names = "--by-duration",
            paramLabel = "D",
            description = "The same, this long ago: 2h, or PT2H.")
    @Nullable String byDuration;

    @Option(
            names = "--from-file",
            paramLabel = "FILE",
            description = "Offsets from a CSV file: [group,]topic,partition,offset.")
    @Nullable Path fromFile;

    @Option(names = "--dry-run", description = "Only show the new offsets. The default.")
    boolean dryRun;

    @Option(names = "--execute", description = "Apply the reset.")
    boolean execute;

    @Option(names = "--export", description = "Print lines for --from-file instead of a table.")
    boolean export;

    boolean isUsed() {
        return !targets().isEmpty() || dryRun || execute || export;
    }

    private List<String> targets() {
        List<String> targets = new ArrayList<>();
        add(targets, toEarliest, "--to-earliest");
        add(targets, toLatest, "--to-latest");
        add(targets, toCurrent, "--to-current");
        add(targets, toOffset != null, "--to-offset");
        add(targets, shiftBy != null, "--shift-by");
        add(targets, toDatetime != null, "--to-datetime");
        add(targets, byDuration != null, "--by-duration");
        add(targets, fromFile != null, "--from-file");
        return targets;
    }

    private static void add(List<String> all, boolean used, String name) {
        if (used) {
            all.add(name);
        }
    }

    /** Refuses what contradicts itself. */
    void check() {
        List<String> targets = targets();
        if (targets.size() != 1) {
            throw CommandFailure.usage(
                    targets.isEmpty()
                            ? "--reset-offsets requires a target: --to-earliest, --to-latest,"
                                    + " --to-offset, --shift-by, --to-datetime, --by-duration,"
                                    + " --to-current or --from-file"
                            : "specify only one of " + String.join(", ", targets));
        }
        if (dryRun && execute) {
            throw CommandFailure.usage("--dry-run cannot be combined with --execute");
        }
        if (toOffset != null && toOffset < 0) {
            throw CommandFailure.usage("--to-offset must be at least 0");
        }
    }
}
