package io.kq.broker.admin;

import io.kq.metadata.Coordination;
import io.kq.metadata.completion.TransactionCounts;
import io.kq.metadata.shard.TransactionTable;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionState;
import io.kq.runtime.Clock;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** All meters of the transaction coordinators on this node. */
final class TransactionMetrics {

    private static final double MILLIS_PER_SECOND = 1000;

    private final Supplier<Optional<Coordination>> coordination;
    private final Clock clock;

    TransactionMetrics(MeterSources sources) {
        this.coordination = sources.coordination();
        this.clock = sources.clock();
    }

    /** The registry's counters refer to this object weakly, and its gauges keep it alive. */
    void register(MeterRegistry registry) {
        for (TransactionState state : TransactionState.values()) {
            Gauge.builder(
                            "kq.transaction.ids",
                            () -> coordinated().filter(one -> one.state() == state).count())
                    .description("Transactional ids that are coordinated here, by state")
                    .tag("state", state.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        Gauge.builder("kq.transaction.oldest.seconds", this::oldestSeconds)
                .description(
                        "Age of the oldest open or completing transaction that is coordinated here")
                .register(registry);
        Gauge.builder(
                        "kq.transaction.memory.bytes",
                        () -> tables().mapToLong(TransactionTable::heldBytes).sum())
                .description("Estimated heap of the transactional ids that are coordinated here")
                .register(registry);
        counter(
                registry,
                "commits",
                "Transactions committed by coordinators here",
                TransactionCounts::commits);
        counter(
                registry,
                "aborts",
                "Transactions aborted by coordinators here, for any reason",
                TransactionCounts::aborts);
        counter(
                registry,
                "timeouts",
                "Transactions aborted because they timed out",
                TransactionCounts::timeouts);
        counter(
                registry,
                "marker.retries",
                "Failed attempts to write a transaction marker",
                TransactionCounts::markerRetries);
    }

    private void counter(
            MeterRegistry registry,
            String name,
            String description,
            Function<TransactionCounts, LongAdder> count) {
        FunctionCounter.builder(
                        "kq.transaction." + name,
                        this,
                        self ->
                                self.coordination
                                        .get()
                                        .map(Coordination::transactionCounts)
                                        .map(count)
                                        .map(LongAdder::sum)
                                        .orElse(0L))
                .description(description)
                .register(registry);
    }

    private Stream<TransactionTable> tables() {
        return coordination.get().stream()
                .flatMap(voter -> voter.shards().stream())
                .filter(Coordination.KeptShard::coordinated)
                .map(shard -> shard.image().transactions());
    }

    private Stream<Transaction> coordinated() {
        return tables().flatMap(table -> table.byId().values().stream());
    }

    private double oldestSeconds() {
        long now = clock.epochMillis();
        return coordinated()
                        .filter(one -> !one.state().isIdle())
                        .mapToLong(one -> now - one.status().startedAtMillis())
                        .reduce(0, Math::max)
                / MILLIS_PER_SECOND;
    }
}
