package io.kq.cli.nodes;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq node decommission}: a node leaves the cluster for good. */
@Command(
        customSynopsis = "kq node decommission ID[,ID...] [OPTIONS]",
        description = {
            "",
            "Move all replicas off a node, wait for the moves, and unregister the node. A",
            "running node must be stopped before it is unregistered; the command says when.",
            "",
            "Safe to interrupt: started moves continue, and running the command again",
            "resumes, even after the node is stopped. No replica is removed from the node",
            "before its replacement is in sync.",
            "",
            "To remove several nodes, name them together, so that no replica moves twice.",
            "The balancer gives them no replicas from then on; kq node undrain reverses that.",
            "",
            "Examples:",
            "  kq node decommission 3 --dry-run",
            "  kq node decommission 3,4,5",
            "  kq node decommission 3 --wait-stop --no-input"
        })
public final class NodeDecommissionCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nNode:%n", order = 1)
    private NodeArgument node = new NodeArgument();

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 2)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** How it is done. */
    static final class Options {
        @Option(names = "--dry-run", description = "Only show where its replicas would go.")
        boolean dryRun;

        @Option(
                names = "--parallel",
                paramLabel = "N",
                description = "Number of partitions to move at a time. Default: 20.")
        int parallel = 20;

        @Option(
                names = "--wait-stop",
                description = "Wait until the node is stopped, then unregister it.")
        boolean waitStop;
    }

    public NodeDecommissionCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (options.parallel < 1) {
            throw CommandFailure.usage("--parallel must be at least 1");
        }
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            var cluster = session.await(session.admin().describeCluster());
            new Decommission(session, node.idsOf(session, cluster), options).run(cluster);
        }
        return ExitCode.OK;
    }
}
