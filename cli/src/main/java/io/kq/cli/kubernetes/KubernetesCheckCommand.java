package io.kq.cli.kubernetes;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.kubernetes.Change.Obstacle;
import io.kq.cli.kubernetes.Namespace.NotNowException;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq kubernetes check}: what the Helm chart runs before it changes anything. */
@Command(
        customSynopsis = "kq kubernetes check OPTIONS",
        description = {
            "",
            "Check a planned change to a cluster's StatefulSets, from a pod. Exit 4 if it",
            "would drop replicas or voters, or cannot be rolled out pod by pod.",
            ""
        },
        footer = {
            "",
            "Example:",
            "  kq kubernetes check --selector app.kubernetes.io/instance=kq \\",
            "      --replicas kq=3 --voters 0,1,2 \\",
            "      --service-account /var/run/secrets/kubernetes.io/serviceaccount"
        })
public final class KubernetesCheckCommand implements Callable<Integer> {

    private static final String REPEAT = "then repeat the upgrade or rollback";

    /** Helm marks a refused upgrade as failed, but not a refused rollback. */
    private static final String CANCEL =
            "to cancel a refused rollback, roll back to the deployed revision (helm history)";

    private final Shell shell;

    @Option(
            names = "--selector",
            required = true,
            paramLabel = "LABELS",
            description = "Selects the cluster's present StatefulSets.")
    private String selector = "";

    @Option(
            names = "--volumes",
            paramLabel = "LABELS",
            description = "Selects its volume claims, which outlive the StatefulSets.")
    private String volumes = "";

    @Option(
            names = "--replicas",
            required = true,
            paramLabel = "NAME=N",
            description = "The planned size of a StatefulSet. Repeatable. Default: 0.")
    private Map<String, Integer> replicas = new TreeMap<>();

    @Option(
            names = "--voters",
            required = true,
            split = ",",
            paramLabel = "ID",
            description = "The ids in the planned list of initial voters.")
    private List<Integer> voters = new ArrayList<>();

    @Option(names = "--node-tls", description = "The nodes are to use TLS among themselves.")
    private boolean nodeTls;

    @Option(
            names = "--service-account",
            required = true,
            paramLabel = "DIR",
            description = "The directory with the pod's token.")
    private Path serviceAccount = Path.of("");

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public KubernetesCheckCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (replicas.values().stream().anyMatch(count -> count < 0)) {
            throw CommandFailure.usage("--replicas must not be negative, but got " + replicas);
        }
        // Before an install, the certificate for a connection may not exist yet.
        try (Session session = Session.offline(shell, global, OutputFormat.TABLE)) {
            Map<String, String> environment = session.terminal().environment();
            check(new Namespace(new ServiceAccountApi(serviceAccount, environment)));
            session.terminal().println("The change drops no replica and no voter.");
        } catch (NotNowException e) {
            throw refusal("It cannot be checked: " + e.getMessage())
                    .next("repair the cluster, keeping its nodes, voters and names as they are")
                    .next(REPEAT)
                    .next(CANCEL);
        }
        return ExitCode.OK;
    }

    private void check(Namespace namespace) throws NotNowException {
        List<StatefulSet> live = namespace.statefulSets(selector);
        Change change = new Change(live, replicas, new TreeSet<>(voters), nodeTls);
        String kubectl = "kubectl -n " + namespace.name();
        if (change.switchesNodeTls()) {
            throw refusal("TLS between nodes cannot be switched pod by pod.")
                    .next(
                            kubectl
                                    + " delete statefulset --cascade=foreground "
                                    + live.stream()
                                            .map(StatefulSet::name)
                                            .collect(Collectors.joining(" "))
                                    + " (stops the cluster and keeps its volumes)")
                    .next(REPEAT + ", with the same number of nodes")
                    .next(CANCEL);
        }
        if (!volumes.isEmpty()) {
            refuseToAbandon(change.abandoned(namespace.volumeClaims(volumes)), kubectl);
        }
        if (!change.altersMembership()) {
            return;
        }
        List<Obstacle> obstacles;
        try (Session session = Session.open(shell, global, OutputFormat.TABLE)) {
            obstacles = change.obstacles(Membership.read(session));
        }
        if (obstacles.isEmpty()) {
            return;
        }
        CommandFailure refusal =
                refusal(obstacles.stream().map(Obstacle::problem).collect(Collectors.joining(" ")));
        String exec = kubectl + " exec " + live.get(0).name() + "-0 -- kq ";
        obstacles.forEach(one -> one.commands().forEach(command -> refusal.next(exec + command)));
        throw refusal.next(REPEAT).next(CANCEL);
    }

    private static void refuseToAbandon(List<VolumeClaim> claims, String kubectl) {
        if (claims.isEmpty()) {
            return;
        }
        List<String> names = claims.stream().map(VolumeClaim::name).toList();
        throw refusal(
                        "These volumes of a deleted StatefulSet would have no pod, and may hold"
                                + " replicas or votes: "
                                + String.join(", ", names)
                                + ".")
                .next("run helm upgrade --install with the former names and sizes, then scale in")
                .next(
                        "only if their nodes were decommissioned, or you want to discard the data: "
                                + kubectl
                                + " delete pvc "
                                + String.join(" ", names))
                .next(CANCEL);
    }

    private static CommandFailure refusal(String reason) {
        return CommandFailure.local("UNSAFE_CHANGE", "The change was not applied. " + reason, null)
                .withExitCode(ExitCode.PRECONDITION);
    }
}
