package io.kq.cli.dev;

import io.kq.cli.shell.Shell;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code kq server backup} and {@code restore}: what is done with the disks of a node that does not
 * run. Like {@link ServerCommand}, these answer {@code --help} only.
 */
public final class StoppedServerCommand {

    private StoppedServerCommand() {}

    /** {@code kq server backup}. */
    @Command(
            customSynopsis = "kq server backup FILE --config CONFIG",
            description = {
                "",
                "Back up a stopped voter's metadata to a file, for a cluster that lost the",
                "majority of its voters. For a running cluster, use kq cluster backup."
            },
            footer = {"", "Example:", "  kq server backup last.backup --config kq.properties"})
    public static final class Backup implements Callable<Integer> {

        private final Shell shell;

        @Parameters(paramLabel = "FILE", description = "Output file. An existing file is replaced.")
        Path file;

        @Mixin private NodeOptions node = new NodeOptions();

        public Backup(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() throws Exception {
            return node.forward(shell, "backup");
        }
    }

    /** {@code kq server restore}. */
    @Command(
            customSynopsis = "kq server restore FILE|--from-bucket --config CONFIG [--execute]",
            description = {
                "",
                "Prepare a stopped node for a cluster that is restored from a backup after the",
                "loss of its voters. Records stay in place, and nothing is deleted.",
                "",
                "Run it on every node with the same file: the first voter bootstraps the",
                "metadata and the others join. With --from-bucket, begin with the first voter.",
                "See docs/operate/restore.md for the procedure.",
                "",
                "Examples:",
                "  kq server restore kq.backup --config kq.properties",
                "  kq server restore kq.backup --config kq.properties --execute",
                "  kq server restore --from-bucket --config kq.properties --execute"
            })
    public static final class Restore implements Callable<Integer> {

        private final Shell shell;

        @Parameters(
                arity = "0..1",
                paramLabel = "FILE",
                description = "A file written by kq cluster backup.")
        @Nullable Path file;

        @Option(
                names = "--from-bucket",
                description = "Restore from remote.storage.url alone, after the loss of all disks.")
        boolean fromBucket;

        @Option(names = "--list-points", description = "Only list the store's restore points.")
        boolean listPoints;

        @Option(
                names = "--at",
                paramLabel = "TIME",
                description = "Restore the last point up to this time. Default: the newest.")
        @Nullable String at;

        @Option(
                names = "--all-records",
                description = "Restore every uploaded record instead of a consistent point.")
        boolean allRecords;

        @Option(
                names = "--once-from",
                paramLabel = "ID",
                description = "Restore only this cluster, and succeed if that is done already.")
        @Nullable String onceFrom;

        @Option(
                names = "--allow-loss",
                description = "Restore although objects in the store are missing or damaged.")
        boolean allowLoss;

        @Option(
                names = "--set-aside",
                paramLabel = "TOPICS",
                description = "Prefer the store's records to these topics' diverged logs.")
        @Nullable String setAside;

        @Option(
                names = "--read-only",
                description = "Rehearse on one spare node, changing nothing in the store.")
        boolean readOnly;

        @Option(
                names = "--force",
                description = "Take the store over even if its owner is running.")
        boolean force;

        @Option(
                names = "--latest-offsets",
                description = "Keep the groups' newest offsets, which may skip lost work.")
        boolean latestOffsets;

        @Option(names = "--no-expiry", description = "Give all stored topics unlimited retention.")
        boolean noExpiry;

        @Mixin private NodeOptions node = new NodeOptions();

        @Option(names = "--execute", description = "Apply the changes. Default: only show them.")
        boolean execute;

        public Restore(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() throws Exception {
            return node.forward(shell, "restore");
        }
    }
}
