package io.kq.broker.request.group;

import io.kq.broker.request.RequestContext;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.streams.Topology.InternalTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Creates the internal topics of streams groups, with the permissions of the member whose heartbeat
 * finds them missing. The heartbeat does not wait for the creation. Any thread may call it.
 */
public final class StreamsTopics {
    /**
     * The minimum time between a group's attempts. Without it, every heartbeat of every stream
     * thread would retry, and each failure would be audited.
     */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);

    private static final int ERROR_CHARS_MAX = 1_000;

    /** Creates topics with the caller's permissions, and returns the errors by topic. */
    @FunctionalInterface
    public interface Creator {
        CompletableFuture<Map<String, RejectedException>> create(
                RequestContext context, List<CreateTopic> topics);
    }

    private final Creator creator;
    private final Clock clock;

    /** The start time of each group's running or recently failed attempt. Guarded by this. */
    private final Map<String, Long> attemptNanos = new HashMap<>();

    StreamsTopics(Creator creator, Clock clock) {
        this.creator = creator;
        this.clock = clock;
    }

    /**
     * Creates the topics, unless the group's last attempt is too recent.
     *
     * @return why one of them could not be created, as a sentence; empty if none failed or the
     *     attempt was skipped
     */
    CompletableFuture<Optional<String>> create(
            RequestContext context, String groupId, Supplier<List<InternalTopic>> missing) {
        if (!startAttempt(groupId)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return creator.create(context, missing.get().stream().map(StreamsTopics::creation).toList())
                .thenApply(errors -> {
                    Optional<String> error = describe(errors);
                    if (error.isEmpty()) {
                        endAttempt(groupId);
                    }
                    return error;
                });
    }

    private static CreateTopic creation(InternalTopic topic) {
        return new CreateTopic(
                topic.name(),
                topic.partitions(),
                topic.replicationFactor(),
                List.of(),
                topic.configs(),
                false,
                true);
    }

    /**
     * Returns the error of the first topic by name, so that a retry yields the same text and the
     * group's status is not rewritten. NO_LEADER is ignored: it means that the creation is in
     * progress.
     */
    private static Optional<String> describe(Map<String, RejectedException> errors) {
        return errors.entrySet().stream()
                .filter(error -> error.getValue().code() != ErrorCode.NO_LEADER)
                .min(Map.Entry.comparingByKey())
                .map(one -> "Failed to create " + one.getKey() + ": " + one.getValue().getMessage())
                .map(text -> text.substring(0, Math.min(text.length(), ERROR_CHARS_MAX)));
    }

    private synchronized boolean startAttempt(String groupId) {
        long now = clock.nanoTime();
        attemptNanos.values().removeIf(start -> now - start >= RETRY_PAUSE.toNanos());
        return attemptNanos.putIfAbsent(groupId, now) == null;
    }

    private synchronized void endAttempt(String groupId) {
        attemptNanos.remove(groupId);
    }
}
