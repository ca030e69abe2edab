package io.kq.metadata.coordinator;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.metadata.completion.CutStep;
import io.kq.metadata.completion.TransactionDeadlines;
import io.kq.metadata.completion.TransactionEnvironment;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.TransactionRecord.TransactionChanged;
import io.kq.metadata.shard.TransactionRecord.TransactionRemoved;
import io.kq.metadata.shard.TransactionTable;
import io.kq.metadata.transaction.IdEviction;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionErrors;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.metadata.transaction.Transition;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transaction coordinator of one shard, for as long as its {@link ActiveCoordinator} runs. It
 * handles requests, aborts transactions that time out, and removes expired transactional ids. Loop
 * thread only.
 */
final class ShardTransactions implements ShardService {

    private static final Logger LOG = LoggerFactory.getLogger(ShardTransactions.class);

    private static final Duration SWEEP = Duration.ofSeconds(30);

    /**
     * Expired ids are removed at least this many times per expiration period, so that a short
     * expiration is still accurate.
     */
    private static final int SWEEPS_PER_EXPIRATION = 10;

    private static final int REMOVED_PER_SWEEP_MAX = 10_000;

    private final CoordinatorPorts ports;
    private final TransactionEnvironment environment;
    private final OperationQueue queue;

    /** Writes the markers of transactions whose outcome is stored. */
    private final TransactionCompletions completions;

    private final TransactionDeadlines deadlines;

    /** Batches the requests that add a transaction's first partitions into one log entry. */
    private final FirstWrites firstWrites;

    private long sweptNanos;

    /** Whether a rejection at the memory limit was logged since the last sweep. */
    private boolean limitLogged;

    /** Takes over the transactions in {@code image}. */
    ShardTransactions(
            CoordinatorPorts ports,
            TransactionEnvironment environment,
            ShardImage image,
            OperationQueue queue) {
        this.ports = ports;
        this.environment = environment;
        this.queue = queue;
        this.completions = new TransactionCompletions(environment, ports.loop(), queue);
        this.deadlines = new TransactionDeadlines(ports.clock());
        this.firstWrites = new FirstWrites(ports);
        this.sweptNanos = ports.clock().nanoTime();
        image.transactions().byId().values().forEach(this::follow);
    }

    @Override
    public void onCommitted(List<ShardRecord> records, ShardImage image) {
        for (ShardRecord record : records) {
            if (record instanceof TransactionChanged changed) {
                count(changed.status().state());
                image.transactions().get(changed.transactionalId()).ifPresent(this::follow);
            }
        }
    }

    private void count(TransactionState state) {
        if (state == TransactionState.PREPARE_COMMIT) {
            environment.counts().commits().increment();
        } else if (state == TransactionState.PREPARE_ABORT) {
            environment.counts().aborts().increment();
        }
    }

    private void follow(Transaction transaction) {
        deadlines.follow(transaction.id(), transaction.status());
        completions.track(transaction);
    }

    /**
     * Runs one step of taking a backup restore point, during which the coordinator delays commit
     * markers. The RELEASE step waits for a log entry that confirms the leadership, because a newer
     * coordinator would not have delayed them.
     */
    CompletableFuture<Set<String>> cut(CutStep step) {
        CompletableFuture<Set<String>> taken = completions.gate().take(step);
        return step.phase() == CutStep.Phase.RELEASE
                ? taken.thenCompose(none -> queue.run(ShardOperation.read(image -> none)))
                : taken;
    }

    /**
     * Returns the transaction as clients see it: complete once all markers are written, even if
     * that is not stored yet.
     */
    Transaction current(Transaction stored) {
        return completions.current(stored);
    }

    /** Completes with the status that the request led to. */
    CompletableFuture<TransactionStatus> handle(String id, TransactionRequest request) {
        return request instanceof TransactionRequest.Add add
                ? firstWrites.add(id, add, () -> decide(id, add))
                : decide(id, request);
    }

    private CompletableFuture<TransactionStatus> decide(String id, TransactionRequest request) {
        return run(
                new TransactionDecision(
                        ports.decisions(),
                        completions::current,
                        id,
                        request,
                        OptionalLong.empty()));
    }

    private CompletableFuture<TransactionStatus> run(TransactionDecision decision) {
        return queue.run(decision).thenCompose(result -> proceed(decision, result));
    }

