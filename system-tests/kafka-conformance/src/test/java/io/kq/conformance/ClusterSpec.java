package io.kq.conformance;

import io.kq.broker.config.KeyCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.server.common.Feature;

/**
 * The cluster that a Kafka test asks for, in kq's terms. Broker configs without an equivalent are
 * dropped: most tune Kafka's internal topics, and a test that depends on one fails.
 *
 * @param settings {@code key=value} for each node, by id
 * @param sasl whether clients log in and ACLs are enforced
 * @param controlledShutdown whether a stopping node hands its partitions and clients over
 * @param controllerSettings those of a separate controller
 */
record ClusterSpec(
        List<List<String>> settings,
        boolean sasl,
        boolean controlledShutdown,
        Controller controller,
        List<String> controllerSettings) {

    /** Where the metadata quorum runs. */
    enum Controller {
        /** On the brokers. */
        COMBINED,
        /** On a further node, which clients of the brokers are not told of. */
        HIDDEN,
        /** On a further node, to which admin clients send their changes. */
        VISIBLE,
        /** The same, but the node hosts no replicas. */
        DEDICATED
    }

    private static final Map<String, String> RENAMED =
            Map.of(
                    "broker.rack", "rack.id",
                    "message.max.bytes", "max.message.bytes",
                    "log.retention.ms", "log.retention");

    /** Kafka's default replication factor, and no wait of 3 s for each new classic group. */
    private static final Map<String, String> DEFAULTS =
            Map.of("default.replication.factor", "1", "group.initial.rebalance.delay.ms", "0");

    private static final TestList WITHOUT_FAIR_DELIVERY =
            new TestList("/without-fair-delivery.txt");

    /** Kafka's tests give their separate controllers ids from this one on. */
    static final int FIRST_CONTROLLER_ID = 3000;

    static ClusterSpec of(Class<?> testClass, String method, ClusterConfig config) {
        Controller controller = controller(testClass, method);
        boolean controlledShutdown =
                !"false".equals(config.serverProperties().get("controlled.shutdown.enable"));
        Map<String, String> defaults =
                defaults(testClass.getSimpleName() + "#" + method, controlledShutdown);
        return new ClusterSpec(
                IntStream.range(0, config.numBrokers())
                        .mapToObj(id -> translate(defaults, config, id, controller))
                        .toList(),
                config.brokerSecurityProtocol() == SecurityProtocol.SASL_PLAINTEXT,
                controlledShutdown,
                controller,
                translate(defaults, config, FIRST_CONTROLLER_ID, controller));
    }

    /** Where the harness deviates from kq's defaults. The test's output names each deviation. */
    private static Map<String, String> defaults(String test, boolean controlledShutdown) {
        Map<String, String> defaults = new TreeMap<>(DEFAULTS);
        defaults.put("broker.heartbeat.interval", "100ms");
        defaults.put("coordination.shards", "1");
        defaults.put("drain.timeout", controlledShutdown ? "1s" : "0");
        if (WITHOUT_FAIR_DELIVERY.reason(test).isPresent()) {
            defaults.put("group.share.fair.delivery.enable", "false");
        }
        System.out.println(test + " deviates from kq's defaults: " + defaults);
        return defaults;
    }

    private static Controller controller(Class<?> testClass, String method) {
        // It restarts all brokers, and expects the quorum to outlive them. See the README.
        if (method.equals("testClassicSubscribeWhenTopicUnavailable")) {
            return Controller.DEDICATED;
        }
        return switch (testClass.getSimpleName()) {
            // Its tests stop all brokers, and then use the first that is back.
            case "ClientRebootstrapTest" -> Controller.HIDDEN;
            // These tell the controller and the broker apart.
            case "DescribeFeaturesTest" -> Controller.HIDDEN;
            case "StaticBrokerConfigTest" -> Controller.VISIBLE;
            default -> Controller.COMBINED;
        };
    }

    /** A node that is both broker and controller gets the configs of both. */
    private static List<String> translate(
            Map<String, String> defaults, ClusterConfig config, int nodeId, Controller controller) {
        Map<String, String> requested = new TreeMap<>(defaults);
        requested.putAll(config.serverProperties());
        if (controller == Controller.COMBINED) {
            requested.putAll(
                    config.perServerOverrideProperties()
                            .getOrDefault(FIRST_CONTROLLER_ID, Map.of()));
        }
        if (controller == Controller.DEDICATED) {
            requested.put("process.roles", nodeId == FIRST_CONTROLLER_ID ? "controller" : "broker");
        }
        if (config.features().getOrDefault(Feature.GROUP_VERSION, (short) 1) == 0) {
            requested.put("group.consumer.enabled", "false");
        }
        // Levels 0 and 1 differ only in the format of Kafka's own transaction log.
        if (config.features().getOrDefault(Feature.TRANSACTION_VERSION, (short) 2) < 2) {
            requested.put("transaction.version", "1");
        }
        requested.putAll(config.perServerOverrideProperties().getOrDefault(nodeId, Map.of()));
        // SaslUsers logs in with a token.
        requested.computeIfPresent("sasl.enabled.mechanisms", (key, all) -> all + ",OAUTHBEARER");
        List<String> settings = new ArrayList<>();
        requested.forEach((kafkaName, value) -> {
            String name = RENAMED.getOrDefault(kafkaName, kafkaName);
            if (KeyCatalog.ALL.stream().anyMatch(key -> key.name().equals(name))) {
                settings.add(name + "=" + value);
            }
        });
        return settings;
    }
}
