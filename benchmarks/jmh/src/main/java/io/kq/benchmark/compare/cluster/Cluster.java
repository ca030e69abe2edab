package io.kq.benchmark.compare.cluster;

import io.kq.benchmark.compare.cluster.Ports.Use;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The nodes of one product, each with a plaintext and a TLS listener for clients. An existing
 * cluster has only an address: it has no nodes that could be started, killed or measured.
 */
public final class Cluster {

    /** The usual number of nodes, and the most voters and replicas. */
    public static final int NODES = 3;

    private final boolean kq;
    private final Ports ports;
    private final Endpoint endpoint;
    private final Optional<Path> ca;
    private final Path directory;
    private final List<Volume> volumes;
    private final Topics topics;
    private final List<ProcessBuilder> commands = new ArrayList<>();

    /** By node id. The shutdown hook reads it too. */
    private final List<Process> nodes = new CopyOnWriteArrayList<>();

    /**
     * Configures the nodes without starting them.
     *
     * @param logs where each node's output goes, in a file named after {@code directory}
     * @param volumes by node id; none if the nodes share the machine's disk
     */
    public Cluster(
            Product product,
            Path directory,
            Path logs,
            Certificates certificates,
            List<Volume> volumes)
            throws IOException, InterruptedException {
        this.kq = product instanceof KqProduct;
        this.ports = Ports.free(product.nodeCount());
        this.endpoint = new Endpoint(ports.addresses(Use.PLAINTEXT), Map.of());
        this.ca = Optional.of(certificates.ca());
        this.directory = directory;
        this.volumes = List.copyOf(volumes);
        List<Path> data = new ArrayList<>();
        for (int node = 0; node < ports.nodeCount(); node++) {
            Path home = Files.createDirectories(directory.resolve(Integer.toString(node)));
            Path log = logs.resolve(directory.getFileName() + "-" + node + ".log");
            Files.write(log, new byte[0]);
            commands.add(
                    product.configure(node, home, ports, certificates.keyStore())
                            .redirectErrorStream(true)
                            .redirectOutput(Redirect.appendTo(log.toFile())));
            data.add(home.resolve("data"));
        }
        this.topics = Topics.ofOwnNodes(endpoint, data);
    }

    /**
     * Connects to an existing cluster.
     *
     * @throws IllegalArgumentException if it does not respond, or rejects the client
     */
    public Cluster(Endpoint endpoint, boolean kq, Path directory) throws InterruptedException {
        this.kq = kq;
        this.ports = Ports.NONE;
        this.endpoint = endpoint;
        this.ca = Optional.empty();
        this.directory = directory;
        this.volumes = List.of();
        this.topics = Topics.ofExistingCluster(endpoint);
    }

    public boolean isExisting() {
        return ports.equals(Ports.NONE);
    }

    /** Starts the nodes that do not run, and does not wait for them. */
    public void startNodes() throws IOException {
        for (int node = 0; node < ports.nodeCount(); node++) {
            if (node == nodes.size()) {
                nodes.add(commands.get(node).start());
            } else if (!nodes.get(node).isAlive()) {
                nodes.set(node, commands.get(node).start());
            }
        }
    }

    /** Writes the nodes' large segments to their disks, and drops them from the page cache. */
    public void evictSegments() throws IOException, InterruptedException {
        String script =
                "find . -ignore_readdir_race -name '*.log' -size +1M -exec sync {} ';'"
                        + " -exec dd if={} iflag=nocache count=0 status=none ';'";
        Commands.run(new ProcessBuilder("sh", "-c", script).directory(directory.toFile()));
    }

    public Volume volume(int node) {
        return volumes.get(node);
    }

    /** Sends SIGKILL. */
    public void kill(int node) {
        nodes.get(node).destroyForcibly();
    }

    /** Sends SIGSTOP. */
    public void freeze(int node) throws IOException, InterruptedException {
        Commands.run(new ProcessBuilder("sh", "-c", "kill -STOP " + nodes.get(node).pid()));
    }

    /** Sends SIGTERM, and waits until the process has ended. */
    public void shutDown(int node) throws InterruptedException {
        nodes.get(node).destroy();
        nodes.get(node).waitFor();
    }

    /** Kills all nodes and waits for their end, or cleans up an existing cluster. Any thread. */
    public void stop() {
        if (isExisting()) {
            topics.cleanUp();
        }
        nodes.forEach(Process::destroyForcibly);
        nodes.forEach(node -> node.onExit().join());
    }

    /** Whether it runs kq, whose guarantees a round checks more strictly than Kafka's. */
    public boolean isKq() {
        return kq;
    }

    public String bootstrap(boolean tls) {
        return tls ? ports.addresses(Use.TLS) : endpoint.bootstrap();
    }

    /** What Kafka's clients need beside the address. */
    public Map<String, String> clientProperties() {
        return endpoint.properties();
    }

    /** A GET request to a kq node's admin port, which also serves the schema registry. */
    public HttpURLConnection get(int node, String path) throws IOException {
        URI uri = URI.create("http://" + ports.address(node, Use.ADMIN) + path);
        var request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        request.setRequestProperty("Accept", "application/json");
        return request;
    }

    /** The CA of the TLS listeners. */
    public Optional<Path> ca() {
        return ca;
    }

    Ports ports() {
        return ports;
    }

    public Topics topics() {
        return topics;
    }

    /** The process ids, by node id. */
    public List<Long> pids() {
        return nodes.stream().map(Process::pid).toList();
    }

    /** User and system time of all nodes. Throws if one has ended. */
    public Duration cpuTime() {
        return nodes.stream()
                .map(node -> node.info().totalCpuDuration().orElseThrow())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** The size of a node's objects after a full collection, which this causes. */
    public long liveHeapBytes(int node) throws IOException, InterruptedException {
        String pid = Long.toString(nodes.get(node).pid());
        String histogram =
                Commands.run(
                                new ProcessBuilder(
                                        Commands.jdkTool("jcmd"), pid, "GC.class_histogram"))
                        .strip();
        // The last line is "Total INSTANCES BYTES".
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }

    /** Starts a flight recording on every node. */
    public void startRecording(String name) throws IOException, InterruptedException {
        for (long pid : pids()) {
            jcmd(pid, "JFR.start", name, "settings=profile");
        }
    }

    /** Ends the recordings, and writes them to {@code NAME-NODE.jfr}. */
    public void stopRecording(String name, Path directory)
            throws IOException, InterruptedException {
        for (int node = 0; node < ports.nodeCount(); node++) {
            Path file = directory.resolve(name + "-" + node + ".jfr").toAbsolutePath();
            jcmd(pids().get(node), "JFR.stop", name, "filename=" + file);
        }
    }

    private static void jcmd(long pid, String command, String recording, String option)
            throws IOException, InterruptedException {
        String tool = Commands.jdkTool("jcmd");
        Commands.run(
                new ProcessBuilder(tool, Long.toString(pid), command, "name=" + recording, option));
    }
}
