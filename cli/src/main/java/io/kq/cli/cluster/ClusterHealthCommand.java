package io.kq.cli.cluster;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.Terminal;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.ClusterDescription.Health;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.ProbeStep;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq cluster health}: for scripts and probes; exit 10 when something is wrong. */
@Command(
        customSynopsis = "kq cluster health [OPTIONS]",
        description = {"", "Check cluster health: exit 0, or exit 10 and list the problems."},
        footer = {
            "",
            "Examples:",
            "  kq cluster health",
            "  kq cluster health -o json",
            "  until kq cluster health -q; do sleep 1; done"
        })
public final class ClusterHealthCommand implements Callable<Integer> {

    /** The one note that is shown here, because it becomes a problem if nobody acts. */
    private static final String NEARLY_FULL = "store_nearly_full";

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    @Option(
            names = "--ignore",
            paramLabel = "FINDING",
            split = ",",
            description = "Exit 0 in spite of findings with these codes, such as store_full.")
    private List<String> ignored = List.of();

    @Option(
            names = "--for-restart",
            description = "Exit 0 unless the restart of a node would make a problem worse.")
    private boolean forRestart;

    @Option(
            names = "--probe",
            description =
                    "Also write, read, commit and run a transaction through every broker and"
                            + " shard.")
    private boolean probe;

    public ClusterHealthCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (probe) {
            // Each address gets half of it, and a step that hangs is reported after 20 s.
            global.requestTimeoutUnlessGiven("50s");
        }
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            var description = session.admin().describeCluster();
            var health = session.admin().healthReport();
            ClusterDescription cluster = session.await(description);
            HealthReport report = session.await(health);
            if (probe) {
                // After the report, which would otherwise show the probe's own topic.
                List<ProbeStep> steps = session.await(session.admin().probeCluster());
                session.notice(ProbeFindings.summary(steps));
                report = ProbeFindings.addTo(report, steps);
            }
            return print(session, cluster, report);
        }
    }

    private int print(Session session, ClusterDescription cluster, HealthReport report) {
        Health health = report.summary();
        Terminal terminal = session.terminal();
        if (session.format().isJson()) {
            JsonText json = new JsonText();
            ClusterJson.write(json, report);
            terminal.println(json.toString());
        } else {
            terminal.println(ClusterHealth.of(cluster, report).text(session.color()));
            health.problems().forEach(problem -> terminal.println("  " + problem));
            report.findings().stream()
                    .filter(finding -> finding.code().equals(NEARLY_FULL))
                    .forEach(finding -> terminal.println("  " + finding.problem()));
            if (!health.healthy()) {
                session.notice("next: kq doctor (explains each problem and what to do)");
            }
        }
        return health.healthy() || hasOnlyIgnoredProblems(report)
                ? ExitCode.OK
                : ExitCode.UNHEALTHY;
    }

    private boolean hasOnlyIgnoredProblems(HealthReport report) {
        List<String> problems =
                report.findings().stream()
                        .filter(finding -> finding.severity() != HealthReport.Severity.NOTE)
                        .map(HealthReport.Finding::code)
                        .toList();
        return !problems.isEmpty() && problems.stream().allMatch(this::isIgnored);
    }

    private boolean isIgnored(String code) {
        return ignored.contains(code) || (forRestart && !RestartRisk.worsens(code));
    }
}
