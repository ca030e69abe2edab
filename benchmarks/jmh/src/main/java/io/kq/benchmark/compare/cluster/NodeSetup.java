package io.kq.benchmark.compare.cluster;

import java.util.ArrayList;
import java.util.List;

/**
 * The nodes of a kq cluster.
 *
 * @param heapOptions empty for the launcher's choice
 * @param settings of every node, each as {@code name=value}
 */
public record NodeSetup(int count, List<String> heapOptions, List<String> settings) {

    /** The same as Kafka's nodes. */
    public static final NodeSetup STANDARD =
            new NodeSetup(Cluster.NODES, Product.HEAP_OPTIONS, List.of());

    public static NodeSetup single(String... heapOptions) {
        return new NodeSetup(1, List.of(heapOptions), List.of());
    }

    public NodeSetup with(List<String> moreSettings) {
        List<String> all = new ArrayList<>(settings);
        all.addAll(moreSettings);
        return new NodeSetup(count, heapOptions, all);
    }
}
