package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.request.Retries;
import io.kq.log.compaction.BatchLook;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.SchemaRules;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchViolation;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordFields;
import io.kq.runtime.Bugs;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Validates a produced batch against its topic's schema rules, for both protocols, and rejects
 * writes to internal topics. Any thread may call it.
 *
 * <p>Known schema ids are checked on the event loop. Payloads, large compressed batches and unknown
 * ids are checked on a worker thread. A check that turns out to be expensive restarts in a separate
 * pool, so that it delays only other expensive batches.
 */
final class SchemaGate {

    /** The most bytes that an event loop may decompress for one batch. */
    private static final int INLINE_BYTES_MAX = 1 << 20;

    private final MetadataSource metadata;
    private final Executor workers;
    private final Executor costlyWorkers;

    /**
     * Supplies the schema registry. Until that has started, it throws a retriable error for batches
     * of topics that have schema rules.
     */
    private volatile Supplier<RecordSchemas> schemas =
            () -> {
                throw new RejectedException(ErrorCode.NOT_READY, "the schema registry is starting");
            };

    SchemaGate(MetadataSource metadata, Executor workers, Executor costlyWorkers) {
        this.metadata = metadata;
        this.workers = workers;
        this.costlyWorkers = costlyWorkers;
    }

    void use(Supplier<RecordSchemas> registry) {
        schemas = registry;
    }

    /**
     * Checks the batch if that is cheap. Never blocks.
     *
     * @return true if the batch is accepted; false if it must be passed to {@link #admit}
     * @throws RejectedException INVALID_RECORD; INVALID_TOPIC_NAME for an internal topic
     */
    boolean passes(PartitionLeader leader, BatchBytes batch) {
        SchemaRules rules = rules(leader).orElse(null);
        if (rules == null) {
            return true;
        }
        if (rules.key().needsSchema() || rules.value().needsSchema()) {
            return false;
        }
        CompressionCodec codec = CompressionCodec.ofId(batch.header().codecId());
        if (codec == CompressionCodec.NONE) {
            return schemas.get().check(rules, RecordFields.of(batch), false, true);
        }
        try {
            return batch.sizeBytes() <= INLINE_BYTES_MAX
                    && schemas.get()
                            .check(
                                    rules,
                                    RecordFields.of(
                                            batch.header(),
                                            codec.decompress(batch.records(), INLINE_BYTES_MAX)),
                                    false,
                                    true);
        } catch (RejectedException rejection) {
            if (BatchViolation.DECOMPRESSED_SIZE.caused(rejection)) {
                return false;
            }
            throw rejection;
        }
    }

    /**
     * Checks the batch in full, and refreshes the registry if necessary. Call it on a worker. The
     * result also completes on a worker, unless the registry is unavailable. The batch must stay
     * valid until then.
     */
    CompletableFuture<?> admit(PartitionLeader leader, BatchBytes batch) {
        Optional<SchemaRules> rules = rules(leader);
        if (rules.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        return attempt(rules.get(), batch, false)
                .thenCompose(decided ->
                        decided
                                ? CompletableFuture.completedFuture(true)
                                : afterRefresh(rules.get(), batch));
    }

    private CompletableFuture<Boolean> afterRefresh(SchemaRules rules, BatchBytes batch) {
        return schemas.get()
                .refresh()
                .thenComposeAsync(done -> attempt(rules, batch, true), this::execute);
    }

    private CompletableFuture<Boolean> attempt(
            SchemaRules rules, BatchBytes batch, boolean refreshed) {
        try {
            return CompletableFuture.completedFuture(check(rules, batch, refreshed, true));
        } catch (RejectedException rejection) {
            if (rejection.code() != ErrorCode.MESSAGE_TOO_LARGE) {
                throw rejection;
            }
            return CompletableFuture.supplyAsync(
                    () -> check(rules, batch, refreshed, false), this::executeCostly);
        }
    }

    /**
     * Runs a task on a worker.
     *
     * @throws RejectedException OVERLOADED
     */
    void execute(Runnable task) {
        execute(workers, task);
    }

    /** Like {@link #execute(Runnable)}, in the pool for expensive batches. */
    void executeCostly(Runnable task) {
        execute(costlyWorkers, task);
    }

    private static void execute(Executor threads, Runnable task) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException full) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED, "too many batches are waiting to be validated");
        }
    }

    /** The rejection for a failure of {@link #admit} or of the append after it. */
    static RejectedException rejection(Throwable failure) {
        return Retries.rejection(failure)
                .orElseGet(() -> {
                    Bugs.report("Failed to validate and append a batch", failure);
                    return new RejectedException(
                                    ErrorCode.INTERNAL, "a bug in kq; see the node's log")
                            .indefinite();
                });
    }

    private boolean check(SchemaRules rules, BatchBytes batch, boolean refreshed, boolean brief) {
        if (batch.header().codecId() == CompressionCodec.NONE.id()) {
            return schemas.get().check(rules, RecordFields.of(batch), refreshed, brief);
        }
        return BatchLook.withRecords(
                batch,
                records ->
                        schemas.get()
                                .check(
                                        rules,
                                        RecordFields.of(batch.header(), records),
                                        refreshed,
                                        brief));
    }

    private Optional<SchemaRules> rules(PartitionLeader leader) {
        TopicImage topic = metadata.image().topics().get(leader.partition().topic());
        if (topic == null || topic.configs().isEmpty()) {
            return Optional.empty();
        }
        protect(topic);
        return SchemaRules.of(topic.name(), topic.configs());
    }

    /**
     * Rejects changes to an internal topic, such as the registry's, with the error that Kafka uses
     * for its own internal topics.
     */
    static void protect(TopicImage topic) {
        if (topic.internal()) {
            throw new RejectedException(
                    ErrorCode.INVALID_TOPIC_NAME,
                    "Topic '" + topic.name() + "' is internal: clients cannot change its records.");
        }
    }
}
