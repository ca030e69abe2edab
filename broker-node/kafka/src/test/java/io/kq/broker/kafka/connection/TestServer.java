package io.kq.broker.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.health.OutdatedClients;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.Authenticator;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaConnection;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.net.KafkaTraffic;
import io.kq.broker.request.RequestContext;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import io.kq.runtime.work.WorkAge;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link KafkaServer} on one thread, with manual time and without sockets. It serves every API of
 * a broker with a handler that the test completes. Closing it checks that nothing has leaked.
 */
final class TestServer implements Authenticator, KafkaTraffic, AutoCloseable {

    static final int MIB = 1 << 20;
    static final int REQUEST_BYTES_MAX = 8 * MIB;
    static final int DECODED_BYTES_MAX = 2 * MIB;
    static final int INFLIGHT_BYTES_MAX = 8 * MIB;
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** In the order in which they started. */
    final List<Call> calls = new ArrayList<>();

    /** The reasons of the connections that were closed for a failure. */
    final List<String> failures = new ArrayList<>();

    /** Runs inside each handler. */
    Consumer<Call> onCall = call -> {};

    boolean authenticated = true;

    final ManualClock clock = new ManualClock();
    final OutdatedClients outdatedClients = new OutdatedClients(7, clock);
    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true, true);
    private final List<TestClient> clients = new ArrayList<>();
    private final KafkaServer server;
    private int connectionCount;

    /** A request in its handler. */
    record Call(KafkaRequest<?> request, CompletableFuture<Reply> reply) {

        /** Completes it with a response whose fields have their defaults. */
        void respond() {
            reply.complete(emptyResponse());
        }

        Reply emptyResponse() {
            return Reply.of(ApiKeys.forId(request.body().apiKey()).messageType.newResponse());
        }
    }

    TestServer() {
        server =
                new KafkaServer(
                        new ConnectionLimits(
                                REQUEST_BYTES_MAX,
                                DECODED_BYTES_MAX,
                                INFLIGHT_BYTES_MAX,
                                IDLE_TIMEOUT),
                        apis().<ApiHandler<?>>map(key ->
                                        new ManualHandler<>(
                                                key, key.messageType.newRequest().getClass()))
                                .toList(),
                        this,
                        new Features(() -> 3, 2, () -> "cluster", 7),
                        this,
                        outdatedClients,
                        clock);
        assertThat(server.apis().join()).isNotNull();
    }

    /** All of a broker's APIs but ApiVersions and telemetry, which stands for the unsupported. */
    static Stream<ApiKeys> apis() {
        return ApiKeys.brokerApis().stream()
                .filter(key -> key.oldestVersion() <= key.latestVersion(false))
                .filter(key -> key != ApiKeys.API_VERSIONS && key != ApiKeys.PUSH_TELEMETRY);
    }

    TestClient connect() {
        TestClient client = new TestClient(allocator);
        server.accept(client.channel(), "CLIENT");
        clients.add(client);
        return client;
    }

    /** Lets time pass, and all connections act on it. */
    void advance(Duration time) {
        clock.advance(time);
        clients.forEach(client -> client.advance(time));
        clients.forEach(client -> client.advance(Duration.ZERO));
    }

    /** Buffers, as opposed to what is charged for them. */
    long allocatedBytes() {
        return allocator.metric().usedDirectMemory() + allocator.metric().usedHeapMemory();
    }

    Optional<WorkAge> oldestRequest() {
        return server.oldestRequest();
    }

    long chargedBytes() {
        return server.usedBytes();
    }

    /** As a node does: requests in progress get no response. */
    void stop() {
        clients.forEach(TestClient::close);
        server.close();
    }

    @Override
    public RequestContext admit(KafkaConnection connection, ApiKeys api, String clientId) {
        if (!authenticated && api != ApiKeys.API_VERSIONS && !api.name.startsWith("Sasl")) {
            throw new RejectedException(ErrorCode.UNAUTHENTICATED, "not authenticated");
        }
        return RequestContext.internal("test", clock);
    }

    @Override
    public boolean isAuthenticated(KafkaConnection connection) {
        return authenticated;
    }

    @Override
    public void connected() {
        connectionCount++;
    }

    @Override
    public void disconnected(@Nullable String failure) {
        connectionCount--;
        if (failure != null) {
            failures.add(failure);
        }
    }

    @Override
    public void completed(String api, long nanos, @Nullable String failure) {}

    @Override
    public void close() {
        onCall = Call::respond;
        clients.forEach(TestClient::close);
        List.copyOf(calls).forEach(Call::respond);
        advance(Duration.ZERO);
        assertThat(connectionCount).as("connections that have not finished").isZero();
        assertThat(chargedBytes()).as("charged bytes").isZero();
        assertThat(allocatedBytes()).as("allocated bytes").isZero();
    }

    private final class ManualHandler<Q extends ApiMessage> implements ApiHandler<Q> {

        private final ServedApi<Q> api;

        ManualHandler(ApiKeys key, Class<Q> type) {
            ServedApi<Q> all =
                    ServedApi.of(
                            key,
                            type,
                            key.oldestVersion(),
                            key.latestVersion(false),
                            ErrorMapping.PARTITION);
            api = key == ApiKeys.PRODUCE ? all.pipelined() : all;
        }

        @Override
        public ServedApi<Q> api() {
            return api;
        }

        @Override
        public CompletionStage<Reply> handle(KafkaRequest<Q> request) {
            Call call = new Call(request, new CompletableFuture<>());
            calls.add(call);
            onCall.accept(call);
            return call.reply();
        }
    }
}
