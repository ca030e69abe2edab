package io.kq.benchmark.compare.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** How the nodes of kq or Kafka are configured and started. */
public interface Product {

    /** The heap of every node in a comparison with Kafka. */
    List<String> HEAP_OPTIONS = List.of("-Xms1g", "-Xmx1g");

    default int nodeCount() {
        return Cluster.NODES;
    }

    /**
     * Prepares a node that keeps its partitions in {@code directory/data}.
     *
     * @param keyStore a PEM file with the key and certificate of the TLS listener
     * @return the command that starts or restarts the node
     */
    ProcessBuilder configure(int node, Path directory, Ports ports, Path keyStore)
            throws IOException, InterruptedException;
}
