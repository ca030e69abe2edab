package io.kq.deploy.kubernetes;

import com.google.gson.JsonObject;
import io.kq.deploy.Distribution;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1KeyToPath;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.kubernetes.client.openapi.models.V1VolumeProjection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A pod's container as a local process: the pod's command and variables, with directories for its
 * volumes and the addresses of a {@link LoopbackNetwork}.
 */
final class LocalContainer {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\((\\w+)\\)");

    private final ControlPlane plane;
    private final LoopbackNetwork network;
    private final V1Pod pod;
    private final V1Container container;
    private final Path directory;
    private final Map<String, Path> mounts = new HashMap<>();

    /**
     * Starts nothing yet.
     *
     * @param directory holds the volumes of all pods
     */
    LocalContainer(ControlPlane plane, LoopbackNetwork network, V1Pod pod, Path directory) {
        this.plane = plane;
        this.network = network;
        this.pod = pod;
        this.container = pod.getSpec().getContainers().get(0);
        this.directory = directory;
    }

    Process start(Path log) throws IOException, InterruptedException {
        for (V1VolumeMount mount : container.getVolumeMounts()) {
            for (V1Volume volume : pod.getSpec().getVolumes()) {
                if (volume.getName().equals(mount.getName()) && volume.getEmptyDir() == null) {
                    mounts.put(mount.getMountPath(), materialize(volume));
                }
            }
        }
        Map<String, String> variables = new HashMap<>();
        for (V1EnvVar variable : container.getEnv()) {
            variables.put(variable.getName(), value(variable, variables));
        }
        boolean isNode = container.getCommand().isEmpty();
        List<String> command = isNode ? List.of("kq", "server", "start") : container.getCommand();
        ProcessBuilder builder = new ProcessBuilder("env");
        // The chart's init containers have the variables and mounts of the node.
        for (V1Container init : pod.getSpec().getInitContainers()) {
            String count = Integer.toString(init.getCommand().size());
            builder.command()
                    .addAll(List.of("bash", "-c", "\"${@:1:$0}\" && exec \"${@:$0+1}\"", count));
            init.getCommand()
                    .forEach(word -> builder.command().add(local(expand(word, variables))));
        }
        command.forEach(word -> builder.command().add(local(expand(word, variables))));
        Map<String, String> environment = builder.environment();
        environment.clear();
        variables.forEach((name, value) -> environment.put(name, local(value)));
        environment.put("PATH", Distribution.home().resolve("bin") + ":" + System.getenv("PATH"));
        environment.put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
        environment.put("KUBERNETES_SERVICE_PORT", Integer.toString(plane.port()));
        network.connect(environment);
        if (isNode) {
            network.placeNode(pod.getMetadata().getName(), environment);
            // There is no memory limit that the pod's percentages could refer to.
            environment.put("KQ_HEAP_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1");
        }
        return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    private String value(V1EnvVar variable, Map<String, String> earlier) {
        if (variable.getValueFrom() == null) {
            return expand(variable.getValue(), earlier);
        }
        String field = variable.getValueFrom().getFieldRef().getFieldPath();
        return field.equals("metadata.name") ? pod.getMetadata().getName() : "";
    }

    /** As the kubelet: {@code $(NAME)} is replaced if it is defined, and {@code $$} is one sign. */
    private static String expand(String text, Map<String, String> variables) {
        return REFERENCE
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                found.group(1) == null
                                        ? "$"
                                        : variables.getOrDefault(found.group(1), found.group())));
    }

    private String local(String text) {
        String result = text;
        for (Map.Entry<String, Path> mount : mounts.entrySet()) {
            result = result.replace(mount.getKey(), mount.getValue().toString());
        }
        return result;
    }

    private Path materialize(V1Volume volume) throws IOException, InterruptedException {
        if (volume.getPersistentVolumeClaim() != null) {
            // By the claim's uid, so that a claim that was deleted and recreated is empty.
            String name = volume.getPersistentVolumeClaim().getClaimName();
            JsonObject claim = plane.json("GET", path("persistentvolumeclaims", name), "");
            String uid = claim.getAsJsonObject("metadata").get("uid").getAsString();
            return Files.createDirectories(directory.resolve(uid));
        }
        Path files = Files.createTempDirectory(directory, volume.getName());
        for (V1VolumeProjection source : volume.getProjected().getSources()) {
            if (source.getServiceAccountToken() != null) {
                writeServiceAccount(files);
            } else if (source.getSecret() != null) {
                String path = path("secrets", source.getSecret().getName());
                if (Boolean.TRUE.equals(source.getSecret().getOptional())
                        && plane.call("GET", path, "").statusCode() == 404) {
                    continue;
                }
                JsonObject secret = plane.json("GET", path, "");
                for (V1KeyToPath item : source.getSecret().getItems()) {
                    String value = secret.getAsJsonObject("data").get(item.getKey()).getAsString();
                    Path file = files.resolve(item.getPath());
                    Files.createDirectories(file.getParent());
                    Files.write(file, Base64.getDecoder().decode(value));
                }
            }
        }
        return files;
    }

    /** A real token, so that the API server enforces the chart's Roles. */
    private void writeServiceAccount(Path files) throws IOException, InterruptedException {
        String account = path("serviceaccounts", pod.getSpec().getServiceAccountName());
        JsonObject status = plane.json("POST", account + "/token", "{}").getAsJsonObject("status");
        Files.writeString(files.resolve("token"), status.get("token").getAsString());
        Files.writeString(files.resolve("namespace"), pod.getMetadata().getNamespace());
        Files.copy(plane.certificate(), files.resolve("ca.crt"));
    }

    private String path(String kind, String name) {
        return "/api/v1/namespaces/" + pod.getMetadata().getNamespace() + "/" + kind + "/" + name;
    }
}
