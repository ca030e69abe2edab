package io.kq.broker.rpc.server;

import io.kq.broker.config.HostPort;
import io.kq.broker.net.ClientConnections;
import java.time.Duration;
import java.util.Map;

/**
 * The ports.
 *
 * @param clientName of the default client listener
 * @param client public services
 * @param connections bounds those of clients
 * @param node public and internal services
 * @param reflection whether the client port tells tools its services' descriptors
 * @param nodeSilenceMax a connection to the node port on which bytes wait for longer to arrive is
 *     given up
 * @param named further client listeners, by name
 * @param kafka whether the client listeners serve the Kafka protocol too
 */
public record ServerConfig(
        String clientName,
        HostPort client,
        ClientConnections connections,
        HostPort node,
        boolean reflection,
        Duration nodeSilenceMax,
        Map<String, HostPort> named,
        boolean kafka) {}
