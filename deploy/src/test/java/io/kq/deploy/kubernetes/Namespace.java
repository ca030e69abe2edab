package io.kq.deploy.kubernetes;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kq.deploy.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** One kq cluster in a namespace of its own, and what an operator does to it. One thread. */
final class Namespace implements AutoCloseable {

    /** A started command, with stdout and stderr in one file. */
    record Command(Process process, Path log) {

        String output() throws IOException {
            return Files.readString(log);
        }
    }

    private final ControlPlane plane;
    private final String name;
    private final Path directory;
    private final ProcessKubelet kubelet;
    private final List<Command> commands = new ArrayList<>();

    Namespace(ControlPlane plane, String name, Path directory, ProcessKubelet kubelet)
            throws Exception {
        this.plane = plane;
        this.name = name;
        this.directory = directory;
        this.kubelet = kubelet;
        kubectl("create", "namespace", name);
        kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted");
        // `kubectl exec` needs a container. Everything else goes to the real kubectl.
        Files.writeString(
                directory.resolve("kubectl"),
                """
                #!/bin/sh
                case "$*" in
                  *' exec kq-'?' -c kq -- kq cluster health -o json') ! cat '%s' 2>/dev/null ;;
                  *) exec '%s' "$@" ;;
                esac
                """
                        .formatted(directory.resolve("unhealthy"), plane.kubectl()));
        Files.setPosixFilePermissions(
                directory.resolve("kubectl"), PosixFilePermissions.fromString("rwx------"));
    }

    /** Makes {@code kq cluster health} fail with this output. */
    void reportUnhealthy(String output) throws IOException {
        Files.writeString(directory.resolve("unhealthy"), output);
    }

    void reportHealthy() throws IOException {
        Files.delete(directory.resolve("unhealthy"));
    }

    /** Applies an overlay with this image, and waits until the controller has acted on it. */
    void apply(Path overlay, String image, String... options) throws Exception {
        Path rendered = directory.resolve("rendered.yaml");
        kubectl("kustomize", overlay.toString(), "-o", rendered.toString());
        Files.writeString(
                rendered,
                Files.readString(rendered)
                        .replaceAll("image: kq:.*", "image: " + image)
                        .replaceAll("minReadySeconds: .*", "minReadySeconds: 1"));
        List<String> words = new ArrayList<>(List.of("apply", "-f", rendered.toString()));
        words.addAll(List.of(options));
        kubectl(words.toArray(String[]::new));
        await("the controller has processed the change", this::isObserved);
        kubelet.sync();
    }

    private boolean isObserved() throws Exception {
        JsonObject set = get("apps/v1", "statefulsets");
        return set.getAsJsonObject("metadata")
                .get("generation")
                .equals(set.getAsJsonObject("status").get("observedGeneration"));
    }

    /** Waits until this many pods are ready with this image, and both controllers know it. */
    void awaitReady(int count, String image) {
        await(
                count + " pods are ready with " + image,
                () ->
                        kubelet.countReady(image) == count
                                && status("apps/v1", "statefulsets", "availableReplicas") == count
                                && status("policy/v1", "poddisruptionbudgets", "currentHealthy")
                                        == count);
    }

    private int status(String api, String kind, String field) throws Exception {
        JsonObject status = get(api, kind).getAsJsonObject("status");
        return status.has(field) ? status.get(field).getAsInt() : 0;
    }

    private JsonObject get(String api, String kind) throws Exception {
        String path = "/apis/%s/namespaces/%s/%s/kq".formatted(api, name, kind);
        return JsonParser.parseString(plane.call("GET", path, "").body()).getAsJsonObject();
    }

    /** Asks for an eviction as {@code kubectl drain} does; returns the HTTP status. */
    int evict(String pod) throws Exception {
        return plane.call(
                        "POST",
                        "/api/v1/namespaces/%s/pods/%s/eviction".formatted(name, pod),
                        """
                        {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"}}
                        """
                                .formatted(pod))
                .statusCode();
    }

    /** Runs kubectl, which has to succeed, and returns its output. */
    @CanIgnoreReturnValue
    String kubectl(String... words) throws IOException {
        Command command = start(plane.kubectl().toString(), words);
        finish(command, 0);
        return command.output();
    }

    /** Starts helm. */
    Command helm(List<String> words) throws IOException {
        String helm = ControlPlane.property("kq.kubernetes.helm").toString();
        return start(helm, words.toArray(String[]::new));
    }

    /** Starts {@code k8s/roll.sh}. */
    Command roll(String... options) throws IOException {
        return start("k8s/roll.sh", options);
    }

    private Command start(String program, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(program, "-n", name));
        words.addAll(List.of(arguments));
        Path log = directory.resolve("command-" + commands.size() + ".log");
        Path bin = Distribution.home().resolve("bin");
        ProcessBuilder builder = plane.command(words).redirectOutput(log.toFile());
        builder.environment().put("PATH", directory + ":" + bin + ":" + System.getenv("PATH"));
        Command command = new Command(builder.start(), log);
        commands.add(command);
        return command;
    }

    void awaitOutput(Command command, String text) throws IOException {
        await(
                "the command prints: " + text,
                () -> !command.process().isAlive() || command.output().contains(text));
        assertThat(command.output()).contains(text);
    }

    void finish(Command command, int exitCode) throws IOException {
        await("the command exits; see " + command.log(), () -> !command.process().isAlive());
        assertThat(command.process().exitValue()).as(command.output()).isEqualTo(exitCode);
    }

    /** Plays the kubelet until a condition holds. */
    void await(String what, Callable<Boolean> condition) {
        eventually(
                what,
                ControlPlane.TIMEOUT,
                () -> {
                    kubelet.sync();
                    return condition.call();
                });
    }

    @Override
    public void close() {
        commands.forEach(command -> command.process().destroyForcibly().onExit().join());
    }
}
