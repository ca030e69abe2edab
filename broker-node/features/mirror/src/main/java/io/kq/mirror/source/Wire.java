package io.kq.mirror.source;

import static java.util.Objects.requireNonNull;

import io.kq.mirror.source.SourceCluster.Broker;
import io.kq.mirror.work.Cancellation;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests through Kafka's {@code NetworkClient}, because its consumer hides batches and
 * markers. It replaces a connection that a broker has closed as idle. After a fetch, each lost
 * connection fails one call instead, because the broker's log may have changed.
 */
final class Wire implements AutoCloseable {

    private static final int SYSTEM_BUFFER_SIZE = -1;

    /** How long further brokers are waited for, once enough have responded. */
    private static final long GRACE_MILLIS = 1_000;

    private final Time time = Time.SYSTEM;
    private final ResponseMemory memory;
    private final Cancellation cancellation;
    private final Metrics metrics;
    private final NetworkClient client;
    private final int timeoutMillis;
    private final Map<Integer, Broker> connected = new HashMap<>();
    private boolean hasFetched;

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
        return call(new Call(broker, request, timeoutMillis));
    }

    /** The same for a request that the broker may hold for {@code waitMillis}. */
    ClientResponse fetch(Broker broker, FetchRequest.Builder request, int waitMillis) {
        hasFetched = true;
        return call(
                new Call(
                        broker,
                        request,
                        (int) Math.min(Integer.MAX_VALUE, (long) timeoutMillis + waitMillis)));
    }

    private ClientResponse call(Call call) {
        run(List.of(call), 1);
        return call.result();
    }

    /**
     * Asks brokers at the same time, so that one that hangs delays the others only briefly.
     *
     * @return the responses that have arrived; the other brokers' errors go to {@code failures}
     */
    List<ClientResponse> callAll(
            List<Broker> brokers,
            AbstractRequest.Builder<?> request,
            int enough,
            Consumer<SourceException> failures) {
        List<Call> calls =
                brokers.stream().map(broker -> new Call(broker, request, timeoutMillis)).toList();
        run(calls, enough);
        calls.stream().flatMap(call -> Stream.ofNullable(call.failure)).forEach(failures);
        return calls.stream().flatMap(call -> Stream.ofNullable(call.response)).toList();
    }

    /** Asks brokers at the same time, and returns the responses that arrive within the timeout. */
    Map<Broker, ApiMessage> callEach(
            Collection<Broker> brokers, AbstractRequest.Builder<?> request, Duration timeout) {
        int millis = (int) timeout.toMillis();
        List<Call> calls =
                brokers.stream().map(broker -> new Call(broker, request, millis)).toList();
        run(calls, calls.size());
        return calls.stream()
                .filter(call -> call.response != null)
                .collect(
                        Collectors.toMap(
                                call -> call.broker, call -> call.result().responseBody().data()));
    }

    private void run(List<Call> calls, int enough) {
        memory.reset();
        long graceEnd = Long.MAX_VALUE;
        try {
            calls.forEach(Call::connect);
            calls.forEach(call -> call.advance(List.of()));
            while (calls.stream().anyMatch(Call::isPending) && time.milliseconds() < graceEnd) {
                List<ClientResponse> responses = poll();
                calls.forEach(call -> call.advance(responses));
                if (calls.stream().filter(call -> call.response != null).count() >= enough) {
                    graceEnd = Math.min(graceEnd, time.milliseconds() + GRACE_MILLIS);
                }
            }
            // A login that is under way continues, for the next call.
            calls.stream()
                    .filter(call -> call.isPending() && call.sent != null)
                    .forEach(call -> call.fail("is slow"));
        } catch (KafkaException | IllegalStateException e) {
            calls.stream()
                    .filter(Call::isPending)
                    .forEach(call ->
                            call.fail(
                                    "sent an invalid response ("
                                            + e.getClass().getSimpleName()
                                            + ")"));
        }
    }

    private List<ClientResponse> poll() {
        cancellation.check();
        return client.poll(Cancellation.POLL_MILLIS, time.milliseconds());
    }

    /** One request to one broker. */
    private final class Call {

        private final Broker broker;
        private final Node node;
        private final AbstractRequest.Builder<?> request;
        private final int responseMillis;
        private long readyDeadline;
        private boolean reused;
        private @Nullable ClientRequest sent;
        private @Nullable ClientResponse response;
        private @Nullable SourceException failure;

        Call(Broker broker, AbstractRequest.Builder<?> request, int responseMillis) {
            this.broker = broker;
            this.node = new Node(broker.id(), broker.host(), broker.port());
            this.request = request;
            this.responseMillis = responseMillis;
        }

        boolean isPending() {
            return response == null && failure == null;
        }

        ClientResponse result() {
            if (response == null) {
                throw requireNonNull(failure);
            }
            return response;
        }

        void connect() {
            long now = time.milliseconds();
            Broker known = connected.put(broker.id(), broker);
            reused = known != null;
            sent = null;
            readyDeadline =
                    now
                            + Math.min(timeoutMillis, responseMillis)
                            + client.throttleDelayMs(node, now);
            if (known == null) {
                client.ready(node, now);
            } else if (!known.equals(broker)) {
                reconnectOrFail("has moved");
            }
        }

        void advance(List<ClientResponse> responses) {
            for (ClientResponse one : responses) {
                if (sent != null && one.requestHeader().correlationId() == sent.correlationId()) {
                    receive(one);
                }
            }
            if (isPending() && sent == null) {
                sendIfReady();
            }
        }

        private void sendIfReady() {
            long now = time.milliseconds();
            if (client.isReady(node, now)) {
                sent =
                        client.newClientRequest(
                                node.idString(), request, now, true, responseMillis, null);
                client.send(sent, now);
            } else if (client.connectionFailed(node) || now > readyDeadline) {
                reconnectOrFail("cannot be reached; check the address and security.protocol");
            }
        }

        private void receive(ClientResponse one) {
            if (one.versionMismatch() != null) {
                fail("is too old: " + one.versionMismatch().getMessage());
            } else if (one.hasResponse()) {
                response = one;
            } else if (memory.refusedBytes() > 0) {
                fail("sent " + memory.refusedBytes() + " bytes, for which this node has no memory");
            } else if (one.wasTimedOut()) {
                fail("did not respond within " + responseMillis + " ms");
            } else {
                reconnectOrFail(
                        "closed the connection; it has stopped, or needs another"
                                + " security.protocol");
            }
        }

        private void reconnectOrFail(String problem) {
            if (reused && !hasFetched) {
                disconnect();
                connect();
            } else {
                fail(problem);
            }
        }

        void fail(String problem) {
            AuthenticationException login = client.authenticationException(node);
            disconnect();
            String why =
                    login == null ? problem : "could not be logged in to: " + login.getMessage();
            failure = new SourceException("The source's broker " + broker + " " + why + ".");
        }

        private void disconnect() {
            connected.remove(broker.id());
            client.disconnect(node.idString());
        }
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
        memory.reset();
    }
}
