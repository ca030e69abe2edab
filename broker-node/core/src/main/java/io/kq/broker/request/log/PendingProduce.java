package io.kq.broker.request.log;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A produce request in a {@link ProducePipeline}. It collects one result per batch, and completes
 * when it has all of them.
 *
 * <p>Results may arrive on any thread. All other state is confined to the pipeline's event loop.
 */
public final class PendingProduce {

    private final LogResources resources;
    private final RejectedSequences rejectedSequences;
    private final ProduceCommand command;
    private final PartitionRouter router;
    private final RequestContext context;
    private final boolean throttled;
    private final Duration delay;
    private final long arrivedNanos;

    /** Each element is written once, before {@link #missingCount} is decremented. */
    private final AppendResult[] results;

    private final AtomicInteger missingCount;
    private final CompletableFuture<List<AppendResult>> completion = new CompletableFuture<>();

    private int nextIndex;

    /** Whether the batches' bytes may still be read. */
    private boolean bytesInUse = true;

    private boolean abandoned;
    private boolean transactionChecked;
    private @Nullable RejectedException transactionDenial;

    PendingProduce(
            LogResources resources,
            RejectedSequences rejectedSequences,
            RequestContext context,
            ProduceCommand command,
            Duration delay) {
        this.delay = delay;
        this.rejectedSequences = rejectedSequences;
        this.resources = resources;
        this.command = command;
        this.router = new PartitionRouter(resources, context, Operation.PRODUCE);
        this.context = context;
        this.throttled = !context.charge(Operation.PRODUCE, command.sizeBytes()).isZero();
        this.arrivedNanos = resources.clock().nanoTime();
        this.results = new AppendResult[command.batches().size()];
        this.missingCount = new AtomicInteger(results.length);
        if (results.length == 0) {
            completion.complete(List.of());
        }
    }

    /**
     * The results, in the order of the batches. After completion, the request's bytes are no longer
     * read.
     */
    public CompletableFuture<List<AppendResult>> results() {
        return completion;
    }

    /** How long the request is throttled before its batches are appended. */
    public Duration delay() {
        return delay;
    }

    /** How long the caller must be throttled from now on. Any thread. */
    public Duration throttle() {
        return throttled ? context.charge(Operation.PRODUCE, 0) : Duration.ZERO;
    }

    /**
     * Called when the client has disconnected. The batches are still appended, but the request does
     * not wait for their acknowledgements.
     */
    public void abandon() {
        abandoned = true;
        completeIfAbandoned();
    }

    /** Called when every batch has been appended or rejected, so its bytes are no longer needed. */
    void release() {
        bytesInUse = false;
        completeIfAbandoned();
    }

    private void completeIfAbandoned() {
        if (abandoned && !bytesInUse) {
            completion.completeExceptionally(
                    new RejectedException(ErrorCode.NOT_READY, "the connection is closing")
                            .indefinite());
        }
    }

    boolean hasNext() {
        return nextIndex < results.length && !completion.isDone();
    }

    Batch next() {
        return new Batch(nextIndex++);
    }

    /** Authorizes the transactional id once per request, so that a denial is audited once. */
    private TransactionClaim authorizedTransaction() {
        TransactionClaim transaction = Objects.requireNonNull(command.transaction());
        if (!transactionChecked) {
            transactionChecked = true;
            Resource id = Resource.transactionalId(transaction.transactionalId());
            transactionDenial = context.check(Operation.WRITE_TRANSACTION, id).orElse(null);
        }
        if (transactionDenial != null) {
            throw transactionDenial;
        }
        resources.requireTransactions();
        return transaction;
    }

    /** One batch of the request. */
    final class Batch implements Append.Listener {

        private final int index;

        /** Null until the batch is decoded. Set before another thread can complete it. */
        private @Nullable RecordBatchHeader header;

        private Batch(int index) {
            this.index = index;
        }

        /** Authorizes and routes the batch, or throws its rejection. */
        PartitionLeader leader() {
            try {
                return router.leader(partition(), -1);
            } catch (RejectedException rejection) {
                if (clientRetries(rejection)) {
                    header = headerIfValid();
                }
                throw rejection;
            }
        }

        private PartitionRef partition() {
            return command.batches().get(index).partition();
        }

        private @Nullable RecordBatchHeader headerIfValid() {
            try {
                return command.batches().get(index).bytes().get().header();
            } catch (RejectedException invalid) {
                return null;
            }
        }

        private static boolean clientRetries(RejectedException rejection) {
            return rejection.code().isRetriable() || rejection.code().isUnknownPartition();
        }

        @Override
        public Optional<RejectedException> checkFirstSequence(
                RejectedException gap, int leaderEpoch) {
            if (!rejectedSequences.mayOvertake(
                    partition(), Objects.requireNonNull(header), leaderEpoch)) {
                return Optional.empty();
            }
            // Every client retries this error, and knows that the batch was not written.
            return Optional.of(
                    new RejectedException(
                            ErrorCode.NOT_ENOUGH_REPLICAS,
                            "The producer's first batch in this partition has a sequence above 0."
                                    + " It is accepted when it is retried."));
        }

        /** Decodes the batch and checks its header, or throws its rejection. */
        Append toAppend() {
            BatchBytes bytes = command.batches().get(index).bytes().get();
            header = bytes.header();
            ProduceRules.KAFKA.check(bytes.header(), command.acks(), command.transaction() != null);
            TransactionClaim transaction =
                    bytes.header().isTransactional() ? authorizedTransaction() : null;
            return new Append(
                    bytes, command.acks(), command.timeout().toNanos(), this, transaction);
        }

        @Override
        public void onAcknowledged(AppendOutcome outcome, long logStartOffset) {
            resources.traffic().acknowledged(resources.clock().nanoTime() - arrivedNanos);
            complete(
                    new AppendResult(
                            outcome.baseOffset(),
                            outcome.appendTimeMillis(),
                            logStartOffset,
                            null));
        }

        @Override
        public void onAppendedWithoutAck() {
            complete(AppendResult.UNACKNOWLEDGED);
        }

        @Override
        public void onAbandoned(RejectedException reason) {
            onRejected(reason);
        }

        @Override
        public void onRejected(RejectedException rejection) {
            // Every error is recorded, not only retriable ones, because clients also resend a
            // damaged batch and split a large one.
            if (header != null && header.isIdempotent()) {
                rejectedSequences.onRejected(partition(), header);
            }
            resources.traffic().failed(rejection.code().name());
            complete(AppendResult.rejected(rejection));
        }

        private void complete(AppendResult result) {
            results[index] = result;
            if (missingCount.decrementAndGet() == 0) {
                completion.complete(List.of(results));
            }
        }

        /** Does nothing, because the last result completes the request. */
        @Override
        public void onTurnEnd() {}
    }
}
