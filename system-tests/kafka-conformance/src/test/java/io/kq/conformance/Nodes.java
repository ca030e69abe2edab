package io.kq.conformance;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.InJvmNode;
import io.kq.conformance.ClusterSpec.Controller;
import io.kq.runtime.FreePorts;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** The nodes of one cluster, in this JVM, numbered from 0 apart from a separate controller. */
final class Nodes implements AutoCloseable {

    private static final int VOTERS = 3;

    /**
     * How long a test waits for a node whose ports are already closed. {@code ConsumerBounceTest}
     * stops three nodes in turn within a {@code max.poll.interval.ms} of 6 s.
     */
    private static final long ABRUPT_STOP_WAIT_MILLIS = 1_000;

    private final ClusterSpec spec;
    private final Path directory;
    private final Optional<SaslUsers> users;

    /** Of each node, the first of three: client, metadata and node. */
    private final int[] ports;

    private final Map<Integer, CompletableFuture<InJvmNode>> running = new ConcurrentHashMap<>();

    /** Each completes with the node's faults. */
    private final Map<Integer, CompletableFuture<List<String>>> stopping =
            new ConcurrentHashMap<>();

    private volatile boolean disturbed;

    private Nodes(ClusterSpec spec) {
        this.spec = spec;
        int count = spec.settings().size() + (spec.controller() == Controller.COMBINED ? 0 : 1);
        this.ports = IntStream.range(0, count).map(id -> FreePorts.row(3)).toArray();
        try {
            this.directory = Files.createTempDirectory("kq-conformance");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.users = spec.sasl() ? Optional.of(new SaslUsers(directory)) : Optional.empty();
    }

    static Nodes start(ClusterSpec spec) {
        Nodes nodes = new Nodes(spec);
        try {
            nodes.start(nodes.allIds());
            nodes.awaitStarts();
            nodes.users.ifPresent(users -> users.create(nodes.bootstrapServers()));
        } catch (RuntimeException e) {
            Utils.closeQuietly(nodes, "the nodes");
            throw e;
        }
        return nodes;
    }

    /**
     * Waits only for a cluster of one node, as Kafka's harness always does. Tests start brokers one
     * by one, and any other node needs a quorum to get ready.
     */
    void start(List<Integer> ids) {
        for (int id : ids) {
            running.computeIfAbsent(id, absent -> inNewThread(() -> startNode(id)));
        }
        if (ports.length == 1) {
            awaitStarts();
        }
    }

    private InJvmNode startNode(int id) {
        awaitStop(id);
        return InJvmNode.start(directory(id), settings(id));
    }

    private void awaitStarts() {
        running.values().forEach(CompletableFuture::join);
    }

    ClusterSpec spec() {
        return spec;
    }

    /** The nodes that a test takes for the brokers. */
    List<Integer> ids() {
        return IntStream.range(0, spec.settings().size()).boxed().toList();
    }

    private List<Integer> allIds() {
        return Stream.concat(ids().stream(), voterIds().stream()).distinct().toList();
    }

    /** In a cluster too small for three, the last node votes: tests stop the first. */
    List<Integer> voterIds() {
        if (spec.controller() != Controller.COMBINED) {
            return List.of(ClusterSpec.FIRST_CONTROLLER_ID);
        }
        return ports.length < VOTERS ? List.of(ports.length - 1) : ids().subList(0, VOTERS);
    }

    int port(int id) {
        return ports[id == ClusterSpec.FIRST_CONTROLLER_ID ? ports.length - 1 : id];
    }

    Path directory(int id) {
        return directory.resolve("node-" + id);
    }

    String bootstrapServers() {
        return addresses(ids());
    }

    String bootstrapControllers() {
        return addresses(voterIds());
    }

    private String addresses(List<Integer> ids) {
        return ids.stream().map(id -> "127.0.0.1:" + port(id)).collect(joining(","));
    }

    boolean isRunning(int id) {
        return running.containsKey(id);
    }

    /** Whether no node has been stopped or has had a fault. */
    boolean isUndisturbed() {
        return !disturbed
                && running.values().stream().allMatch(node -> node.join().faults().isEmpty());
    }

    private List<String> settings(int id) {
        boolean broker = ids().contains(id);
        List<String> settings =
                new ArrayList<>(broker ? spec.settings().get(id) : spec.controllerSettings());
        // Clients are told only of the nodes that have the listener they connected to.
        boolean ownListener = broker && spec.controller() == Controller.HIDDEN;
        settings.add(
                (ownListener ? "named.listeners=TEST://" : "listeners=") + "127.0.0.1:" + port(id));
        users.ifPresent(
                present -> settings.addAll(present.nodeSettings(ownListener ? "TEST" : "CLIENT")));
        settings.addAll(
                List.of(
                        "node.id=" + id,
                        "metadata.listener=127.0.0.1:" + (port(id) + 1),
                        "node.listener=127.0.0.1:" + (port(id) + 2),
                        "admin.listener=127.0.0.1:0",
                        "metadata.peers="
                                + voterIds().stream()
                                        .map(voter -> voter + "@127.0.0.1:" + (port(voter) + 2))
                                        .collect(joining(","))));
        return settings;
    }

    /**
     * Stops nodes together. A node's faults fail the test, at the latest when it starts again or
     * the cluster closes.
     */
    void stop(List<Integer> ids) {
        disturbed = true;
        awaitStarts();
        for (int id : ids) {
            CompletableFuture<InJvmNode> node = running.remove(id);
            if (node != null) {
                stopping.put(id, beginStop(node.join()));
            }
        }
        if (spec.controlledShutdown()) {
            ids.forEach(this::awaitStop);
        } else {
            CompletableFuture.allOf(
                            ids.stream()
                                    .map(stopping::get)
                                    .filter(Objects::nonNull)
                                    .toArray(CompletableFuture<?>[]::new))
                    .completeOnTimeout(null, ABRUPT_STOP_WAIT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private CompletableFuture<List<String>> beginStop(InJvmNode node) {
        if (!spec.controlledShutdown()) {
            node.closePorts();
        }
        return inNewThread(() -> {
            node.close();
            return node.faults();
        });
    }

    private void awaitStop(int id) {
        CompletableFuture<List<String>> faults = stopping.remove(id);
        if (faults != null) {
            assertThat(faults.join()).as("faults of node %d", id).isEmpty();
        }
    }

    private static <T> CompletableFuture<T> inNewThread(Supplier<T> task) {
        return CompletableFuture.supplyAsync(
                        task, runnable -> Threads.named("test-node").newThread(runnable).start())
                .orTimeout(2, TimeUnit.MINUTES);
    }

    @Override
    public void close() {
        stop(allIds());
        allIds().forEach(this::awaitStop);
        try {
            Utils.delete(directory.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
