package io.kq.benchmark.compare.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The consecutive loopback ports of one cluster. */
public record Ports(int first, int nodeCount) {

    /** Of a cluster that this process has not started. */
    static final Ports NONE = new Ports(0, 0);

    /** What a port is for. Kafka does not need the last. */
    public enum Use {
        PLAINTEXT(0),
        TLS(1),
        QUORUM(2),
        NODE(3),
        ADMIN(4);

        private final int index;

        Use(int index) {
            this.index = index;
        }
    }

    /** Below Linux's ephemeral range, so that no client takes the port of a killed node. */
    static Ports free(int nodeCount) throws IOException {
        int count = nodeCount * Use.values().length;
        for (int attempt = 0; attempt < 100; attempt++) {
            int first = 10_000 + count * ThreadLocalRandom.current().nextInt(9_000 / count);
            if (IntStream.range(first, first + count).allMatch(Ports::isFree)) {
                return new Ports(first, nodeCount);
            }
        }
        throw new IOException("There are no " + count + " consecutive free ports.");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    String address(int node, Use use) {
        return "127.0.0.1:" + port(node, use);
    }

    private int port(int node, Use use) {
        return first + use.index * nodeCount + node;
    }

    /** The ports at which nodes call each other, as {@code first:last}. */
    String betweenNodes() {
        return port(0, Use.QUORUM) + ":" + port(nodeCount - 1, Use.NODE);
    }

    /** Of all nodes, as a bootstrap list. */
    String addresses(Use use) {
        return IntStream.range(0, nodeCount)
                .mapToObj(node -> address(node, use))
                .collect(Collectors.joining(","));
    }

    /** Each as {@code id@address}. */
    String voters(Use use) {
        return IntStream.range(0, Math.min(nodeCount, Cluster.NODES))
                .mapToObj(node -> node + "@" + address(node, use))
                .collect(Collectors.joining(","));
    }
}
