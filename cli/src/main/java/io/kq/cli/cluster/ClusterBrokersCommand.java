package io.kq.cli.cluster;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.Terminal;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;

/** {@code kq cluster brokers}: who is in. */
@Command(
        customSynopsis = "kq cluster brokers [OPTIONS]",
        description = {
            "",
            "List the brokers and how much each stores. With -o wide, also list their data",
            "directories with write status and disk usage."
        },
        footer = {
            "",
            "Examples:",
            "  kq cluster brokers",
            "  kq cluster brokers -o wide",
            "  kq cluster brokers -o name",
            "  kq cluster brokers -o jsonl"
        })
public final class ClusterBrokersCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public ClusterBrokersCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        try (Session session = Session.open(shell, global, OutputFormat.values())) {
            session.showMetadata(
                    () -> print(session, session.await(session.admin().describeCluster())));
        }
        return ExitCode.OK;
    }

    private static void print(Session session, ClusterDescription cluster) {
        List<BrokerDescription> brokers = cluster.brokers();
        Terminal terminal = session.terminal();
        switch (session.format()) {
            case TABLE -> BrokerTable.print(terminal, brokers, cluster.controllerOnlyIds());
            case WIDE -> {
                BrokerTable.print(terminal, brokers, cluster.controllerOnlyIds());
                terminal.println("");
                DirectoryTable.print(terminal, brokers);
            }
            case NAME -> brokers.forEach(b -> terminal.println(Integer.toString(b.id())));
            case JSON, JSONL ->
                    session.printJson(
                            "brokers",
                            brokers,
                            (json, node) ->
                                    ClusterJson.write(
                                            json, node, cluster.isControllerOnly(node.id())));
        }
    }
}
