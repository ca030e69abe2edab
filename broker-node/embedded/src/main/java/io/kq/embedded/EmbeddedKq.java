package io.kq.embedded;

import static java.util.stream.Collectors.joining;

import io.kq.embedded.ClusterLayout.Port;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * A real kq cluster in this JVM, on free loopback ports. Each node serves gRPC, the Kafka protocol
 * and the schema registry.
 *
 * <pre>{@code
 * try (EmbeddedKq kq = EmbeddedKq.builder().nodes(3).topic("orders", 6).start()) {
 *     String servers = kq.bootstrapServers();
 *     kq.restartNode(1);
 * }
 * }</pre>
 *
 * <p>Node ids start at 0. Nodes 0 to 2 are the voters of the metadata quorum; with fewer than three
 * nodes, only node 0 is. The class is thread-safe: calls that change the cluster run one at a time,
 * block until they are done, and throw {@link IllegalStateException} if they fail.
 */
public final class EmbeddedKq implements AutoCloseable {

    /** The most nodes in a cluster. */
    public static final int NODES_MAX = 9;

    private static final int PORT_MAX = 65_535;
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(2);

    private final ClusterLayout layout;
    private final List<Map<String, String>> settings;
    private final Duration timeout;
    private final NavigableMap<Integer, NodeRun> running = new TreeMap<>();

    /** The faults of the nodes that have stopped. */
    private final List<Throwable> faults = new ArrayList<>();

    private boolean closed;

    private EmbeddedKq(ClusterLayout layout, List<Map<String, String>> settings, Duration timeout) {
        this.layout = layout;
        this.settings = settings;
        this.timeout = timeout;
    }

    /** Starts a single-node cluster, and waits until it serves requests. */
    public static EmbeddedKq start() {
        return builder().start();
    }

    /** Returns a builder for a cluster with more nodes, topics or settings. */
    public static Builder builder() {
        return new Builder();
    }

    /** The client addresses of all nodes, running or not, for gRPC and Kafka clients alike. */
    public String bootstrapServers() {
        return IntStream.range(0, nodeCount()).mapToObj(this::address).collect(joining(","));
    }

    /** New properties with only {@code bootstrap.servers}. */
    public Properties clientProperties() {
        Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", bootstrapServers());
        return properties;
    }

    /** The client address of one node, as {@code host:port}. */
    public String address(int node) {
        return layout.address(requireNode(node), Port.CLIENT);
    }

    /** {@link #httpUrl} of node 0, for {@code schema.registry.url}. */
    public String schemaRegistryUrl() {
        return httpUrl(0);
    }

    /** Where a node serves the schema registry, the web console and {@code /metrics}. */
    public String httpUrl(int node) {
        return "http://" + layout.address(requireNode(node), Port.ADMIN);
    }

    /** A node's data directory, which {@link #close} deletes. */
    public Path dataDirectory(int node) {
        return layout.dataDirectory(requireNode(node));
    }

    /** The number of nodes, running or not. */
    public int nodeCount() {
        return layout.nodes();
    }

    /** Whether the node has been started, and has neither been stopped nor failed. */
    public synchronized boolean isRunning(int node) {
        NodeRun run = running.get(requireNode(node));
        return run != null && run.faults().isEmpty();
    }

    /** Creates a topic with the default replication factor, and waits until it can be used. */
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /**
     * Like {@link #createTopic(String, int)}, with topic configs such as {@code cleanup.policy}.
     */
    public synchronized void createTopic(String name, int partitions, Map<String, String> configs) {
        requirePartitions(partitions);
        requireOpen();
        removeFailed();
        String action = "create topic " + name;
        requireQuorum(action, running.keySet());
        NodeRun run = Objects.requireNonNull(running.get(running.firstKey()));
        Futures.awaitAll(
                action, List.of(run.createTopic(name, partitions, Map.copyOf(configs))), timeout);
    }

    /**
     * Stops a node as SIGTERM does: it first hands over the partitions that it leads. It keeps its
     * data and its ports. Does nothing if the node is stopped.
     */
    public synchronized void stopNode(int node) {
        requireOpen();
        removeFailed();
        stop(Set.of(requireNode(node)), hasQuorum(running.keySet()));
    }