    private CompletableFuture<TransactionStatus> proceed(
            TransactionDecision decision, TransactionDecision.Result result) {
        result.rejection().ifPresent(this::onRejected);
        Transition transition =
                result.transition().orElseThrow(() -> result.rejection().orElseThrow());
        if (transition instanceof Transition.Respond respond) {
            if (result.changed() && decision.request() instanceof TransactionRequest.Abort abort) {
                onAborted(decision.id(), respond.status(), abort.transaction().isPresent());
            }
            TransactionStatus status = respond.status();
            boolean acknowledgesCommit =
                    decision.request() instanceof TransactionRequest.End
                            && status.state() == TransactionState.PREPARE_COMMIT;
            return acknowledgesCommit
                    ? afterMarkers(decision.id(), status)
                    : completedFuture(status);
        }
        if (transition instanceof Transition.AwaitMarkers await) {
            // Retry without the spare producer id, because the first attempt may have used it.
            return completions
                    .await(decision.id(), await.status())
                    .thenCompose(written -> decide(decision.id(), decision.request()));
        }
        return environment
                .link()
                .nextProducerId()
                .thenComposeAsync(
                        producerId -> run(decision.with(producerId)), ports.loop()::submit);
    }

    /**
     * Delays the response to a commit until its markers are written. A cluster that is restored
     * from a backup has the partition logs but not this shard's state, so it would otherwise lose
     * an acknowledged commit. The transaction still commits if this wait fails.
     */
    private CompletableFuture<TransactionStatus> afterMarkers(String id, TransactionStatus status) {
        return completions
                .await(id, status)
                .thenApply(written -> status)
                .exceptionallyCompose(failure ->
                        CompletableFuture.failedFuture(
                                failure.getCause() instanceof RejectedException rejection
                                        ? unacknowledged(id, rejection)
                                        : failure));
    }

    private static RejectedException unacknowledged(String id, RejectedException cause) {
        return cause.code() == ErrorCode.CONCURRENT_TRANSACTIONS
                ? TransactionErrors.stillCommitting(id)
                : cause.indefinite();
    }

    /**
     * Logs a rejection at the memory limit. Kafka's responses have no error message, so an operator
     * would not learn of it otherwise.
     */
    private void onRejected(RejectedException rejection) {
        if (rejection.code() == ErrorCode.LIMIT_EXCEEDED && !limitLogged) {
            limitLogged = true;
            LOG.warn("Rejected a transaction request cause={}", rejection.getMessage());
        }
    }

    private void onAborted(String id, TransactionStatus status, boolean timedOut) {
        if (timedOut) {
            environment.counts().timeouts().increment();
        }
        LOG.info(
                "Aborted a transaction transactionalId={} producerId={} timedOut={} timeoutMs={}",
                id,
                status.latest().producerId(),
                timedOut,
                status.timeoutMillis());
    }

    @Override
    public void tick() {
        completions.flush();
        deadlines
                .takeExpired()
                .forEach((id, transaction) -> {
                    var _ = handle(id, new TransactionRequest.Abort(Optional.of(transaction)));
                });
        long now = ports.clock().nanoTime();
        long intervalNanos = environment.idExpiration().toNanos() / SWEEPS_PER_EXPIRATION;
        if (now - sweptNanos >= Math.min(SWEEP.toNanos(), intervalNanos)) {
            sweptNanos = now;
            limitLogged = false;
            removeIds();
        }
    }

    private void removeIds() {
        long nowMillis = ports.clock().epochMillis();
        ShardImage image = ports.committed().get();
        ShardLimits limits = ports.decisions().limits();
        TransactionTable table = image.transactions();

        Map<Boolean, List<Transaction>> byExpiry =
                table.byId().values().stream()
                        .collect(
                                Collectors.partitioningBy(one ->
                                        one.status()
                                                .isExpired(environment.idExpiration(), nowMillis)));
        List<Transaction> expired = byExpiry.getOrDefault(true, List.of());
        long keptBytes =
                table.heldBytes() - expired.stream().mapToLong(Transaction::heldBytes).sum();
        List<Transaction> evicted =
                IdEviction.choose(
                        byExpiry.getOrDefault(false, List.of()),
                        keptBytes,
                        limits.limit(limits.transactions(image)),
                        nowMillis);
        if (!evicted.isEmpty()) {
            LOG.info(
                    "Evicted idle transactional ids before their expiration, because the shard is"
                            + " near its limit count={} first={}",
                    evicted.size(),
                    evicted.get(0).id());
        }
        Stream.concat(expired.stream(), evicted.stream())
                .limit(REMOVED_PER_SWEEP_MAX)
                .forEach(one -> queue.enqueue(removal(one), new CompletableFuture<>()));
    }

    /** Removes an idle transactional id, unless it has been used since it was selected. */
    private static ShardOperation<Boolean> removal(Transaction idle) {
        return (image, nowMillis) -> {
            boolean unchanged =
                    image.transactions().get(idle.id()).filter(idle::equals).isPresent();
            return new ShardOperation.Decided<>(
                    unchanged ? List.of(new TransactionRemoved(idle.id())) : List.of(), unchanged);
        };
    }

    @Override
    public void end(RejectedException why) {
        completions.end(why);
    }
}
