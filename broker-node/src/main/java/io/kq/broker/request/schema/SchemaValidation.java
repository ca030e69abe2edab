package io.kq.broker.request.schema;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.log.RecordSchemas;
import io.kq.broker.schema.core.Snapshot;
import io.kq.protocol.config.SchemaRules;
import io.kq.protocol.record.RecordFields;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks the records of topics that ask for it. A valid record never waits for the leader. */
final class SchemaValidation implements RecordSchemas {

    /** While records are produced, a deleted version stops being accepted after about this long. */
    private static final long REFRESH_NANOS = Duration.ofSeconds(1).toNanos();

    /** Batches wait this long for the registry's leader, and are then rejected as retriable. */
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(5);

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
    public boolean check(SchemaRules rules, RecordFields records, boolean refreshed) {
        if (clock.nanoTime() - refreshedNanos > REFRESH_NANOS
                && refreshing.compareAndSet(false, true)) {
            var unused =
                    refresh()
                            .whenComplete(
                                    (done, failure) -> {
                                        refreshedNanos = clock.nanoTime();
                                        refreshing.set(false);
                                    });
        }
        Snapshot snapshot = router.cached();
        PartCheck key = new PartCheck(snapshot, rules.topic(), rules.key(), refreshed);
        PartCheck value = new PartCheck(snapshot, rules.topic(), rules.value(), refreshed);
        while (records.nextRecord()) {
            if (!key.check(records) || !value.check(records)) {
                return false;
            }
        }
        return true;
    }
}
