package io.kq.cli.dev;

import io.kq.cli.shell.Shell;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kq server verify} and {@code reclaim}, which work on a node's object store. Like {@link
 * ServerCommand}, these answer {@code --help} only.
 */
public final class ObjectStoreCommand {

    private ObjectStoreCommand() {}

    /** {@code kq server verify}. */
    @Command(
            customSynopsis = "kq server verify --config CONFIG [--read-all]",
            description = {
                "",
                "Check that a cluster can be restored from remote.storage.url: exit 0 if it",
                "can, 1 if not. It changes nothing, and the cluster may be running."
            },
            footer = {"", "Example:", "  kq server verify --config kq.properties --read-all"})
    public static final class Verify implements Callable<Integer> {

        private final Shell shell;

        @Mixin private NodeOptions node = new NodeOptions();

        @Option(
                names = "--read-all",
                description = "Download and check every record. Default: list the objects.")
        boolean readAll;

        @Option(
                names = "--at",
                paramLabel = "TIME",
                description = "Check the restore point of this time. Default: the newest.")
        String at = "";

        @Option(
                names = "--all-records",
                description = "Check every uploaded record instead of a restore point.")
        boolean allRecords;

        public Verify(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() throws Exception {
            return node.forward(shell, "verify");
        }
    }

    /** {@code kq server reclaim}. */
    @Command(
            customSynopsis = "kq server reclaim --config CONFIG [--execute]",
            description = {
                "",
                "Give remote.storage.url back to this node's cluster after a restore took it",
                "over. Run it on one node, which may be running.",
                "See docs/reference/recovery.md."
            },
            footer = {"", "Example:", "  kq server reclaim --config kq.properties --execute"})
    public static final class Reclaim implements Callable<Integer> {

        private final Shell shell;

        @Mixin private NodeOptions node = new NodeOptions();

        @Option(
                names = "--allow-loss",
                description = "Set aside the records that the restored cluster uploaded.")
        boolean allowLoss;

        @Option(names = "--force", description = "Go on even if the restored cluster is running.")
        boolean force;

        @Option(names = "--execute", description = "Apply the changes. Default: only show them.")
        boolean execute;

        public Reclaim(Shell shell) {
            this.shell = shell;
        }

        @Override
        public Integer call() throws Exception {
            return node.forward(shell, "reclaim");
        }
    }
}
