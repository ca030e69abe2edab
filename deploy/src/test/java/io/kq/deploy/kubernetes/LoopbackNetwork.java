package io.kq.deploy.kubernetes;

import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Stands in for the pod network and its DNS: each node has a loopback address of its own, the JVMs
 * resolve the pods' names from a file, and the chart's ports are replaced by free ones.
 */
final class LoopbackNetwork {

    private static final int PODS_PER_SET = 5;

    private final String namespace;
    private final Path hosts;
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, String> ports = new HashMap<>();

    LoopbackNetwork(String namespace, Path directory) throws IOException {
        this.namespace = namespace;
        for (String port : List.of(":9092", ":9093", ":9094", ":9096", ":8080", ":8081")) {
            ports.put(port, ":" + FreePorts.next());
        }
        StringBuilder lines = new StringBuilder("127.0.0.1 localhost ");
        lines.append(InetAddress.getLocalHost().getHostName()).append('\n');
        for (String set : List.of("kq", "kq-controller")) {
            for (int ordinal = 0; ordinal < PODS_PER_SET; ordinal++) {
                String pod = set + "-" + ordinal;
                String address = "127.0.1." + (addresses.size() + 10);
                addresses.put(pod, address);
                lines.append(String.join(" ", address, host(pod), pod + "." + set + "-headless\n"));
            }
        }
        hosts = Files.writeString(directory.resolve("hosts"), lines);
    }

    /** The pod's name in the cluster's DNS. */
    String host(String pod) {
        String set = pod.substring(0, pod.lastIndexOf('-'));
        return pod + "." + set + "-headless." + namespace + ".svc.cluster.local";
    }

    /** Lets a process with these variables reach the pods. */
    void connect(Map<String, String> environment) {
        environment.replaceAll((name, value) -> withFreePorts(value));
        environment.put("KQ_JVM_OPTS", "-Djdk.net.hosts.file=" + hosts);
        environment.put("KQ_CLI_OPTS", "-Djdk.net.hosts.file=" + hosts);
    }

    /** Sets what a node in a real pod derives from its host name and its own network interface. */
    void placeNode(String pod, Map<String, String> environment) {
        environment.replaceAll((name, value) -> value.replace("0.0.0.0", address(pod)));
        int offset = Integer.parseInt(environment.getOrDefault("KQ_CONF_NODE_ID_OFFSET", "0"));
        int ordinal = Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
        environment.remove("KQ_CONF_NODE_ID_OFFSET");
        environment.put("KQ_CONF_NODE_ID", Integer.toString(offset + ordinal));
        environment.put("KQ_CONF_ADVERTISED_LISTENERS", withFreePorts(host(pod) + ":9092"));
        if (environment.containsKey("KQ_CONF_TLS_CERT")) {
            environment.put(
                    "KQ_CONF_ADVERTISED_NAMED_LISTENERS",
                    withFreePorts("OPERATOR://" + host(pod) + ":9096"));
            // On loopback the admin port has no TLS.
            environment.computeIfPresent(
                    "KQ_CONF_LISTENER_SECURITY_PROTOCOL_MAP",
                    (name, map) -> map.replaceFirst("(ADMIN_HTTP:\\w*)SSL", "$1PLAINTEXT"));
        }
    }

    /** The pod's readiness probe. */
    boolean isReady(String pod) {
        try {
            URI probe = URI.create(withFreePorts("http://" + address(pod) + ":8080/readyz"));
            var connection = (HttpURLConnection) probe.toURL().openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout((int) ControlPlane.TIMEOUT.toMillis());
            try {
                return connection.getResponseCode() == 200;
            } finally {
                connection.disconnect();
            }
        } catch (IOException notListening) {
            return false;
        }
    }

    private String address(String pod) {
        return Objects.requireNonNull(addresses.get(pod), pod);
    }

    private String withFreePorts(String text) {
        String result = text;
        for (Map.Entry<String, String> port : ports.entrySet()) {
            result = result.replaceAll(port.getKey() + "\\b", port.getValue());
        }
        return result;
    }
}
