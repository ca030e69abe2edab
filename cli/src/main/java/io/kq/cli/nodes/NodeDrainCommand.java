package io.kq.cli.nodes;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq node drain}: a node without work, about to be stopped. */
@Command(
        customSynopsis = "kq node drain ID [OPTIONS]",
        description = {
            "",
            "Move partition leadership off a node and assign it nothing new until it is",
            "undrained or restarted. A node drains itself on SIGTERM.",
            "",
            "A drained node's replicas leave the ISR.",
            "Exit 4, with no change, if that would make partitions reject writes.",
            "Exit 10 if the node still leads partitions that no other replica can lead.",
            "",
            "Examples:",
            "  kq node drain 2",
            "  kq node drain self -b 127.0.0.1:9092",
            "  kq node drain 2 && kq node status 2"
        })
public final class NodeDrainCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nNode:%n", order = 1)
    private NodeArgument node = new NodeArgument();

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 2)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** What else may be said of a drain. */
    static final class Options {
        @Option(names = "--force", description = "Drain even if partitions will reject writes.")
        boolean force;
    }

    public NodeDrainCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            ClusterDescription cluster = session.await(session.admin().describeCluster());
            int id = node.of(session, cluster).id();
            int left = drain(session, id, cluster);
            print(session, id, left);
            return left == 0 ? ExitCode.OK : ExitCode.UNHEALTHY;
        }
    }

    private int drain(Session session, int id, ClusterDescription cluster) {
        try {
            return session.await(session.admin().drainBroker(id, false));
        } catch (RejectedException e) {
            if (e.code() != ErrorCode.BROKER_IN_USE) {
                throw Explanation.of(e);
            }
            if (!options.force) {
                throw refusal(e, id, cluster);
            }
            session.terminal().errorLine("WARNING: " + e.getMessage());
            return session.await(session.admin().drainBroker(id, true));
        }
    }

    /** Names who is missing: with them the node could go. */
    private static CommandFailure refusal(
            RejectedException rejected, int id, ClusterDescription cluster) {
        CommandFailure failure =
                CommandFailure.from(rejected, rejected.getMessage() + " Nothing was changed.");
        boolean allThere = true;
        for (BrokerDescription other : cluster.brokers()) {
            if (other.id() != id && (!other.up() || other.draining())) {
                failure.next(
                        other.up()
                                ? "kq node undrain " + other.id()
                                : "start node " + other.id() + ", and try again");
                allThere = false;
            }
        }
        if (allThere) {
            failure.next("kq topics --describe (shows which replicas are in sync)");
        }
        return failure.next("kq node drain " + id + " --force (if rejected writes are acceptable)");
    }

    private static void print(Session session, int id, int left) {
        if (session.format().isJson()) {
            JsonText json = new JsonText();
            json.beginObject().name("node").value(id);
            json.name("remainingLeaderCount").value(left);
            session.terminal().println(json.endObject().toString());
        } else if (left == 0) {
            session.terminal().println("Node " + id + " is drained: it leads no partitions.");
        } else {
            session.terminal()
                    .println(
                            "Node "
                                    + id
                                    + " still leads "
                                    + left
                                    + (left == 1 ? " partition" : " partitions")
                                    + ", which no other replica can lead.");
        }
    }
}
