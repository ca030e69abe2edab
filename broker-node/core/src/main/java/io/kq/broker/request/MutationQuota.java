package io.kq.broker.request;

import io.kq.broker.access.Caller;
import io.kq.broker.quota.Spender;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaKind;
import io.kq.protocol.rpc.RejectionCodec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Charges the partitions that a client creates or deletes to its {@code controller_mutation_rate}
 * (KIP-599). A change of any size is accepted while the client owes nothing. Any thread.
 */
public final class MutationQuota {

    private static final QuotaKind KIND = QuotaKind.CONTROLLER_MUTATION_RATE;

    /** Null: a trusted caller. */
    private final @Nullable RequestPolicy policy;

    private final Caller caller;
    private final boolean permissive;

    MutationQuota(@Nullable RequestPolicy policy, Caller caller, boolean permissive) {
        this.policy = policy;
        this.caller = caller;
        this.permissive = permissive;
    }

    /**
     * Charges a change before it is made.
     *
     * @return QUOTA_EXCEEDED, and then nothing was charged; empty: the change may be made
     */
    public Optional<RejectedException> reserve(int partitionCount) {
        if (policy == null || partitionCount <= 0) {
            return Optional.empty();
        }
        try (Spender spender = policy.spender(KIND, caller)) {
            if (permissive) {
                spender.spend(partitionCount);
                return Optional.empty();
            }
            long waitNanos = spender.spendUnlessOwing(partitionCount);
            if (waitNanos == 0) {
                return Optional.empty();
            }
            policy.traffic().paused(KIND, waitNanos);
            return Optional.of(exceeded(spender.rate().orElse(0), waitNanos));
        }
    }

    private static RejectedException exceeded(double rate, long waitNanos) {
        long millis = Duration.ofNanos(waitNanos).toMillis() + 1;
        return new RejectedException(
                        ErrorCode.QUOTA_EXCEEDED,
                        "The client has exceeded its quota "
                                + KIND.key()
                                + "="
                                + Quota.text(rate)
                                + " "
                                + KIND.unit()
                                + ". Retry in "
                                + millis
                                + " ms.")
                .with(RejectionCodec.RETRY_AFTER_MS, Long.toString(millis));
    }

    /** Takes back the charge for a change that failed, unless it may have been made anyway. */
    public void refund(int partitionCount, Throwable failure) {
        boolean definite =
                Retries.rejection(failure).filter(RejectedException::definite).isPresent();
        if (policy != null && partitionCount > 0 && definite) {
            try (Spender spender = policy.spender(KIND, caller)) {
                spender.spend(-partitionCount);
            }
        }
    }

    /**
     * Makes one change between {@link #reserve} and {@link #refund}.
     *
     * @throws RejectedException QUOTA_EXCEEDED
     */
    public <T> CompletableFuture<T> charged(
            int partitionCount, Supplier<CompletableFuture<T>> change) {
        Optional<RejectedException> exceeded = reserve(partitionCount);
        if (exceeded.isPresent()) {
            throw exceeded.get();
        }
        return change.get()
                .whenComplete((value, failure) -> {
                    if (failure != null) {
                        refund(partitionCount, failure);
                    }
                });
    }

    /**
     * How long the client has to wait after a request.
     *
     * @param rejected whether a part of the request failed with QUOTA_EXCEEDED
     */
    public Duration throttle(boolean rejected) {
        if (policy == null || !(rejected || permissive)) {
            return Duration.ZERO;
        }
        try (Spender spender = policy.spender(KIND, caller)) {
            long waitNanos = spender.waitNanos();
            if (permissive && waitNanos > 0) {
                policy.traffic().paused(KIND, waitNanos);
            }
            return Duration.ofNanos(waitNanos);
        }
    }
}
