package io.kq.cli.produce;

import io.kq.client.RecordMetadata;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts what was sent, what was acknowledged, and keeps the first refusals. Sent on one thread,
 * acknowledged on the client's, read on any.
 */
final class Acknowledgements {

    /** An input with more invalid records than this is probably the wrong one. */
    private static final int INVALID_RECORDS_MAX = 1_000;

    private static final int REFUSALS_KEPT = 20;

    private final AtomicLong acknowledged = new AtomicLong();

    /** Those of the lowest lines. Guarded by this, as is {@link #failed}. */
    private final TreeMap<Long, Refusal> refusals = new TreeMap<>();

    private long failed;
    private volatile boolean endsReading;
    private volatile long sent;

    /** Why a line was not acknowledged. */
    record Refusal(long line, RejectedException reason) {}

    /** Follows the send of a line. One thread only, the one that reads. */
    @SuppressWarnings({"NonAtomicVolatileUpdate", "FutureReturnValueIgnored"})
    void follow(long line, CompletableFuture<RecordMetadata> send) {
        sent++;
        send.whenComplete((done, failure) -> completed(line, failure));
    }

    private void completed(long line, @Nullable Throwable failure) {
        if (failure == null) {
            acknowledged.incrementAndGet();
        } else {
            refused(new Refusal(line, reason(failure)));
        }
    }

    private synchronized void refused(Refusal refusal) {
        refusals.put(refusal.line(), refusal);
        if (refusals.size() > REFUSALS_KEPT) {
            refusals.pollLastEntry();
        }
        ErrorCode code = refusal.reason().code();
        boolean invalidRecord =
                code == ErrorCode.INVALID_ARGUMENT || code == ErrorCode.INVALID_RECORD;
        if (++failed >= INVALID_RECORDS_MAX || !invalidRecord) {
            endsReading = true;
        }
    }

    /** Whether a refusal makes it pointless to send more. One invalid record does not. */
    boolean endsReading() {
        return endsReading;
    }

    private static RejectedException reason(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        return cause instanceof RejectedException rejected
                ? rejected
                : new RejectedException(ErrorCode.INTERNAL, cause.toString());
    }

    long sent() {
        return sent;
    }

    long acknowledged() {
        return acknowledged.get();
    }

    /** The first ones, by line. */
    synchronized List<Refusal> refusals() {
        return List.copyOf(refusals.values());
    }
}
