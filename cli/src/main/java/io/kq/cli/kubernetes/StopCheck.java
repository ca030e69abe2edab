package io.kq.cli.kubernetes;

import com.google.gson.JsonNull;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.kq.cli.cluster.RestartRisk;
import java.util.List;
import java.util.Optional;

/**
 * Asks the cluster whether a running pod may stop. Readiness is not enough: a pod on a new volume
 * is ready before its vote is restored. It asks with {@code kq} commands, because from outside of
 * Kubernetes only {@code kubectl exec} reaches the cluster.
 */
final class StopCheck {

    /** Runs a {@code kq} command against the cluster, in this pod if it needs one. */
    @FunctionalInterface
    interface Commands {
        Output run(Pod pod, List<String> words);
    }

    /** What a command printed. */
    record Output(int exitCode, String out, String err) {

        boolean succeeded() {
            return exitCode == 0;
        }

        /** Empty if the output is not JSON. */
        Json json() {
            try {
                return new Json(JsonParser.parseString(out));
            } catch (JsonParseException e) {
                return new Json(JsonNull.INSTANCE);
            }
        }

        String all() {
            return (out + err).strip();
        }
    }

    private final Commands commands;

    StopCheck(Commands commands) {
        this.commands = commands;
    }

    /** Why the pod must keep running; empty if it may stop. */
    Optional<String> objection(Pod pod, List<Pod> all) {
        if (pod.isReady()) {
            return unhealthy(pod);
        }
        Optional<Pod> ready = all.stream().filter(Pod::isReady).findFirst();
        if (ready.isPresent()
                && (unhealthy(ready.get()).isEmpty() || isDispensable(pod, ready.get()))) {
            return Optional.empty();
        }
        return Optional.of(
                pod.name()
                        + " is running but not ready, and kq node status does not show that the"
                        + " cluster can do without it; delete the pod if it needs this update");
    }

    /** Reads the findings itself, because the pod's {@code kq} may lack {@code --for-restart}. */
    private Optional<String> unhealthy(Pod asked) {
        Output health = commands.run(asked, List.of("cluster", "health", "-o", "json"));
        if (health.succeeded()) {
            return Optional.empty();
        }
        List<Json> problems =
                health.json().at("findings").items().stream()
                        .filter(finding -> !finding.at("severity").text().equals("NOTE"))
                        .toList();
        if (problems.isEmpty()) {
            return Optional.of("kq cluster health fails: " + health.all());
        }
        return problems.stream()
                .filter(finding -> RestartRisk.worsens(finding.at("code").text()))
                .map(finding -> finding.at("problem").text())
                .reduce((first, second) -> first + " " + second)
                .map(text -> "kq cluster health fails: " + text);
    }

    /** An unready node makes the cluster unhealthy, so the question is whether it is needed. */
    private boolean isDispensable(Pod pod, Pod asked) {
        Output status = commands.run(asked, List.of("node", "status", "-o", "json"));
        if (!status.succeeded()) {
            return false;
        }
        Json nodes = status.json().at("nodes");
        Json node = nodes.item("id", Integer.toString(pod.nodeId()));
        return node.at("metadataIfStopped").text().equals("true")
                && node.at("offlineIfStopped").text().equals("0")
                && node.at("readOnlyIfStopped").text().equals("0")
                && nodes.items().stream()
                        .filter(other -> !other.equals(node))
                        .noneMatch(other -> other.at("state").text().equals("DOWN"));
    }
}
