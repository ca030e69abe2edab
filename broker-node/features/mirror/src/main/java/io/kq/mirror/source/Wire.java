package io.kq.mirror.source;

import io.kq.mirror.source.SourceCluster.Broker;
import io.kq.mirror.work.Cancellation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Sends one request at a time through Kafka's {@code NetworkClient}, because its consumer hides
 * batches and markers. It never reconnects unnoticed: each lost connection fails one call.
 */
final class Wire implements AutoCloseable {

    private static final int SYSTEM_BUFFER_SIZE = -1;

    private final Time time = Time.SYSTEM;
    private final ResponseMemory memory;
    private final Cancellation cancellation;
    private final Metrics metrics;
    private final NetworkClient client;
    private final int timeoutMillis;
    private final Map<Integer, Broker> connected = new HashMap<>();

    Wire(AdminClientConfig config, ResponseMemory memory, Cancellation cancellation) {
        this.memory = memory;
        this.cancellation = cancellation;
        this.timeoutMillis = config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG);
        LogContext log = new LogContext();
        ChannelBuilder channels = ClientUtils.createChannelBuilder(config, time, log);
        this.metrics = new Metrics();
        Selector selector =
                new Selector(
                        NetworkReceive.UNLIMITED,
                        Selector.NO_IDLE_TIMEOUT_MS,
                        metrics,
                        time,
                        "mirror",
                        Map.of(),
                        false,
                        false,
                        channels,
                        memory,
                        log);
        long setupMillis =
                config.getLong(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG);
        // One request in flight, and no reconnect backoff: the callers have their own.
        this.client =
                new NetworkClient(
                        selector,
                        new ManualMetadataUpdater(),
                        config.getString(AdminClientConfig.CLIENT_ID_CONFIG),
                        1,
                        0,
                        0,
                        SYSTEM_BUFFER_SIZE,
                        SYSTEM_BUFFER_SIZE,
                        timeoutMillis,
                        setupMillis,
                        setupMillis,
                        time,
                        true,
                        new ApiVersions(),
                        log,
                        MetadataRecoveryStrategy.NONE,
                        BootstrapConfiguration.DISABLED,
                        false);
    }

    /** The response is charged to the heap until the next call. */
    ClientResponse call(Broker broker, AbstractRequest.Builder<?> request) {
        memory.reset();
        Node node = new Node(broker.id(), broker.host(), broker.port());
        try {
            awaitReady(broker, node);
            long now = time.milliseconds();
            ClientRequest sent = client.newClientRequest(node.idString(), request, now, true);
            client.send(sent, now);
            while (true) {
                for (ClientResponse response : poll()) {
                    if (response.requestHeader().correlationId() == sent.correlationId()) {
                        return checked(broker, node, response);
                    }
                }
            }
        } catch (KafkaException | IllegalStateException e) {
            throw failed(
                    broker,
                    node,
                    "sent an invalid response (" + e.getClass().getSimpleName() + ")");
        }
    }

    private void awaitReady(Broker broker, Node node) {
        Broker known = connected.put(broker.id(), broker);
        if (known == null) {
            client.ready(node, time.milliseconds());
        } else if (!known.equals(broker)) {
            throw failed(known, node, "has moved");
        }
        long start = time.milliseconds();
        long deadline = start + timeoutMillis + client.throttleDelayMs(node, start);
        while (!client.isReady(node, time.milliseconds())) {
            if (client.connectionFailed(node) || time.milliseconds() > deadline) {
                throw failed(
                        broker, node, "cannot be reached; check the address and security.protocol");
            }
            var unused = poll();
        }
    }

    private List<ClientResponse> poll() {
        cancellation.check();
        return client.poll(Cancellation.POLL_MILLIS, time.milliseconds());
    }

    private ClientResponse checked(Broker broker, Node node, ClientResponse response) {
        if (response.versionMismatch() != null) {
            throw failed(broker, node, "is too old: " + response.versionMismatch().getMessage());
        }
        if (response.hasResponse()) {
            return response;
        }
        if (memory.refusedBytes() > 0) {
            throw failed(
                    broker,
                    node,
                    "sent " + memory.refusedBytes() + " bytes, for which this node has no memory");
        }
        throw failed(
                broker,
                node,
                response.wasTimedOut()
                        ? "did not respond within " + timeoutMillis + " ms"
                        : "closed the connection; it has stopped, or needs another"
                                + " security.protocol");
    }

    private SourceException failed(Broker broker, Node node, String problem) {
        AuthenticationException login = client.authenticationException(node);
        connected.remove(broker.id());
        client.disconnect(node.idString());
        return new SourceException(
                "The source's broker "
                        + broker
                        + " "
                        + (login == null
                                ? problem
                                : "could not be logged in to: " + login.getMessage())
                        + ".");
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
        memory.reset();
    }
}