    /**
     * Starts those of the nodes that are stopped, and waits until they serve. A node cannot start
     * without a majority of the voters, so after stopping all nodes, start them in one call.
     */
    public synchronized void startNodes(int... nodes) {
        requireOpen();
        removeFailed();
        Set<Integer> ids = new TreeSet<>();
        Arrays.stream(nodes).forEach(node -> ids.add(requireNode(node)));
        ids.removeAll(running.keySet());
        if (ids.isEmpty()) {
            return;
        }
        String action = "start nodes " + ids;
        Set<Integer> after = new TreeSet<>(ids);
        after.addAll(running.keySet());
        requireQuorum(action, after);

        // All settings are checked before the first node starts to wait for the others.
        Map<Integer, NodeRun> runs = new TreeMap<>();
        ids.forEach(id -> runs.put(id, new NodeRun(layout.settings(id, settings.get(id)))));
        List<CompletableFuture<?>> starts = new ArrayList<>();
        runs.values().forEach(run -> starts.add(run.start()));
        running.putAll(runs);
        try {
            Futures.awaitAll(action, starts, timeout);
        } catch (IllegalStateException failure) {
            cleanUpAfter(failure, () -> stop(ids, false));
            throw failure;
        }
    }

    /** Stops a node if it is running, and starts it with the same data and ports. */
    public synchronized void restartNode(int node) {
        stopNode(node);
        startNodes(node);
    }

    /**
     * Stops all nodes and deletes their data. A second call does nothing.
     *
     * @throws IllegalStateException if a node has had an error that would have ended its process;
     *     everything is still cleaned up
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (layout) {
            stop(Set.copyOf(running.keySet()), false);
        }
        requireNoFaults();
    }

    /** Throws the errors that {@link #close} would, and leaves the other nodes running. */
    synchronized void requireNoFaults() {
        removeFailed();
        if (!faults.isEmpty()) {
            IllegalStateException failure =
                    new IllegalStateException(faults.get(0).getMessage(), faults.get(0).getCause());
            faults.stream().skip(1).forEach(failure::addSuppressed);
            throw failure;
        }
    }

    /** Removes the nodes that have failed, so that they count for no quorum and can start again. */
    private void removeFailed() {
        Set<Integer> failed = new TreeSet<>(running.keySet());
        failed.removeIf(this::isRunning);
        if (!failed.isEmpty()) {
            stop(failed, false);
        }
    }

    private void stop(Set<Integer> ids, boolean drain) {
        List<NodeRun> runs = ids.stream().map(running::remove).filter(Objects::nonNull).toList();
        List<CompletableFuture<?>> stops = new ArrayList<>();
        runs.forEach(run -> stops.add(run.stop(drain)));
        try {
            Futures.awaitEach("stop nodes " + ids, stops, STOP_TIMEOUT);
        } finally {
            runs.forEach(run -> faults.addAll(run.faults()));
        }
    }

    private static void cleanUpAfter(RuntimeException failure, Runnable cleanUp) {
        try {
            cleanUp.run();
        } catch (RuntimeException another) {
            failure.addSuppressed(another);
        }
    }

    private boolean hasQuorum(Set<Integer> ids) {
        return ids.stream().filter(id -> id < layout.voters()).count() > layout.voters() / 2;
    }

    private void requireQuorum(String action, Set<Integer> ids) {
        if (!hasQuorum(ids)) {
            throw new IllegalStateException(
                    "cannot "
                            + action
                            + " without a majority of the voters "
                            + IntStream.range(0, layout.voters()).boxed().toList()
                            + "; start them with one call of startNodes");
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the cluster is closed");
        }
    }

    private int requireNode(int node) {
        return requireNode(node, nodeCount());
    }

    private static int requireNode(int node, int count) {
        if (node < 0 || node >= count) {
            throw new IllegalArgumentException(
                    "there is no node " + node + "; the ids are 0 to " + (count - 1));
        }
        return node;
    }

    private static void requirePartitions(int partitions) {
        if (partitions < 1) {
            throw new IllegalArgumentException(
                    "a topic needs at least one partition, not " + partitions);
        }
    }

    private static int requirePort(int port) {
        if (port < 0 || port > PORT_MAX) {
            throw new IllegalArgumentException("a port is 0 to " + PORT_MAX + ", not " + port);
        }
        return port;
    }

    /** Describes a cluster, and can start any number of them. Not thread-safe. */
    public static final class Builder {

