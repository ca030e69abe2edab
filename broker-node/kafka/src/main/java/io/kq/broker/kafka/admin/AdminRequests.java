package io.kq.broker.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.Batches;
import io.kq.broker.request.admin.Outcome;
import io.kq.broker.request.admin.Propagation;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** What the admin APIs have in common: timeouts, limits, and items that fail separately. */
final class AdminRequests {

    /** The most topics, partitions or config resources that one request may change. */
    static final int CHANGES_MAX = 10_000;

    /** The most changes of one request that are in progress at a time. */
    private static final int CONCURRENCY = 100;

    /** For requests without a timeout of their own. It covers all items together. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** Messages quote the client's input, and a string of the protocol is at most 32767 bytes. */
    private static final int MESSAGE_CHARS_MAX = 2000;

    private AdminRequests() {}

    /** The request's context with the default timeout. */
    static RequestContext context(KafkaRequest<?> request) {
        return request.context().withTimeout(DEFAULT_TIMEOUT);
    }

    /** The request's context with its timeout. librdkafka sends 0 when the caller sets none. */
    static RequestContext context(KafkaRequest<?> request, int timeoutMillis) {
        return timeoutMillis > 0
                ? request.context().withTimeout(Duration.ofMillis(timeoutMillis))
                : context(request);
    }

    /**
     * The same for a request that creates or deletes partitions.
     *
     * @param strictSince the first version whose clients retry THROTTLING_QUOTA_EXCEEDED
     */
    static RequestContext mutationContext(
            KafkaRequest<?> request, int timeoutMillis, int strictSince) {
        RequestContext context = context(request, timeoutMillis);
        return request.version() >= strictSince ? context : context.withPermissiveMutations();
    }

    /** The reply to such a request, throttled by the client's quota. */
    static Reply mutationReply(
            RequestContext context,
            List<? extends Outcome<?>> outcomes,
            IntFunction<ApiMessage> withThrottleTime) {
        boolean rejected =
                outcomes.stream()
                        .flatMap(outcome -> outcome.error().stream())
                        .anyMatch(error -> error.code() == ErrorCode.QUOTA_EXCEEDED);
        Duration throttle = context.mutations().throttle(rejected);
        long millis = throttle.isZero() ? 0 : throttle.toMillis() + 1;
        return Reply.of(withThrottleTime.apply((int) Math.min(millis, Integer.MAX_VALUE)))
                .throttled(throttle);
    }

    /** The error of a request with more than {@link #CHANGES_MAX} items; empty if it has fewer. */
    static Optional<RejectedException> overLimit(long count, String items) {
        return count <= CHANGES_MAX
                ? Optional.empty()
                : Optional.of(
                        new RejectedException(
                                ErrorCode.LIMIT_EXCEEDED,
                                "The request changes "
                                        + count
                                        + " "
                                        + items
                                        + "; the maximum is "
                                        + CHANGES_MAX
                                        + "."));
    }

    /** Throws the error of {@link #overLimit}. */
    static void requireWithinLimit(long count, String items) {
        overLimit(count, items)
                .ifPresent(error -> {
                    throw error;
                });
    }

    /**
     * One distinct item of a request.
     *
     * @param duplicated the request names it more than once, which Kafka rejects
     */
    record Item<T>(T value, boolean duplicated) {

        /**
         * The item.
         *
         * @throws RejectedException INVALID_ARGUMENT if it is duplicated
         */
        T unique() {
            if (duplicated) {
                throw invalid("The request names this resource more than once.");
            }
            return value;
        }
    }

    /** The first occurrence of each key, in the order of the request. */
    static <T> List<Item<T>> distinct(Collection<T> values, Function<T, ?> key) {
        Map<Object, Item<T>> items = new LinkedHashMap<>();
        for (T value : values) {
            items.merge(
                    key.apply(value),
                    new Item<>(value, false),
                    (first, again) -> new Item<>(first.value(), true));
        }
        return List.copyOf(items.values());
    }

    /** Runs an operation for each item, and returns the outcomes in order. */
    static <T, R> CompletableFuture<List<Outcome<R>>> each(
            List<T> items, Function<T, CompletableFuture<R>> operation) {
        return Batches.inSequence(
                items,
                CONCURRENCY,
                batch ->
                        Batches.all(
                                batch.stream()
                                        .map(item -> Outcome.capture(() -> operation.apply(item)))
                                        .toList()));
    }

    /** Completes when every broker has the changes, if any of them succeeded. */
    static <R> CompletableFuture<List<Outcome<R>>> propagated(
            Propagation propagation, RequestContext context, List<Outcome<R>> outcomes) {
        return outcomes.stream().anyMatch(outcome -> outcome.error().isEmpty())
                ? propagation.await(context, List.of()).thenApply(done -> outcomes)
                : completedFuture(outcomes);
    }

    /**
     * The size to create one of Kafka's keyed collections with, so that it takes {@code count}
     * elements without growing. Growing takes cubic time for keys that collide.
     */
    static int tableSize(int count) {
        return count + 1;
    }

    static short code(Outcome<?> outcome) {
        return outcome.error().map(ErrorMapping.CLUSTER::of).orElse(Errors.NONE).code();
    }

    static @Nullable String message(Outcome<?> outcome) {
        return outcome.error().map(AdminRequests::message).orElse(null);
    }

    static String message(RejectedException error) {
        String message = error.getMessage();
        if (message.length() > MESSAGE_CHARS_MAX) {
            return message.substring(0, MESSAGE_CHARS_MAX) + "...";
        }
        // A suggested topic name is left out: the caller may not be allowed to see that topic.
        String suggestion = error.metadata().get("suggestion");
        return suggestion != null && error.code() == ErrorCode.UNKNOWN_CONFIG
                ? message + " Did you mean '" + suggestion + "'?"
                : message;
    }

    static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, message);
    }

    static RejectedException negativePartition(int partition) {
        return new RejectedException(
                ErrorCode.PARTITION_NOT_FOUND, "Partition " + partition + " is negative.");
    }

    static Uuid uuid(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    static UUID uuid(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
