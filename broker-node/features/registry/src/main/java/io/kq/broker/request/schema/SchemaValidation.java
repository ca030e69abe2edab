package io.kq.broker.request.schema;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.log.RecordSchemas;
import io.kq.broker.schema.core.Snapshot;
import io.kq.protocol.config.SchemaRules;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.record.RecordFields;
import io.kq.runtime.Clock;
import io.kq.schema.format.WorkBudget;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks the records of topics that ask for it. A valid record never waits for the leader. */
final class SchemaValidation implements RecordSchemas {

    /** While records are produced, a deleted version stops being accepted after about this long. */
    private static final long REFRESH_NANOS = Duration.ofSeconds(1).toNanos();

    /** Batches wait this long for the registry's leader, and are then rejected as retriable. */
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(5);

    /** A large payload waits this long for memory, and is then rejected as retriable. */
    private static final Duration MEMORY_TIMEOUT = Duration.ofMillis(500);

    private final RegistryRouter router;
    private final Clock clock;
    private final AtomicBoolean refreshing = new AtomicBoolean();
    private volatile long refreshedNanos;

    SchemaValidation(RegistryRouter router, Clock clock) {
        this.router = router;
        this.clock = clock;
        this.refreshedNanos = clock.nanoTime();
    }

    @Override
    public CompletableFuture<?> refresh() {
        return router.query(
                RequestContext.internal("schema validation", clock).withTimeout(REFRESH_TIMEOUT),
                snapshot -> true);
    }

    @Override
    public boolean check(
            SchemaRules rules, RecordFields records, boolean refreshed, boolean brief) {
        if (clock.nanoTime() - refreshedNanos > REFRESH_NANOS
                && refreshing.compareAndSet(false, true)) {
            var _ =
                    refresh()
                            .whenComplete((done, failure) -> {
                                refreshedNanos = clock.nanoTime();
                                refreshing.set(false);
                            });
        }
        Snapshot snapshot = router.cached();
        // Only a worker checks payloads, so an event loop never waits here.
        try (Reservation memory = snapshot.parsing().open("Checking the record", MEMORY_TIMEOUT)) {
            WorkBudget budget =
                    brief ? WorkBudget.forBriefBatch(memory) : WorkBudget.forBatch(memory);
            PartCheck key = new PartCheck(snapshot, rules.topic(), rules.key(), refreshed, budget);
            PartCheck value =
                    new PartCheck(snapshot, rules.topic(), rules.value(), refreshed, budget);
            while (records.nextRecord()) {
                if (!key.check(records) || !value.check(records)) {
                    return false;
                }
            }
        }
        return true;
    }
}
