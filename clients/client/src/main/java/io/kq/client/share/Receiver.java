package io.kq.client.share;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Acquires records only while a poll asks for them. A prefetched record would be locked, and so
 * kept from idle members, while this one is busy. On the loop.
 */
public final class Receiver {

    /** Each call is routed again, and one that outlives its poll ends soon. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    private final EventLoop loop;
    private final Clock clock;
    private final ShareLink link;
    private final ShareMembership membership;
    private final HeldRecords held;

    /** What arrived after its poll had returned. */
    private final Deque<RecordLock> unpolled = new ArrayDeque<>();

    private @Nullable Poll poll;
    private @Nullable CompletableFuture<?> call;
    private @Nullable CompletableFuture<Void> awaitedJoin;
    private @Nullable RejectedException unreported;
    private volatile @Nullable RejectedException trouble;
    private boolean pausing;
    private boolean stopped;
    private int failures;

    private record Poll(
            int recordsMax, long deadlineNanos, CompletableFuture<List<RecordLock>> result) {}

    public Receiver(
            EventLoop loop,
            Clock clock,
            ShareLink link,
            ShareMembership membership,
            HeldRecords held) {
        this.loop = loop;
        this.clock = clock;
        this.link = link;
        this.membership = membership;
        this.held = held;
    }

    /**
     * Completes {@code result} with records, or with none after {@code timeout}. Another thread may
     * complete it sooner, and no record is lost by that.
     */
    public void poll(int recordsMax, Duration timeout, CompletableFuture<List<RecordLock>> result) {
        Poll next = new Poll(recordsMax, clock.nanoTime() + timeout.toNanos(), result);
        poll = next;
        if (membership.hasLeft()) {
            // The node has released them.
            unpolled.clear();
        }
        membership.markActive();
        advance();
        if (!result.isDone()) {
            EventLoop.Cancellable timer = loop.schedule(timeout, () -> result.complete(List.of()));
            var unused = result.whenComplete((records, failure) -> timer.cancel());
        }
    }

    /** Why records cannot be received now. Any thread. */
    public Optional<RejectedException> trouble() {
        return membership.trouble().or(() -> Optional.ofNullable(trouble));
    }

    /** Acquires nothing more. */
    public void stop() {
        stopped = true;
        if (call != null) {
            call.cancel(false);
        }
    }

    private void advance() {
        Poll current = poll;
        if (stopped || current == null || current.result().isDone() || handOver(current)) {
            return;
        }
        CompletableFuture<Void> joined = membership.require();
        if (joined.isCompletedExceptionally()) {
            Throwable rejection = joined.handle((done, failure) -> failure).join();
            if (current.result().completeExceptionally(rejection)) {
                membership.forgetRejection();
            }
        } else if (unreported != null) {
            if (current.result().completeExceptionally(unreported)) {
                unreported = null;
            }
        } else if (!joined.isDone()) {
            awaitJoin(joined);
        } else if (call == null && !pausing) {
            receive(current);
        }
    }

    /** Once for each join, however many polls end while the cluster is away. */
    @SuppressWarnings("ReferenceEquality")
    private void awaitJoin(CompletableFuture<Void> joined) {
        if (joined != awaitedJoin) {
            awaitedJoin = joined;
            var unused = joined.whenComplete((done, failure) -> advance());
        }
    }

    private boolean handOver(Poll current) {
        long nowNanos = clock.nanoTime();
        // Another member may be working on these by now.
        unpolled.removeIf(lock -> lock.isExpired(nowNanos));
        List<RecordLock> taken =
                new ArrayList<>(unpolled.stream().limit(current.recordsMax()).toList());
        if (taken.isEmpty()) {
            return false;
        }
        if (current.result().complete(taken)) {
            taken.forEach(lock -> unpolled.removeFirst());
            held.add(taken);
        }
        return true;
    }

    private void receive(Poll current) {
        long leftNanos = Math.max(0, current.deadlineNanos() - clock.nanoTime());
        Duration wait = Duration.ofNanos(Math.min(leftNanos, WAIT_MAX.toNanos()));
        CompletableFuture<ShareLink.Received> started = link.receive(current.recordsMax(), wait);
        call = started;
        var unused =
                started.whenComplete((received, failure) -> {
                    call = null;
                    if (failure == null) {
                        onReceived(received);
                    } else if (failure instanceof RejectedException rejection) {
                        onFailed(rejection);
                    }
                });
    }

    private void onReceived(ShareLink.Received received) {
        failures = 0;
        trouble = received.problem().orElse(null);
        long nowNanos = clock.nanoTime();
        for (ShareLink.Acquired record : received.records()) {
            unpolled.add(new RecordLock(record, received.lockDuration(), nowNanos));
        }
        advance();
    }

    private void onFailed(RejectedException failure) {
        trouble = failure;
        if (Retry.isTransient(failure)
                || failure.code() == ErrorCode.TOPIC_NOT_FOUND
                || failure.code() == ErrorCode.UNSUPPORTED) {
            pausing = true;
            loop.schedule(
                    Retry.pause(failures++),
                    () -> {
                        pausing = false;
                        advance();
                    });
        } else {
            unreported = failure;
            advance();
        }
    }
}
