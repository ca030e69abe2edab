package io.kq.broker.config.translation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates Kafka's named listeners. The inter-broker listener, or else the first, becomes the
 * default client listener, and the controller's becomes the quorum's. Nodes need one more port, for
 * replication.
 */
final class KafkaListeners {

    private static final Pattern LISTENER = Pattern.compile("([\\w-]+)://(.*):(\\d{1,5})");
    private static final Pattern VOTER = Pattern.compile("(\\d+@.+):\\d+");
    private static final int CLIENT_PORT = 9092;
    private static final int NODE_PORT = 9094;

    /** Those of a node's own listeners. */
    private static final Set<String> RESERVED_NAMES = Set.of("CLIENT", "NODE");

    private record Address(String host, int port) {

        /** To Kafka, no host means all addresses. */
        @Override
        public String toString() {
            return (host.isEmpty() ? "0.0.0.0" : host) + ":" + port;
        }

        boolean isLoopback() {
            return host.matches("localhost|127\\..*|\\[::1]");
        }
    }

    private final Map<String, String> file;
    private final Map<String, Address> bound;
    private final List<String> controllers;

    KafkaListeners(Map<String, String> file) {
        this.file = file;
        this.bound = parse(file.getOrDefault("listeners", ""));
        this.controllers =
                list(
                        file.getOrDefault("controller.listener.names", "CONTROLLER")
                                .toUpperCase(Locale.ROOT));
    }

    private static List<String> list(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }

    /** Empty unless all entries are in Kafka's form. */
    private static Map<String, Address> parse(String text) {
        Map<String, Address> listeners = new LinkedHashMap<>();
        for (String entry : list(text)) {
            Matcher parts = LISTENER.matcher(entry);
            if (!parts.matches()) {
                return Map.of();
            }
            listeners.put(
                    parts.group(1).toUpperCase(Locale.ROOT),
                    new Address(parts.group(2), Integer.parseInt(parts.group(3))));
        }
        return listeners;
    }

    /** For {@code listeners}; empty if it is not in Kafka's form. */
    Optional<Equivalent> listeners() {
        if (bound.isEmpty()) {
            return Optional.empty();
        }
        List<String> settings = clients("", bound, defaultName(bound));
        Optional<Address> controller =
                controllers.stream().filter(bound::containsKey).findFirst().map(bound::get);
        Address internal = controller.orElseGet(() -> bound.get(defaultName(bound)));
        List<String> notes = new ArrayList<>();
        if (settings.isEmpty()) {
            int port = freePort(CLIENT_PORT, nodePort());
            settings.add("listeners=" + new Address(internal.host(), port));
            notes.add(
                    "controllers coordinate groups and transactions, so clients must reach them on"
                            + " every listener that the brokers have");
        }
        settings.add("node.listener=" + new Address(internal.host(), nodePort()));
        settings.add(
                "metadata.listener="
                        + controller.orElseGet(
                                () ->
                                        new Address(
                                                internal.host(),
                                                freePort(NODE_PORT - 1, nodePort()))));
        if (!bound.values().stream().allMatch(Address::isLoopback)) {
            notes.add(
                    "listeners that other machines can reach need tls.cert, tls.key"
                            + " and tls.ca, or security.insecure=true");
        }
        return Optional.of(new Equivalent(settings, String.join("; ", notes)));
    }

    /** For {@code advertised.listeners}; empty if it is not in Kafka's form. */
    Optional<Equivalent> advertised() {
        Map<String, Address> advertised =
                new LinkedHashMap<>(parse(file.getOrDefault("advertised.listeners", "")));
        if (advertised.isEmpty()) {
            return Optional.empty();
        }
        String main = defaultName(bound.isEmpty() ? advertised : bound);
        advertised.values().removeIf(address -> address.host().isEmpty());
        List<String> settings = clients("advertised.", advertised, main);
        if (!file.containsKey("listeners")) {
            // Kafka's default; a node's is reachable only from its own machine.
            settings.add("listeners=0.0.0.0:9092");
        }
        return Optional.of(
                settings.isEmpty()
                        ? Equivalent.none("a node advertises its host name by default")
                        : new Equivalent(settings, ""));
    }

    private List<String> clients(String prefix, Map<String, Address> listeners, String main) {
        List<String> settings = new ArrayList<>();
        List<String> named = new ArrayList<>();
        listeners.forEach(
                (name, address) -> {
                    if (controllers.contains(name)) {
                        return;
                    }
                    if (name.equals(main)) {
                        settings.add(prefix + "listeners=" + address);
                    } else {
                        named.add(
                                (RESERVED_NAMES.contains(name) ? "KAFKA_" : "")
                                        + name.replace('-', '_')
                                        + "://"
                                        + address);
                    }
                });
        if (!named.isEmpty()) {
            settings.add(prefix + "named.listeners=" + String.join(",", named));
        }
        return settings;
    }

    private String defaultName(Map<String, Address> listeners) {
        String interBroker =
                file.getOrDefault("inter.broker.listener.name", "").toUpperCase(Locale.ROOT);
        List<String> names = List.copyOf(listeners.keySet());
        return names.contains(interBroker)
                ? interBroker
                : names.stream()
                        .filter(name -> !controllers.contains(name))
                        .findFirst()
                        .orElse(names.get(0));
    }

    /** The first port from {@code wanted} on that is neither a listener's nor {@code taken}. */
    private int freePort(int wanted, int taken) {
        Set<Integer> used = bound.values().stream().map(Address::port).collect(Collectors.toSet());
        int port = wanted;
        while (port == taken || used.contains(port)) {
            port++;
        }
        return port;
    }

    private int nodePort() {
        return freePort(NODE_PORT, NODE_PORT - 1);
    }

    /** For {@code controller.quorum.voters} and {@code controller.quorum.bootstrap.servers}. */
    Equivalent peers(String text) {
        List<String> peers = new ArrayList<>();
        for (String entry : list(text)) {
            Matcher voter = VOTER.matcher(entry);
            if (!voter.matches()) {
                return Equivalent.none(
                        "set metadata.peers to ID@HOST:"
                                + nodePort()
                                + " of each voter; a single node needs none");
            }
            peers.add(voter.group(1) + ":" + nodePort());
        }
        return Equivalent.of("metadata.peers", String.join(",", peers))
                .withNote("each port is that voter's node.listener");
    }
}
