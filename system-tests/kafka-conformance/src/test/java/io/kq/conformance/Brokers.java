package io.kq.conformance;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kafka.server.KafkaBroker;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.metadata.MetadataCache;

/**
 * kq nodes in the shape of Kafka's brokers. A test can stop and start them, and ask for their id,
 * port and directory, and which of them run. Any other call fails the test.
 */
final class Brokers {

    private Brokers() {}

    static Map<Integer, KafkaBroker> of(Nodes nodes) {
        Map<Integer, KafkaBroker> brokers = new TreeMap<>();
        for (int id : nodes.ids()) {
            Object broker =
                    Proxy.newProxyInstance(
                            KafkaBroker.class.getClassLoader(),
                            new Class<?>[] {KafkaBroker.class},
                            (proxy, method, arguments) -> invoke(nodes, id, method.getName()));
            brokers.put(id, (KafkaBroker) broker);
        }
        return brokers;
    }

    private static Object invoke(Nodes nodes, int id, String method) {
        return switch (method) {
            case "startup" -> {
                nodes.start(List.of(id));
                yield Boolean.TRUE;
            }
            case "shutdown", "awaitShutdown" -> {
                nodes.stop(List.of(id));
                yield Boolean.TRUE;
            }
            case "isShutdown" -> !nodes.isRunning(id);
            case "boundPort" -> nodes.port(id);
            case "config" -> config(nodes, id);
            case "metadataCache" -> metadataCache(nodes);
            default -> throw internals("KafkaBroker." + method);
        };
    }

    /** {@code ShareConsumerTest} asks it only whether a broker is alive. */
    private static Object metadataCache(Nodes nodes) {
        return Proxy.newProxyInstance(
                MetadataCache.class.getClassLoader(),
                new Class<?>[] {MetadataCache.class},
                (proxy, method, arguments) -> {
                    if (!method.getName().equals("getAliveBrokerNodes")) {
                        throw internals("MetadataCache." + method.getName());
                    }
                    return nodes.ids().stream()
                            .filter(nodes::isRunning)
                            .map(id -> new Node(id, "127.0.0.1", nodes.port(id)))
                            .toList();
                });
    }

    /** Kafka validates a config, and requires the last three entries. Nothing reads them. */
    private static KafkaConfig config(Nodes nodes, int id) {
        return new KafkaConfig(
                Map.of(
                        "node.id",
                        Integer.toString(id),
                        "log.dirs",
                        nodes.directory(id).toString(),
                        "process.roles",
                        "broker",
                        "controller.listener.names",
                        "CONTROLLER",
                        "controller.quorum.bootstrap.servers",
                        "127.0.0.1:" + nodes.port(id)),
                false);
    }

    static AssertionError internals(String what) {
        return new AssertionError("the test needs Kafka's broker internals: " + what);
    }
}
