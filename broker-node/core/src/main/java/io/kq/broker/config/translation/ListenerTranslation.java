package io.kq.broker.config.translation;

import static io.kq.broker.config.translation.KafkaListeners.METADATA_PORT;
import static io.kq.broker.config.translation.KafkaListeners.PROTOCOL_MAP;
import static java.util.stream.Collectors.joining;

import io.kq.broker.config.translation.Endpoints.Address;
import io.kq.broker.config.translation.KafkaListener.Protocol;
import io.kq.runtime.text.Property;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Translates addresses and protocols. The inter-broker listener, or else the first, becomes the
 * default client listener, and the controller's becomes the quorum's. Nodes need one more port, for
 * replication.
 */
final class ListenerTranslation {

    private static final Pattern OF_SECURED_LISTENER =
            Pattern.compile("(ssl|sasl|listener\\.name)\\..*");
    private static final int CLIENT_PORT = 9092;

    private final KafkaFile file;
    private final KafkaListeners listeners;
    private final Draft draft;

    ListenerTranslation(KafkaFile file, KafkaListeners listeners, Draft draft) {
        this.file = file;
        this.listeners = listeners;
        this.draft = draft;
    }

    void run() {
        file.find("listeners").ifPresentOrElse(this::bound, this::defaultListener);
        file.find("advertised.listeners").ifPresent(this::advertised);
        draft.noteRest(file.linesOf(Set.of(PROTOCOL_MAP)), "no client listener needs an entry");
        draft.noteRest(file.linesOf(Set.of("host.name")), "listeners has the address");
    }

    private void bound(Property line) {
        if (listeners.bound().isEmpty()) {
            draft.refuse(line, "it is not a list of NAME://HOST:PORT with distinct names");
            return;
        }
        clients(line, "", listeners.bound());
        Optional<Address> controller = listeners.controllerAddress();
        if (controller.isEmpty()) {
            file.find("controller.listener.names").ifPresent(this::refuseIfMisnamed);
        }
        String host =
                controller
                        .or(() -> listeners.main().map(listeners.bound()::get))
                        .orElseThrow()
                        .host();
        if (listeners.clientNames().isEmpty()) {
            clientListenerOfController(line, host);
        }
        if (file.find("node.listener").isEmpty()) {
            draft.set(line, "node.listener", new Address(host, listeners.nodePort()).toString());
        }
        Address quorum = new Address(host, listeners.freePort(METADATA_PORT, listeners.nodePort()));
        draft.set(line, "metadata.listener", controller.orElse(quorum).toString());
        protocols(line);
        nodeCertificate(line, new Address(host, listeners.nodePort()));
    }

    /** The controller's listener, which often has no login, would serve clients. */
    private void refuseIfMisnamed(Property names) {
        List<String> voters = KafkaFile.list(file.value("controller.quorum.voters"));
        boolean hasQuorumListener =
                listeners.bound().containsKey("CONTROLLER")
                        || listeners.bound().values().stream()
                                .map(address -> ":" + address.port())
                                .anyMatch(port ->
                                        voters.stream().anyMatch(one -> one.endsWith(port)));
        if (hasQuorumListener
                && file.value("process.roles").toLowerCase(Locale.ROOT).contains("controller")) {
            draft.refuse(names, "it names none of the listeners, so all would serve clients");
        }
    }

    /** A node forwards requests, so this listener reaches all data that the brokers protect. */
    private void clientListenerOfController(Property line, String host) {
        int port = listeners.freePort(CLIENT_PORT, listeners.nodePort());
        draft.set(line, "listeners", new Address(host, port).toString());
        String why =
                "controllers coordinate groups and transactions, so clients must reach them on"
                        + " every listener that the brokers have";
        boolean secured =
                listeners.securedBetweenNodes().isPresent()
                        || !file.value(AccessTranslation.AUTHORIZER).isEmpty()
                        || Endpoints.protocols(file.value(PROTOCOL_MAP)).entrySet().stream()
                                .filter(entry -> Endpoints.protocolNamed(entry.getKey()).isEmpty())
                                .anyMatch(entry -> entry.getValue() != Protocol.PLAINTEXT);
        if (secured) {
            draft.refuse(line, why + ". Copy a broker's listeners with their security settings");
        } else {
            draft.note(line, why + ", with the same security settings");
        }
    }

