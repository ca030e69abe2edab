package io.kq.cli.cluster;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;

/** {@code kq cluster ping}: what health checks use {@code kafka-broker-api-versions} for. */
@Command(
        customSynopsis = "kq cluster ping [OPTIONS]",
        description = {
            "",
            "Exit 0 if a node serves requests. It needs no ACL; with Describe on the",
            "cluster it lists the brokers that are up. (kafka-broker-api-versions)"
        },
        footer = {"", "Example:", "  kq cluster ping -b 127.0.0.1:9092"})
public final class ClusterPingCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public ClusterPingCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        try (Session session = Session.open(shell, global, OutputFormat.TABLE)) {
            var brokers =
                    session.admin()
                            .describeCluster()
                            .thenApply(ClusterDescription::brokers)
                            .exceptionallyCompose(ClusterPingCommand::noneIfDenied);
            session.await(brokers).stream()
                    .filter(BrokerDescription::up)
                    .map(ClusterPingCommand::line)
                    .forEach(session.terminal()::println);
        }
        return ExitCode.OK;
    }

    /** A node that denies the request is serving. */
    private static CompletableFuture<List<BrokerDescription>> noneIfDenied(Throwable failure) {
        return failure.getCause() instanceof RejectedException rejected
                        && rejected.code() == ErrorCode.PERMISSION_DENIED
                ? CompletableFuture.completedFuture(List.of())
                : CompletableFuture.failedFuture(failure);
    }

    /** As Kafka's tool starts a broker's entry, which scripts search for. */
    private static String line(BrokerDescription broker) {
        String rack = broker.rack().isEmpty() ? "null" : broker.rack();
        return broker.address() + " (id: " + broker.id() + " rack: " + rack + ")";
    }
}
