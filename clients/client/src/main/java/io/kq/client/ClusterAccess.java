package io.kq.client;

import io.kq.client.metadata.ClusterView;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.metadata.NodeRoutes;
import io.kq.client.metadata.TopicView;
import io.kq.client.rpc.ClientLoop;
import io.kq.client.rpc.ClusterCalls;
import io.kq.client.rpc.MetadataStreams;
import io.kq.client.rpc.NodeChannels;
import io.kq.client.rpc.UnaryCalls;
import io.kq.client.rpc.login.Credentials;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * What a producer and a consumer have in common: a loop, the channels on it, and the view of the
 * cluster. One for each of them.
 */
final class ClusterAccess {

    private static final Duration SEARCH_MAX = Duration.ofSeconds(5);

    private final ClientConfig config;
    private final ClientLoop loop;
    private final NodeChannels channels;
    private final ClusterView view;
    private final NodeRoutes routes;
    private final ClusterCalls calls;
    private final UnaryCalls unary;

    /**
     * With what {@code start} gives, which ends with this.
     *
     * @throws io.kq.protocol.RejectedException INVALID_ARGUMENT if an address is malformed or a
     *     certificate cannot be used; nothing was started
     */
    ClusterAccess(Supplier<ClientLoop> start, ClientConfig config) {
        List<NodeAddress> bootstrap = NodeAddress.parseAll(config.bootstrapServers());
        Credentials credentials =
                Credentials.read(config.tls(), config.token(), config.password(), bootstrap);
        Clock clock = Clock.system();
        RandomSource random = RandomSource.secure();
        this.config = config;
        loop = start.get();
        channels = new NodeChannels(loop, config.clientId(), config.traceParent(), credentials);
        unary = new UnaryCalls(loop, channels, clock, this::addresses, config.requestTimeout());
        calls = new ClusterCalls(unary, random, config.autoCreateTopics());

        view = new ClusterView(loop, clock, new MetadataStreams(loop, channels), calls, bootstrap);
        routes = new NodeRoutes(view, clock);
    }

    /** The node that tells us of the cluster answers; the others may. */
    private List<NodeAddress> addresses() {
        NodeAddress connected = view.connected();
        List<NodeAddress> candidates = view.candidates();
        if (connected == null || connected.equals(candidates.get(0))) {
            return candidates;
        }
        List<NodeAddress> ordered = new ArrayList<>(candidates);
        ordered.remove(connected);
        ordered.add(0, connected);
        return ordered;
    }

    ClientLoop loop() {
        return loop;
    }

    NodeChannels channels() {
        return channels;
    }

    ClusterView view() {
        return view;
    }

    NodeRoutes routes() {
        return routes;
    }

    ClusterCalls calls() {
        return calls;
    }

    UnaryCalls unary() {
        return unary;
    }

    /** A topic, once a node has told of it; fails with TOPIC_NOT_FOUND or UNREACHABLE. */
    CompletableFuture<TopicView> topic(String name) {
        return loop.awaited(view.topic(name, searchMax()));
    }

    /** How long a question waits for the first node to answer. */
    Duration searchMax() {
        return config.requestTimeout().compareTo(SEARCH_MAX) < 0
                ? config.requestTimeout()
                : SEARCH_MAX;
    }

    Duration requestTimeout() {
        return config.requestTimeout();
    }

    /**
     * What the loop will say.
     *
     * @throws io.kq.protocol.RejectedException it has failed with that
     * @throws IllegalStateException called on the loop, which would wait for itself
     */
    <T> T await(CompletableFuture<T> answer) {
        if (!answer.isDone()) {
            requireOtherThread();
        }
        try {
            return answer.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RejectedException refused) {
                throw refused;
            }
            throw e;
        }
    }

    /** Callbacks of one client may be on the loop of another one. */
    void requireOtherThread() {
        if (loop.isCurrent()) {
            throw new IllegalStateException(
                    "this blocking call would deadlock the client's own thread: call it from"
                            + " another thread, not from a callback or future completion (use"
                            + " whenCompleteAsync)");
        }
    }

    /** Runs {@code last} and frees everything. Waits for it, unless called on the loop. */
    void close(Runnable last) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.submit(() -> {
            try {
                last.run();
                view.close();
            } finally {
                done.complete(null);
            }
        });
        if (!loop.isCurrent()) {
            done.completeOnTimeout(
                            null, SEARCH_MAX.toMillis(), java.util.concurrent.TimeUnit.MILLISECONDS)
                    .join();
        }
        loop.close();
    }
}
