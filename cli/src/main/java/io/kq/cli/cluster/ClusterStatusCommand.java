package io.kq.cli.cluster;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.Terminal;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.Health;
import io.kq.client.admin.ClusterDescription.Quorum;
import io.kq.client.admin.ClusterDescription.Voter;
import io.kq.client.admin.HealthReport;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;

/** {@code kq cluster status}: the whole cluster on one screen. Exit 0 whatever it shows. */
@Command(
        customSynopsis = "kq cluster status [OPTIONS]",
        description = {
            "",
            "Show the cluster: health, metadata quorum, brokers, partitions.",
            "Exits 0 even if the cluster is unhealthy; use kq cluster health in scripts."
        },
        footer = {
            "",
            "Examples:",
            "  kq cluster status",
            "  kq cluster status -b kq-0:9092,kq-1:9092",
            "  kq cluster status -o json"
        })
public final class ClusterStatusCommand implements Callable<Integer> {

    private static final int BROKERS_MAX = 30;

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public ClusterStatusCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        try (Session session =
                Session.open(
                        shell,
                        global,
                        OutputFormat.TABLE,
                        OutputFormat.WIDE,
                        OutputFormat.JSON,
                        OutputFormat.JSONL)) {
            var description = session.admin().describeCluster();
            var health = session.admin().healthReport();
            // The node that answers may follow, and only the leader knows how far the others are.
            var quorum = session.admin().describeQuorum();
            print(
                    session,
                    session.await(description).with(session.await(quorum)),
                    session.await(health));
        }
        return ExitCode.OK;
    }

    private static void print(Session session, ClusterDescription cluster, HealthReport report) {
        if (session.format().isJson()) {
            session.terminal().println(json(cluster, report));
        } else {
            printText(session, cluster, report);
        }
        if (report.stale()) {
            session.warnStale();
        }
    }

    private static void printText(
            Session session, ClusterDescription cluster, HealthReport report) {
        Terminal terminal = session.terminal();
        Health health = report.summary();
        terminal.println(
                "CLUSTER  "
                        + cluster.clusterId()
                        + "      HEALTH  "
                        + ClusterHealth.of(cluster, report).text(session.color()));
        terminal.println(metadata(cluster.quorum()));
        if (cluster.quorum().leader() < 0) {
            terminal.println(
                    "  no metadata leader: the states below are the last known; brokers without"
                            + " DISK-USED do not respond");
        }
        printBrokers(session, cluster);
        terminal.println(
                "PARTITIONS "
                        + health.partitionCount()
                        + " total, "
                        + health.offlineCount()
                        + " offline, "
                        + health.underReplicatedCount()
                        + " under-replicated, "
                        + health.underMinIsrCount()
                        + " under min ISR");
    }

    /** Of a large cluster only the first brokers, and first those that need attention. */
    private static void printBrokers(Session session, ClusterDescription cluster) {
        List<BrokerDescription> brokers = cluster.brokers();
        Terminal terminal = session.terminal();
        if (brokers.size() <= BROKERS_MAX || session.format() == OutputFormat.WIDE) {
            BrokerTable.print(terminal, brokers, cluster.controllerOnlyIds());
            return;
        }
        BrokerTable.print(
                terminal,
                brokers.stream()
                        .sorted(
                                Comparator.comparing(BrokerDescription::up)
                                        .thenComparing(ClusterStatusCommand::isHealthy))
                        .limit(BROKERS_MAX)
                        .toList(),
                cluster.controllerOnlyIds());
        terminal.println(
                String.format(
                        Locale.ROOT,
                        "... and %d more brokers; %d of %d are up (-o wide lists all)",
                        brokers.size() - BROKERS_MAX,
                        brokers.stream().filter(BrokerDescription::up).count(),
                        brokers.size()));
    }

    private static boolean isHealthy(BrokerDescription broker) {
        return !broker.draining()
                && broker.underReplicatedCount() == 0
                && !broker.directories().isEmpty();
    }

    private static String metadata(Quorum quorum) {
        long up = quorum.voters().stream().filter(Voter::up).count();
        // Only the leader knows how far the others are; what one does not know is no 0.
        boolean known = quorum.voters().stream().allMatch(v -> !v.up() || v.lag() >= 0);
        long lag = quorum.voters().stream().mapToLong(Voter::lag).max().orElse(-1);
        String ids =
                quorum.voters().stream()
                        .map(voter -> Integer.toString(voter.id()))
                        .collect(Collectors.joining(","));
        return "METADATA leader "
                + (quorum.leader() < 0 ? "none" : Integer.toString(quorum.leader()))
                + ", term "
                + quorum.term()
                + ", commit "
                + quorum.committedIndex()
                + ", voters "
                + ids
                + " ("
                + (quorum.leader() < 0 ? "?" : Long.toString(up))
                + " up), max lag "
                + (known && lag >= 0 ? Long.toString(lag) : "unknown");
    }

    private static String json(ClusterDescription cluster, HealthReport report) {
        JsonText json = new JsonText();
        json.beginObject();
        json.name("clusterId").value(cluster.clusterId());
        json.name("state").value(ClusterHealth.of(cluster, report).state().name());
        json.name("stale").value(report.stale());
        json.name("answeredBy").value(cluster.answeredBy());
        json.name("metadataVersion").value(cluster.version());
        json.name("topicCount").value(cluster.topicCount());
        json.name("health");
        ClusterJson.write(json, report);
        json.name("quorum");
        ClusterJson.write(json, cluster.quorum());
        json.name("brokers")
                .array(
                        cluster.brokers(),
                        b -> ClusterJson.write(json, b, cluster.isControllerOnly(b.id())));
        return json.endObject().toString();
    }
}
