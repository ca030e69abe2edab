package io.kq.broker.doubles;

import io.kq.broker.request.log.TransactionEnlister;
import io.kq.protocol.TopicIdPartition;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A transaction coordinator whose responses the test gives. */
public final class ManualEnlister implements TransactionEnlister {
    /** A leader's request, which the test completes with a transaction number or a rejection. */
    public record Call(
            String transactionalId,
            TopicIdPartition partition,
            boolean verifyOnly,
            boolean acceptsStale,
            CompletableFuture<Integer> response) {}

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();

    @Override
    public CompletableFuture<Integer> enlist(
            String transactionalId,
            long producerId,
            short epoch,
            TopicIdPartition partition,
            boolean verifyOnly,
            boolean acceptsStale) {
        Call call =
                new Call(
                        transactionalId,
                        partition,
                        verifyOnly,
                        acceptsStale,
                        new CompletableFuture<>());
        calls.add(call);
        return call.response();
    }

    /** Waits for the next request. */
    public Call next() {
        try {
            return Objects.requireNonNull(calls.poll(1, TimeUnit.MINUTES), "no leader has asked");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Whether {@link #next} has returned every request. */
    public boolean isIdle() {
        return calls.isEmpty();
    }
}
