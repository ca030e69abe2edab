package io.kq.cli.mirror;

import io.kq.cli.failure.CommandFailure;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** What {@code create} and {@code reverse} copy. */
final class SelectionOptions {

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "REGEX",
            description = "Only topics that match. Repeatable.")
    List<String> topics = new ArrayList<>();

    @Option(
            names = "--exclude-topic",
            paramLabel = "REGEX",
            description = "Leave out topics. Repeatable.")
    List<String> excludedTopics = new ArrayList<>();

    @Option(
            names = "--group",
            paramLabel = "REGEX",
            description = "Only groups that match. Repeatable.")
    List<String> groups = new ArrayList<>();

    @Option(
            names = "--exclude-group",
            paramLabel = "REGEX",
            description = "Leave out groups. Repeatable.")
    List<String> excludedGroups = new ArrayList<>();

    @Option(
            names = "--skip",
            paramLabel = "PART",
            split = ",",
            description = "Leave out acls, quotas, schemas, users, group-configs or topic-configs.")
    List<String> skipped = new ArrayList<>();

    @Option(
            names = "--keep-deleted",
            description = "Apply this cluster's retention, not the source's deletions.")
    boolean keepDeleted;

    @Option(
            names = "--rate",
            paramLabel = "SIZE",
            description = "Bytes of backlog per second and broker, such as 50MiB.")
    String rate = "0";

    @Option(
            names = "--accept",
            paramLabel = "NAME",
            description = "Accept a difference in access, or widen the scope. Repeatable.")
    List<String> accepted = new ArrayList<>();

    @Option(names = "--replace", description = "Replace these options of an existing mirror.")
    boolean replace;

    @Option(names = "--dry-run", description = "List what would not arrive, and change nothing.")
    boolean dryRun;

    MirrorCommand.Create command(boolean reverse) {
        Set<MirrorSelection.Part> parts =
                skipped.stream().map(SelectionOptions::part).collect(Collectors.toSet());
        return new MirrorCommand.Create(
                new MirrorSelection(
                        topics,
                        excludedTopics,
                        groups,
                        excludedGroups,
                        parts,
                        keepDeleted,
                        rate(rate)),
                reverse,
                replace,
                dryRun,
                accepted);
    }

    private static MirrorSelection.Part part(String name) {
        try {
            return MirrorSelection.Part.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    "--skip takes acls, quotas, schemas, users, group-configs or topic-configs, not"
                            + " '"
                            + name
                            + "'");
        }
    }

    static long rate(String text) {
        try {
            return io.kq.protocol.config.Quantity.bytes(text);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage("--rate must be a size such as 50MiB, not '" + text + "'");
        }
    }
}
