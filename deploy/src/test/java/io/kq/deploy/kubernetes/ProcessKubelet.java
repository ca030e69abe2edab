package io.kq.deploy.kubernetes;

import com.google.gson.JsonElement;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler and kubelet of one namespace. It runs each pod as a local process, so the nodes
 * form a real cluster and the Jobs do their real work, unless a test {@linkplain #script scripts}
 * the pod's state. It restarts no process and runs no {@code preStop}. Only {@link #sync} removes a
 * deleted pod, so no deletion goes unseen. One thread.
 */
final class ProcessKubelet implements AutoCloseable {

    private static final int VOTERS = 3;
    private static final String CRASH_LOOP = "{\"waiting\": {\"reason\": \"CrashLoopBackOff\"}}";

    /** What a pod's container does. */
    enum State {
        READY,
        /** Runs, and votes if it is a node, but is not ready. */
        RUNNING,
        CRASHING,
        /** A Job's process has ended. */
        EXITED
    }

    /** Chooses the nodes that get no process. */
    interface Script {

        /** The best state that this pod can reach, or null if it runs as a process. */
        @Nullable State stateOf(String pod, String image);
    }

    private static final class Started {
        final String name;
        final String image;
        final boolean isNode;
        @Nullable Process process;
        @Nullable State reported;
        boolean stopping;

        Started(V1Pod pod) {
            name = pod.getMetadata().getName();
            image = pod.getSpec().getContainers().get(0).getImage();
            isNode = pod.getMetadata().getLabels().containsKey("controller-revision-hash");
        }

        boolean isAlive() {
            return process != null && process.isAlive();
        }

        void stop() {
            stopping = true;
            reported = null;
            if (process != null) {
                process.descendants().forEach(ProcessHandle::destroy);
                process.destroy();
            }
        }
    }

    private final ControlPlane plane;
    private final LoopbackNetwork network;
    private final String path;
    private final Path directory;
    private final Path logs;
    private final Map<String, Started> byUid = new HashMap<>();
    private final List<String> stopped = new ArrayList<>();
    private final Map<String, Path> latestLogs = new HashMap<>();
    private Script script = (pod, image) -> null;
    private int mostMissing;
    private boolean bootstrapped;
    private int fewestVoting = VOTERS;

    /**
     * Starts nothing yet.
     *
     * @param logs gets a file for each pod, under its name
     */
    ProcessKubelet(
            ControlPlane plane,
            String namespace,
            LoopbackNetwork network,
            Path directory,
            Path logs) {
        this.plane = plane;
        this.network = network;
        this.path = "/api/v1/namespaces/" + namespace + "/pods";
        this.directory = directory;
        this.logs = logs;
    }

    /**
     * Scripted nodes model a quorum of three. One becomes ready once all have run together
     * (bootstrap) and a majority runs, and then stays ready.
     */
    void script(Script states) {
        script = states;
    }

    /** The fewest scripted nodes that ran at any time after their bootstrap. */
    int fewestVoting() {
        return fewestVoting;
    }

    /** Forgets which nodes were stopped so far. */
    void startWatching() {
        stopped.clear();
        mostMissing = 0;
    }

    /** The nodes' pods that were deleted, in order. */
    List<String> stopped() {
        return List.copyOf(stopped);
    }

    /** The most nodes that were not ready when a pod had just been deleted, including that pod. */
    int mostMissing() {
        return mostMissing;
    }

    /** Makes {@link #logOf} empty until a Job gets a new pod. */
    void forgetLogs() {
        latestLogs.clear();
    }

    /** The output of the latest pod of a Job. */
    String logOf(String job) throws IOException {
        Path log = latestLogs.get(job);
        return log == null ? "" : Files.readString(log);
    }

    long countReady(String image) {
        return count(State.READY, image);
    }

    long count(State state, String image) {
        return byUid.values().stream()
                .filter(pod -> pod.reported == state && pod.image.equals(image))
                .count();
    }

    /** Starts new pods, removes deleted ones and reports changes of state. */
    void sync() throws IOException, InterruptedException {
        List<V1Pod> pods = new ArrayList<>();
        for (JsonElement item : plane.json("GET", path, "").getAsJsonArray("items")) {
            pods.add(JSON.getGson().fromJson(item, V1Pod.class));
        }
        int voting = scriptedVoters(pods);
        bootstrapped |= voting == VOTERS;
        if (bootstrapped) {
            fewestVoting = Math.min(fewestVoting, voting);
        }
        for (V1Pod pod : pods) {
            Started started = byUid.get(pod.getMetadata().getUid());
            if (pod.getMetadata().getDeletionTimestamp() != null) {
                remove(pod, started, pods);
            } else if (started == null) {
                start(pod);
            } else {
                report(started, probe(started, bootstrapped && voting > VOTERS / 2));
            }
        }
    }

    private int scriptedVoters(List<V1Pod> pods) {
        return (int)
                pods.stream()
                        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                        .map(pod -> scripted(new Started(pod)))
                        .filter(state -> state == State.READY || state == State.RUNNING)
                        .count();
    }

    private @Nullable State scripted(Started pod) {
        return pod.isNode ? script.stateOf(pod.name, pod.image) : null;
    }

    private void start(V1Pod pod) throws IOException, InterruptedException {
        Started started = new Started(pod);
        byUid.put(pod.getMetadata().getUid(), started);
        plane.json(
                "POST",
                path + "/" + started.name + "/binding",
                "{\"metadata\": {\"name\": \"%s\"}, \"target\": {\"name\": \"machine\"}}"
                        .formatted(started.name));
        if (scripted(started) == null) {
            Path log = logs.resolve(started.name);
            started.process = new LocalContainer(plane, network, pod, directory).start(log);
            latestLogs.put(pod.getMetadata().getLabels().getOrDefault("job-name", ""), log);
        }
    }

    private void remove(V1Pod pod, @Nullable Started started, List<V1Pod> all)
            throws IOException, InterruptedException {
        if (started != null && !started.stopping) {
            started.stop();
            if (started.isNode) {
                stopped.add(started.name);
                mostMissing = Math.max(mostMissing, missing(all));
            }
        }
        if (started == null || !started.isAlive()) {
            // With the uid, because the controller may have replaced the pod meanwhile.
            plane.call(
                    "DELETE",
                    path + "/" + pod.getMetadata().getName(),
                    "{\"gracePeriodSeconds\": 0, \"preconditions\": {\"uid\": \""
                            + pod.getMetadata().getUid()
                            + "\"}}");
        }
    }

    /** By name, so that a node counts also while it has no pod. */
    private int missing(List<V1Pod> all) {
        long ready =
                all.stream()
                        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                        .map(pod -> byUid.get(pod.getMetadata().getUid()))
                        .filter(pod -> pod != null && pod.reported == State.READY)
                        .count();
        long nodes =
                byUid.values().stream()
                        .filter(pod -> pod.isNode)
                        .map(pod -> pod.name)
                        .distinct()
                        .count();
        return (int) (nodes - ready);
    }

    private State probe(Started pod, boolean hasScriptedQuorum) {
        boolean wasReady = pod.reported == State.READY;
        State best = scripted(pod);
        if (best != null) {
            return best == State.READY && !wasReady && !hasScriptedQuorum ? State.RUNNING : best;
        }
        if (!pod.isAlive()) {
            return pod.isNode ? State.CRASHING : State.EXITED;
        }
        return pod.isNode && (wasReady || network.isReady(pod.name)) ? State.READY : State.RUNNING;
    }

    private void report(Started pod, State state) throws IOException, InterruptedException {
        if (pod.reported == state) {
            return;
        }
        pod.reported = state;
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        String phase = "Running";
        String container = "{\"running\": {\"startedAt\": \"" + now + "\"}}";
        if (state == State.CRASHING) {
            container = CRASH_LOOP;
        } else if (state == State.EXITED) {
            int exitCode = Objects.requireNonNull(pod.process).exitValue();
            phase = exitCode == 0 ? "Succeeded" : "Failed";
            container = "{\"terminated\": {\"exitCode\": " + exitCode + "}}";
        }
        plane.call(
                "PATCH",
                path + "/" + pod.name + "/status",
                """
                {"status": {"phase": "%s",
                  "conditions": [{"type": "Ready", "status": "%s", "lastTransitionTime": "%s"}],
                  "containerStatuses": [{"name": "kq", "state": %s}]}}
                """
                        .formatted(phase, state == State.READY ? "True" : "False", now, container));
    }

    /** Reports that a crashing pod's container has been restarted this often. */
    void reportRestarts(String pod, int count) throws IOException, InterruptedException {
        plane.json(
                "PATCH",
                path + "/" + pod + "/status",
                """
                {"status": {"containerStatuses": [{"name": "kq", "restartCount": %d, "state": %s}]}}
                """
                        .formatted(count, CRASH_LOOP));
    }

    @Override
    public void close() {
        for (Started pod : byUid.values()) {
            if (pod.process != null) {
                pod.process.descendants().forEach(ProcessHandle::destroyForcibly);
                pod.process.destroyForcibly().onExit().join();
            }
        }
    }
}
