package io.kq.embedded;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The ports, directories and roles of a cluster's nodes, which stay the same over restarts. */
final class ClusterLayout implements AutoCloseable {

    /** Chosen here, or without meaning for a node that has no process of its own. */
    static final Set<String> RESERVED_SETTINGS =
            Set.of(
                    "node.id",
                    "process.roles",
                    "data.dirs",
                    "listeners",
                    "node.listener",
                    "metadata.listener",
                    "metadata.peers",
                    "admin.listener",
                    "log.format",
                    "logging.directory",
                    "memory.lock");

    private static final List<String> TEST_DEFAULTS =
            List.of(
                    "logging.level=warn",
                    "coordination.shards=1",
                    "group.initial.rebalance.delay.ms=0",
                    "num.network.threads=2",
                    "balancer.bootstrap.automatic=false",
                    // Tests write too little to gain from it.
                    "log.preallocate=false");

    private static final int VOTERS_MAX = 3;

    /** A node's listeners. */
    enum Port {
        CLIENT,
        NODE,
        METADATA,
        ADMIN
    }

    private final int nodes;
    private final Map<Integer, Integer> fixedClientPorts;
    private final ReservedPorts ports;
    private final Path directory;

    /** {@code fixedClientPorts} is by node. Any other port is a free one. */
    ClusterLayout(int nodes, Map<Integer, Integer> fixedClientPorts) {
        this.nodes = nodes;
        this.fixedClientPorts = Map.copyOf(fixedClientPorts);
        this.ports = new ReservedPorts(nodes * Port.values().length);
        try {
            this.directory = Files.createTempDirectory("kq-embedded");
        } catch (IOException e) {
            ports.close();
            throw new UncheckedIOException("cannot create the data directory: " + e, e);
        }
    }

    int nodes() {
        return nodes;
    }

    /** The nodes below this id are the voters. */
    int voters() {
        return nodes < VOTERS_MAX ? 1 : VOTERS_MAX;
    }

    @SuppressWarnings("EnumOrdinal")
    String address(int node, Port port) {
        if (port == Port.CLIENT && fixedClientPorts.containsKey(node)) {
            return ReservedPorts.HOST + ":" + fixedClientPorts.get(node);
        }
        return ports.address(node * Port.values().length + port.ordinal());
    }

    Path dataDirectory(int node) {
        return directory.resolve("node-" + node);
    }

    /** All settings of a node, of which later ones override earlier ones. */
    List<String> settings(int node, Map<String, String> overrides) {
        List<String> settings = new ArrayList<>(TEST_DEFAULTS);
        overrides.forEach((key, value) -> settings.add(key + "=" + value));
        settings.add("node.id=" + node);
        settings.add("data.dirs=" + dataDirectory(node));
        settings.add("listeners=" + address(node, Port.CLIENT));
        settings.add("node.listener=" + address(node, Port.NODE));
        settings.add("metadata.listener=" + address(node, Port.METADATA));
        settings.add("admin.listener=" + address(node, Port.ADMIN));
        settings.add(
                IntStream.range(0, voters())
                        .mapToObj(voter -> voter + "@" + address(voter, Port.NODE))
                        .collect(joining(",", "metadata.peers=", "")));
        return settings;
    }

    /** Frees the ports and deletes the data. */
    @Override
    public void close() {
        ports.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory + ": " + e, e);
        }
    }
}
