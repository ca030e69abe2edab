package io.kq.broker.kafka.differential;

import static io.kq.runtime.Eventually.eventually;

import com.google.gson.JsonObject;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One seed's run against one broker: its random choices, names, connections and steps. One thread.
 *
 * <p>{@link #call} adds a step. {@link #send} does not, and serves to wait for what a broker does
 * in the background.
 */
final class Session implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final int port;
    private final String prefix;
    private final SplittableRandom random;
    private final Normalizer normalizer;
    private final List<Connection> connections = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final Connection main;

    Session(int port, long seed) {
        this.port = port;
        this.prefix = "seed" + seed + "-";
        this.random = new SplittableRandom(seed);
        this.normalizer = new Normalizer(prefix);
        this.main = connect("main");
    }

    Connection connect(String clientId) {
        Connection connection = new Connection(port, clientId);
        connections.add(connection);
        return connection;
    }

    /** A name of a topic, group or transactional id that no other seed uses. */
    String name(String suffix) {
        return prefix + suffix;
    }

    /** Shows an id that the broker has chosen under a name that the script has chosen. */
    void alias(Object id, String name) {
        normalizer.alias(id, name);
    }

    Exchange send(ApiMessage request, int version) {
        return main.call(request, version);
    }

    Exchange call(String situation, ApiMessage request, int version) {
        Exchange exchange = send(request, version);
        record(situation, exchange);
        return exchange;
    }

    /** Adds a step, and returns its response so that the caller can add derived fields. */
    JsonObject record(String situation, Exchange exchange) {
        JsonObject response = normalize(exchange);
        String api = ApiKeys.forId(exchange.request().apiKey()).name;
        steps.add(
                new Step(
                        api + " v" + exchange.version() + " " + situation,
                        normalizer.message(exchange.request()).toString(),
                        response));
        return response;
    }

    /** Adds a step that sums up several responses. The caller fills it. */
    JsonObject summary(String name) {
        JsonObject response = new JsonObject();
        steps.add(new Step(name, "", response));
        return response;
    }

    JsonObject normalize(Exchange exchange) {
        if (exchange.response().isPresent()) {
            return normalizer.message(exchange.response().get());
        }
        JsonObject closed = new JsonObject();
        closed.addProperty("closed", true);
        return closed;
    }

    /** Whether the response has this error at any level. */
    boolean has(Exchange exchange, Errors error) {
        return normalize(exchange).toString().contains('"' + error.name() + '"');
    }

    /** Repeats a request, as clients do, while the previous transaction is completing. */
    Exchange callPatiently(String situation, ApiMessage request, int version) {
        Exchange exchange =
                repeat(
                        situation,
                        () -> send(request, version),
                        result -> !has(result, Errors.CONCURRENT_TRANSACTIONS));
        record(situation, exchange);
        return exchange;
    }

    /** Returns the first result that meets the condition. */
    <T> T repeat(String what, Supplier<T> attempt, Predicate<T> condition) {
        AtomicReference<T> last = new AtomicReference<>();
        await(
                what,
                () -> {
                    last.set(attempt.get());
                    return condition.test(last.get());
                });
        return last.get();
    }

    void await(String what, Callable<Boolean> condition) {
        eventually(what, TIMEOUT, condition);
    }

    /** Keeps the broker from giving two batches the same time, which lookups would show. */
    void awaitNextMillisecond() {
        long now = System.currentTimeMillis();
        await("the clock advances", () -> System.currentTimeMillis() > now);
    }

    List<Step> steps() {
        return steps;
    }

    /** Both bounds are inclusive. */
    int between(int min, int max) {
        return random.nextInt(min, max + 1);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(List<T> items) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, new Random(random.nextLong()));
        return copy;
    }

    void runOneOf(Runnable... actions) {
        pick(List.of(actions)).run();
    }

    /** Any stable version of the API, and often the latest. */
    int version(ApiKeys api) {
        int latest = api.latestVersion(false);
        return chance(30) ? latest : between(api.oldestVersion(), latest);
    }

    @Override
    public void close() {
        connections.forEach(Connection::close);
    }
}
