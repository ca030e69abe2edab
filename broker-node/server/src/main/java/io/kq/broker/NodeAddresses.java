package io.kq.broker;

import static java.util.Objects.requireNonNull;

import io.kq.broker.NodeConfig.Listeners;
import io.kq.broker.config.Host;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.config.NamedListeners;
import io.kq.broker.rpc.server.NodeServer;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.BrokerImage.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What this node tells others of where it is.
 *
 * @param client for clients
 * @param node for other nodes
 * @param loopNode the node port as this process itself reaches it
 * @param named for the Kafka clients of the named listeners
 */
record NodeAddresses(
        HostPort client, HostPort node, HostPort loopNode, Map<String, HostPort> named) {

    private static final String PLAINTEXT = "PLAINTEXT";

    /** From the settings and the ports that were really opened. */
    static NodeAddresses of(NodeConfig config, NodeServer server, Host host) {
        NodeAddresses fixed = of(config.listeners(), server.clientPort(), server.nodePort(), host);
        NamedListeners listeners = config.listeners().named();
        Map<String, HostPort> given = new TreeMap<>(listeners.bound());
        given.putAll(listeners.advertised());
        Map<String, HostPort> named = new TreeMap<>();
        server.namedPorts()
                .forEach((name, port) ->
                        named.put(name, advertised(requireNonNull(given.get(name)), port, host)));
        String defaultName = config.access().listeners().defaultName();
        if (!defaultName.equals(BrokerImage.CLIENT_LISTENER)) {
            // Every broker has CLIENT too: gRPC clients fall back to it.
            named.put(defaultName, fixed.client());
        }
        return new NodeAddresses(fixed.client(), fixed.node(), fixed.loopNode(), named);
    }

    static NodeAddresses of(Listeners listeners, int clientPort, int nodePort, Host host) {
        HostPort client =
                advertised(
                        listeners.advertisedClient().orElse(listeners.client()), clientPort, host);
        HostPort node =
                advertised(listeners.advertisedNode().orElse(listeners.node()), nodePort, host);
        HostPort loop =
                listeners.node().isWildcard()
                        ? new HostPort("127.0.0.1", nodePort)
                        : listeners.node().withPort(nodePort);
        return new NodeAddresses(client, node, loop, Map.of());
    }

    /**
     * Where other voters reach this one's Raft port: at the host by which they reach its node port.
     */
    static HostPort raft(NodeConfig config, HostPort bound, Host host) {
        if (!bound.isWildcard()) {
            return bound;
        }
        return config.quorum().peers().stream()
                .filter(peer -> peer.nodeId() == config.nodeId())
                .map(Peer::address)
                .filter(address -> !address.isWildcard())
                .findFirst()
                .or(() -> config.listeners().advertisedNode())
                .filter(address -> !address.isWildcard())
                .map(address -> address.withPort(bound.port()))
                .orElse(new HostPort(host.qualifiedName(), bound.port()));
    }

    /** The default listener comes first, because gRPC clients use the first endpoint. */
    List<Endpoint> endpoints() {
        List<Endpoint> endpoints = new ArrayList<>();
        endpoints.add(endpoint(BrokerImage.CLIENT_LISTENER, client));
        endpoints.add(endpoint(BrokerImage.NODE_LISTENER, node));
        named.forEach((name, address) -> endpoints.add(endpoint(name, address)));
        return endpoints;
    }

    private static Endpoint endpoint(String listener, HostPort address) {
        return new Endpoint(listener, address.host(), address.port(), PLAINTEXT);
    }

    private static HostPort advertised(HostPort given, int boundPort, Host host) {
        HostPort reachable =
                given.isWildcard() ? new HostPort(host.qualifiedName(), given.port()) : given;
        return reachable.port() == 0 ? reachable.withPort(boundPort) : reachable;
    }
}
