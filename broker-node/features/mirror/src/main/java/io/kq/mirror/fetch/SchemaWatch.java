package io.kq.mirror.fetch;

import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Keeps this node's {@link CopiedSchemas} of one mirror current. Never blocks. */
public final class SchemaWatch {

    /** The rest of this cluster. Futures complete within seconds. */
    public interface Cluster {

        /** The ids of its registry, with every change that has been acknowledged. */
        CompletableFuture<IntPredicate> schemaIds();

        /**
         * How long ago the controller began its last complete poll of the source's registry.
         *
         * @param awaitedId one for which records wait
         */
        CompletableFuture<Optional<Duration>> pollAge(String mirror, OptionalInt awaitedId);
    }

    private final Cluster cluster;
    private final Clock clock;
    private final String mirror;
    private CompletableFuture<?> idsRequest = CompletableFuture.completedFuture(true);
    private CompletableFuture<?> ageRequest = CompletableFuture.completedFuture(true);
    private volatile boolean required;
    private volatile IntPredicate ids = id -> false;
    private volatile OptionalLong completeNanos = OptionalLong.empty();

    SchemaWatch(Cluster cluster, Clock clock, String mirror) {
        this.cluster = cluster;
        this.clock = clock;
        this.mirror = mirror;
    }

    void setRequired(boolean isRequired) {
        required = isRequired;
    }

    /** Any thread. */
    CopiedSchemas current() {
        return required ? new CopiedSchemas(true, ids, completeNanos) : CopiedSchemas.NOT_REQUIRED;
    }

    /** Asks again, unless a request is under way. Partitions are blocked at {@code blockedIds}. */
    void refresh(IntStream blockedIds) {
        OptionalInt awaitedId = blockedIds.filter(ids.negate()).max();
        if (required && awaitedId.orElse(0) > 0 && idsRequest.isDone()) {
            idsRequest =
                    cluster.schemaIds()
                            .thenAccept(known -> ids = known)
                            .exceptionally(Bugs.orSkip("Failed to read the schema ids"));
        }
        if (required && ageRequest.isDone()) {
            // The age is measured later than this, so a slow response only understates the time.
            long askedNanos = clock.nanoTime();
            ageRequest =
                    cluster.pollAge(mirror, awaitedId)
                            .thenAccept(age -> age.ifPresent(known -> onAge(askedNanos, known)))
                            .exceptionally(Bugs.orSkip("Failed to ask for the schemas' age"));
        }
    }

    private void onAge(long askedNanos, Duration age) {
        completeNanos = OptionalLong.of(askedNanos - age.toNanos());
    }
}
