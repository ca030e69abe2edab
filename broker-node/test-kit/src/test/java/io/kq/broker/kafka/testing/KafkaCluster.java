package io.kq.broker.kafka.testing;

import static io.kq.runtime.Eventually.eventually;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.kq.broker.InJvmNode;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.runtime.FreePorts;
import io.kq.runtime.Threads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.DynamicTest;

/**
 * Nodes in this JVM, numbered from 0, with unmodified Kafka clients for them. The caller closes
 * every client. Starting takes seconds, so the tests of a class share one cluster.
 */
public final class KafkaCluster implements AutoCloseable {

    private static final int VOTERS = 3;

    /** A node's start blocks until the other voters have started. */
    private static final Executor NEW_THREAD =
            task -> Threads.named("test-node").newThread(task).start();

    private final Path directory;
    private final int voterCount;
    private final IntFunction<List<String>> settings;

    /** Of each node, the first of three: client, metadata and node. */
    private final int[] ports;

    private final Map<Integer, InJvmNode> nodes = new ConcurrentHashMap<>();

    /** A test of one version of an API. */
    public interface VersionTest {
        void run(RawKafkaClient client, short version) throws Exception;
    }

    private KafkaCluster(
            Path directory, int nodeCount, int voterCount, IntFunction<List<String>> settings) {
        this.voterCount = voterCount;
        this.directory = directory;
        this.settings = settings;
        this.ports = IntStream.range(0, nodeCount).map(id -> FreePorts.row(3)).toArray();
    }

    /**
     * Starts the nodes and waits for them. Three of them vote, or one if there are fewer.
     *
     * @param settings {@code key=value} for every node; {@code {id}} stands for its id
     */
    public static KafkaCluster start(Path directory, int nodeCount, String... settings) {
        return start(
                directory, nodeCount, nodeCount < VOTERS ? 1 : VOTERS, id -> List.of(settings));
    }

    /** The same with settings by node id. The first nodes vote. */
    public static KafkaCluster start(
            Path directory, int nodeCount, int voterCount, IntFunction<List<String>> settings) {
        KafkaCluster cluster = new KafkaCluster(directory, nodeCount, voterCount, settings);
        try {
            inParallel(IntStream.range(0, nodeCount).mapToObj(id -> () -> cluster.startNode(id)));
            cluster.awaitApplied();
        } catch (RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    private static void inParallel(Stream<Runnable> tasks) {
        CompletableFuture.allOf(
                        tasks.map(task -> CompletableFuture.runAsync(task, NEW_THREAD))
                                .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** Starts a stopped node with its data and its ports. */
    public void startNode(int nodeId) {
        startNode(nodeId, List.of());
    }

    /** The same with further settings, which override the cluster's. */
    public void startNode(int nodeId, List<String> more) {
        List<String> all = new ArrayList<>(settingsOf(nodeId));
        all.addAll(more);
        nodes.put(nodeId, InJvmNode.start(dataDirectory(nodeId), all));
    }

    public Path dataDirectory(int nodeId) {
        return directory.resolve("node-" + nodeId);
    }

    public List<String> settingsOf(int nodeId) {
        String voters =
                IntStream.range(0, voterCount)
                        .mapToObj(id -> id + "@127.0.0.1:" + (ports[id] + 2))
                        .collect(joining(","));
        List<String> all =
                new ArrayList<>(
                        List.of(
                                "node.id=" + nodeId,
                                "listeners=127.0.0.1:" + ports[nodeId],
                                "metadata.listener=127.0.0.1:" + (ports[nodeId] + 1),
                                "node.listener=127.0.0.1:" + (ports[nodeId] + 2),
                                "admin.listener=127.0.0.1:0",
                                "metadata.peers=" + voters,
                                "coordination.shards=1",
                                "drain.timeout=2s"));
        settings.apply(nodeId)
                .forEach(setting -> all.add(setting.replace("{id}", Integer.toString(nodeId))));
        return all;
    }

    /** Starts stopped nodes at the same time, as voters need. */
    public void startNodes(Collection<Integer> nodeIds) {
        inParallel(nodeIds.stream().map(id -> () -> startNode(id)));
    }

    /** Stops a node in an orderly way, and fails if it has had a fault. */
    public void stopNode(int nodeId) {
        stop(nodeId, InJvmNode::close);
    }

    /** Stops nodes at the same time, without handing over their partitions. */
    public void stopWithoutDraining(Collection<Integer> nodeIds) {
        inParallel(nodeIds.stream().map(id -> () -> stop(id, InJvmNode::closeWithoutDraining)));
    }

    private void stop(int nodeId, Consumer<InJvmNode> close) {
        InJvmNode node = node(nodeId);
        nodes.remove(nodeId);
        close.accept(node);
        assertThat(node.faults()).as("faults of node " + nodeId).isEmpty();
    }

    /**
     * Waits until all running nodes have applied the metadata that any of them has now. Set-up
     * calls it after a change, because the test may ask another node next.
     */
    public void awaitApplied() {
        long newest = nodes.values().stream().mapToLong(InJvmNode::metadataIndex).max().orElse(0);
        eventually(
                "all nodes have applied metadata index " + newest,
                () -> nodes.values().stream().allMatch(node -> node.metadataIndex() >= newest));
    }

    public InJvmNode node(int nodeId) {
        return Objects.requireNonNull(nodes.get(nodeId), "the node is not running");
    }

    /** The port of a node's default client listener. */
    public int port(int nodeId) {
        return ports[nodeId];
    }

    /** A plaintext gRPC channel to the same port, which closes with the node. */
    public ManagedChannel channel(int nodeId) {
        return node(nodeId).channel();
    }

    public String bootstrapServers() {
        return IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).collect(joining(","));
    }

    /** What every client needs; a new copy. */
    public Properties clientProperties() {
        return properties(Map.of());
    }

    private Properties properties(Map<?, ?> overrides) {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", bootstrapServers());
        properties.putAll(overrides);
        return properties;
    }

    public Admin admin() {
        return admin(Map.of());
    }

    public Admin admin(Map<?, ?> overrides) {
        return Admin.create(properties(overrides));
    }

    public KafkaProducer<byte[], byte[]> producer(Map<?, ?> overrides) {
        return new KafkaProducer<>(
                properties(overrides), new ByteArraySerializer(), new ByteArraySerializer());
    }

    public KafkaConsumer<byte[], byte[]> consumer(Map<?, ?> overrides) {
        return new KafkaConsumer<>(
                properties(overrides), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** A plaintext connection to node 0. */
    public RawKafkaClient connect() {
        return connect(0);
    }

    public RawKafkaClient connect(int nodeId) {
        return RawKafkaClient.connect(port(nodeId));
    }

    /** For a {@code @TestFactory}: one test, on a new connection, for each advertised version. */
    public Stream<DynamicTest> everyVersion(ApiKeys api, VersionTest test) {
        try (RawKafkaClient client = connect()) {
            return client.versions(api).stream()
                    .map(version ->
                            DynamicTest.dynamicTest(
                                    api.name + " v" + version, () -> run(test, version)));
        }
    }

    private void run(VersionTest test, short version) throws Exception {
        try (RawKafkaClient client = connect()) {
            test.run(client, version);
        }
    }

    @Override
    public void close() {
        stopWithoutDraining(List.copyOf(nodes.keySet()));
    }
}
