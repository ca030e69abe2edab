package io.kq.broker.config.translation;

import io.kq.broker.config.translation.Endpoints.Address;
import io.kq.broker.config.translation.KafkaListener.Protocol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The listeners of a broker's file: their addresses, roles and protocols, as Kafka reads them. */
final class KafkaListeners {

    static final String PROTOCOL_MAP = "listener.security.protocol.map";

    static final int METADATA_PORT = 9093;

    private static final int NODE_PORT = 9094;

    /** Those of a node's own listeners. */
    private static final Set<String> RESERVED_NAMES =
            Set.of("CLIENT", "NODE", "SCHEMA_REGISTRY", "ADMIN_HTTP");

    private final KafkaFile file;
    private final Map<String, Address> bound;
    private final List<String> controllers;

    /** The node's name for each listener that serves clients. */
    private final Map<String, String> names = new LinkedHashMap<>();

    KafkaListeners(KafkaFile file) {
        this.file = file;
        String port = file.value("port").isEmpty() ? "9092" : file.value("port");
        this.bound =
                Endpoints.addresses(
                        file.find("listeners")
                                .map(KafkaFile::value)
                                .orElse("PLAINTEXT://" + file.value("host.name") + ":" + port));
        this.controllers =
                KafkaFile.list(
                        file.find("controller.listener.names")
                                .map(KafkaFile::value)
                                .orElse("CONTROLLER")
                                .toUpperCase(Locale.ROOT));
        for (String kafkaName : bound.keySet()) {
            if (!controllers.contains(kafkaName)) {
                names.put(kafkaName, freeName(kafkaName));
            }
        }
    }

    private String freeName(String kafkaName) {
        String name = kafkaName.replace('-', '_');
        while (RESERVED_NAMES.contains(name)
                || !Character.isLetter(name.charAt(0))
                || names.containsValue(name)
                || (!name.equals(kafkaName) && bound.containsKey(name))) {
            name = "KAFKA_" + name;
        }
        return name;
    }

    /** By Kafka's name. Empty if {@code listeners} is not in Kafka's form. */
    Map<String, Address> bound() {
        return bound;
    }

    /** The node's names of the listeners that serve clients, by Kafka's. */
    Map<String, String> clientNames() {
        return names;
    }

    /** The listeners that serve clients, without those whose protocol is unknown. */
    List<KafkaListener> clients() {
        return names.entrySet().stream()
                .flatMap(name ->
                        protocol(name.getKey()).stream()
                                .map(protocol ->
                                        new KafkaListener(
                                                name.getKey(), name.getValue(), protocol)))
                .toList();
    }

    Optional<Protocol> protocol(String kafkaName) {
        if (file.find(PROTOCOL_MAP).isPresent()) {
            return Optional.ofNullable(
                    Endpoints.protocols(file.value(PROTOCOL_MAP)).get(kafkaName));
        }
        return Endpoints.protocolNamed(kafkaName)
                .or(() ->
                        Optional.of(Protocol.PLAINTEXT)
                                .filter(plaintext -> controllers.contains(kafkaName)));
    }

    /** Kafka's name of the inter-broker listener, or else of the first that serves clients. */
    Optional<String> main() {
        return Stream.concat(
                        Stream.of(
                                        file.value("inter.broker.listener.name"),
                                        file.value("security.inter.broker.protocol"),
                                        Protocol.PLAINTEXT.name())
                                .map(name -> name.toUpperCase(Locale.ROOT)),
                        names.keySet().stream())
                .filter(names::containsKey)
                .findFirst();
    }

    /** Empty on a node that is only a broker. */
    Optional<Address> controllerAddress() {
        return controllers.stream().filter(bound::containsKey).findFirst().map(bound::get);
    }

    /** The first listener between Kafka's brokers and controllers that is not open to anyone. */
    Optional<String> securedBetweenNodes() {
        return Stream.concat(main().stream(), controllers.stream())
                .filter(name -> protocol(name).orElse(Protocol.PLAINTEXT) != Protocol.PLAINTEXT)
                .findFirst();
    }

    /** That of the file's {@code node.listener}, or else a free one. */
    int nodePort() {
        Address given = Endpoints.addresses("N://" + file.value("node.listener")).get("N");
        return given == null ? freePort(NODE_PORT, METADATA_PORT) : given.port();
    }

    /** The first port from {@code wanted} on that is neither a listener's nor {@code taken}. */
    int freePort(int wanted, int taken) {
        List<Integer> used = bound.values().stream().map(Address::port).toList();
        int port = wanted;
        while (port == taken || used.contains(port)) {
            port++;
        }
        return port;
    }
}