        private final Map<String, String> settings = new HashMap<>();
        private final Map<Integer, Map<String, String>> nodeSettings = new HashMap<>();
        private final Map<String, Integer> topics = new LinkedHashMap<>();
        private final Map<Integer, Integer> ports = new HashMap<>();
        private int nodes = 1;
        private Duration timeout = Duration.ofMinutes(2);

        private Builder() {}

        /** The number of nodes, from 1 (the default) to {@link #NODES_MAX}. */
        public Builder nodes(int count) {
            if (count < 1 || count > NODES_MAX) {
                throw new IllegalArgumentException(
                        "a cluster has 1 to " + NODES_MAX + " nodes, not " + count);
            }
            nodes = count;
            return this;
        }

        /** A topic that exists when the cluster has started. */
        public Builder topic(String name, int partitions) {
            requirePartitions(partitions);
            topics.put(Objects.requireNonNull(name, "name"), partitions);
            return this;
        }

        /** A node's client port on the loopback address. By default, or with 0, a free one. */
        public Builder port(int node, int port) {
            ports.put(node, requirePort(port));
            return this;
        }

        /**
         * Sets a config of all nodes, as in {@code kq.properties} or in a Kafka broker's {@code
         * server.properties}. Kafka configs that a node does not need are ignored, and only the
         * port of Kafka's {@code listeners} applies.
         */
        public Builder setting(String key, String value) {
            put(settings, key, value);
            return this;
        }

        /** A setting of one node, such as {@code rack.id}. It overrides that of all nodes. */
        public Builder setting(int node, String key, String value) {
            put(nodeSettings.computeIfAbsent(node, id -> new HashMap<>()), key, value);
            return this;
        }

        /** How long a start or the creation of a topic may take; two minutes by default. */
        public Builder timeout(Duration limit) {
            if (limit.isNegative() || limit.isZero()) {
                throw new IllegalArgumentException("the timeout must be positive, not " + limit);
            }
            timeout = limit;
            return this;
        }

        /**
         * Starts a cluster, and waits until all its nodes serve. A start that fails leaves nothing
         * behind.
         *
         * @throws IllegalArgumentException if a setting is unknown or invalid
         */
        public EmbeddedKq start() {
            nodeSettings.keySet().forEach(node -> requireNode(node, nodes));
            ports.keySet().forEach(node -> requireNode(node, nodes));
            List<Map<String, String>> all =
                    IntStream.range(0, nodes).mapToObj(this::settingsOf).toList();
            EmbeddedKq cluster =
                    new EmbeddedKq(new ClusterLayout(nodes, fixedPorts(all)), all, timeout);
            try {
                cluster.startNodes(IntStream.range(0, nodes).toArray());
                topics.forEach(cluster::createTopic);
                return cluster;
            } catch (RuntimeException failure) {
                cleanUpAfter(failure, cluster::close);
                throw failure;
            }
        }

        private Map<String, String> settingsOf(int node) {
            Map<String, String> all = new TreeMap<>(settings);
            all.putAll(nodeSettings.getOrDefault(node, Map.of()));
            return NodeRun.translate(all);
        }

        private Map<Integer, Integer> fixedPorts(List<Map<String, String>> translated) {
            Map<Integer, Integer> fixed = new HashMap<>();
            for (int node = 0; node < nodes; node++) {
                int port = ports.getOrDefault(node, 0);
                String listener = translated.get(node).get("listeners");
                if (port == 0 && listener != null) {
                    port = Integer.parseInt(listener.substring(listener.lastIndexOf(':') + 1));
                }
                if (fixed.containsValue(port)) {
                    throw new IllegalArgumentException(
                            "several nodes have port " + port + "; give each its own, or none");
                }
                if (port != 0) {
                    fixed.put(node, requirePort(port));
                }
            }
            return fixed;
        }

        private static void put(Map<String, String> settings, String key, String value) {
            if (key.contains("=")) {
                throw new IllegalArgumentException(
                        "'" + key + "' is not the name of a setting; pass the value separately");
            }
            Objects.requireNonNull(value, key);
            boolean kafkasListeners = key.strip().equals("listeners") && value.contains("://");
            if (ClusterLayout.RESERVED_SETTINGS.contains(key.strip()) && !kafkasListeners) {
                throw new IllegalArgumentException(key + " cannot be set for an embedded node");
            }
            settings.put(key.strip(), value);
        }
    }
}