    private void protocols(Property listenersLine) {
        Property line = file.find(PROTOCOL_MAP).orElse(listenersLine);
        for (String name : listeners.clientNames().keySet()) {
            if (listeners.protocol(name).isEmpty()) {
                draft.refuse(
                        line,
                        "the protocol of the listener "
                                + name
                                + " is unknown. "
                                + PROTOCOL_MAP
                                + " must be a list of NAME:PROTOCOL that names it once");
            }
        }
        List<KafkaListener> clients = listeners.clients();
        boolean allOpen = clients.stream().allMatch(one -> one.protocol() == Protocol.PLAINTEXT);
        // With a node certificate and no map, every listener would have TLS.
        if (clients.isEmpty() || (allOpen && listeners.securedBetweenNodes().isEmpty())) {
            return;
        }
        listeners
                .main()
                .map(listeners.clientNames()::get)
                .ifPresent(name -> draft.set(line, "default.listener.name", name));
        draft.set(
                line,
                PROTOCOL_MAP,
                clients.stream()
                        .map(one -> one.name() + ":" + one.protocol())
                        .collect(joining(",")));
    }

    /**
     * Whoever reaches the node ports without TLS can act as a node. The files do not exist yet, so
     * the node does not start until the operator has provided them.
     */
    private void nodeCertificate(Property line, Address node) {
        Optional<String> secured = listeners.securedBetweenNodes();
        boolean hasOwn = file.find("tls.cert").isPresent();
        if (secured.isPresent() && !hasOwn) {
            draft.note(
                    line,
                    "Kafka secures "
                            + secured.get()
                            + " between its nodes, so kq's nodes need certificates that name them"
                            + " (docs/reference/listeners.md)");
            draft.set(line, "tls.ca", "/etc/kq/ca.pem");
            draft.set(line, "tls.cert", "/etc/kq/node.pem");
            draft.set(line, "tls.key", "/etc/kq/node.key");
        }
        List<String> withoutTls = new ArrayList<>();
        for (KafkaListener client : listeners.clients()) {
            Address address = listeners.bound().get(client.kafkaName());
            if (!client.hasTls() && address != null && !address.isLoopback()) {
                withoutTls.add(client.name());
            }
        }
        if (secured.isEmpty() && !hasOwn && !node.isLoopback()) {
            withoutTls.addAll(List.of("node.listener", "metadata.listener"));
        }
        if (!withoutTls.isEmpty()) {
            draft.note(
                    line,
                    "other machines can reach "
                            + String.join(", ", withoutTls)
                            + " without TLS, which a node allows only with security.insecure=true");
        }
    }

    /** Without the line, Kafka's listener is open to anyone, unless it is set somewhere else. */
    private void defaultListener() {
        Optional<Property> sign =
                listeners
                                .protocol(Protocol.PLAINTEXT.name())
                                .equals(Optional.of(Protocol.PLAINTEXT))
                        ? file.lines().stream()
                                .filter(line -> OF_SECURED_LISTENER.matcher(line.key()).matches())
                                .findFirst()
                        : file.find(PROTOCOL_MAP).or(() -> file.find("host.name"));
        sign.ifPresent(line ->
                draft.refuse(
                        line,
                        "the file does not set listeners, so nothing shows which listener"
                                + " this secures. Add the value that Kafka runs with"));
    }

    private void advertised(Property line) {
        Map<String, Address> advertised =
                new LinkedHashMap<>(Endpoints.addresses(KafkaFile.value(line)));
        if (advertised.isEmpty()) {
            return;
        }
        advertised.values().removeIf(address -> address.host().isEmpty());
        clients(line, "advertised.", advertised);
        if (file.find("listeners").isEmpty()) {
            // A node's own default is reachable only from its machine.
            clients(line, "", listeners.bound());
        }
        draft.noteRest(List.of(line), "a node advertises its host name by default");
    }

    private void clients(Property line, String prefix, Map<String, Address> addresses) {
        List<String> named = new ArrayList<>();
        addresses.forEach((kafkaName, address) -> {
            String name = listeners.clientNames().get(kafkaName);
            if (listeners.main().equals(Optional.of(kafkaName))) {
                draft.set(line, prefix + "listeners", address.toString());
            } else if (name != null) {
                named.add(name + "://" + address);
            }
        });
        if (!named.isEmpty()) {
            draft.set(line, prefix + "named.listeners", String.join(",", named));
        }
    }
}
