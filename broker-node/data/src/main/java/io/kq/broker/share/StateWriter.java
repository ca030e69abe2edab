package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.broker.share.codec.DeltaEncoder;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.StateCommand;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Backoff;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the snapshots of one share partition to the state topic. One write is in flight at a time,
 * and the next includes all changes made meanwhile. A failed write is retried with the newest
 * snapshot. Thread-safe.
 *
 * <p>Writes also renew the lease of the owner, the leader that has claimed the state. A successful
 * write proves that no other leader had claimed the state when it was sent. The owner relies on
 * that for {@link #LEASE} after sending, and a new owner confirms no acknowledgement for the same
 * time after its claim. So a leader that does not know of its successor never delivers a record
 * that was accepted there.
 */
final class StateWriter {

    static final Duration LEASE = Duration.ofMillis(200);

    private static final Backoff BACKOFF = Backoff.ofMillis(50, 200);
    private static final Duration WAIT_MAX = Duration.ofSeconds(15);

    /**
     * A snapshot with all changes up to a revision, and the pages that are not known to be stored.
     */
    record Revision(long number, ShareSnapshot snapshot, Map<Integer, byte[]> pages) {}

    private record Waiter(long revision, long sinceNanos, CompletableFuture<Void> stored) {}

    private final ShareEnvironment environment;
    private final ShareKey key;
    private final Supplier<Revision> source;
    private final LongConsumer onStored;
    private final Consumer<RejectedException> onFenced;

    /** Used only by the write in flight, so it needs no lock. */
    private final DeltaEncoder encoder = new DeltaEncoder();

    // Guarded by this.
    private final List<Waiter> waiters = new ArrayList<>();
    private StateOwner owner;
    private long wantedRevision;
    private long storedRevision;
    private long leaseEndNanos;
    private int failures;
    private boolean writing;
    private boolean closed;
    private @Nullable RejectedException fenced;

    /**
     * Creates a writer. {@code claimedNanos} is when the owner sent its claim, which starts its
     * lease.
     */
    StateWriter(
            ShareEnvironment environment,
            ShareKey key,
            StateOwner owner,
            long claimedNanos,
            Supplier<Revision> source,
            LongConsumer onStored,
            Consumer<RejectedException> onFenced) {
        this.environment = environment;
        this.key = key;
        this.owner = owner;
        this.leaseEndNanos = claimedNanos + LEASE.toNanos();
        this.source = source;
        this.onStored = onStored;
        this.onFenced = onFenced;
    }

    /**
     * Requests a write that includes this revision. The caller must not hold the share partition's
     * lock.
     */
    void store(long revision) {
        synchronized (this) {
            if (revision <= wantedRevision) {
                return;
            }
            wantedRevision = revision;
        }
        write();
    }

    /**
     * Completes when the revision is stored and the lease covers {@code sinceNanos}. After a
     * failure, the revision may or may not be stored. The caller must not hold the share
     * partition's lock.
     */
    CompletableFuture<Void> await(long revision, long sinceNanos) {
        Waiter waiter = new Waiter(revision, sinceNanos, new CompletableFuture<>());
        synchronized (this) {
            if (isSatisfied(waiter)) {
                return completedFuture(null);
            }
            if (fenced != null) {
                return failedFuture(fenced);
            }
            waiters.add(waiter);
        }
        write();
        return waiter.stored();
    }

    private boolean isSatisfied(Waiter waiter) {
        Invariant.checkMonitorHeld(this, key);
        return waiter.revision() <= storedRevision && leaseEndNanos - waiter.sinceNanos() > 0;
    }

    synchronized boolean isIdle() {
        return !writing;
    }

    /** From now on, a failed write is repeated only while an acknowledgement waits for it. */
    synchronized void close() {
        closed = true;
    }

    private void write() {
        // The snapshot source takes the share partition's lock, which must be acquired before this
        // one.
        Invariant.checkMonitorNotHeld(this, key);
        StateOwner next;
        long wanted;
        synchronized (this) {
            if (writing
                    || fenced != null
                    || (waiters.isEmpty() && wantedRevision <= storedRevision)) {
                return;
            }
            writing = true;
            owner = owner.at(owner.sequence() + 1);
            next = owner;
            wanted = wantedRevision;
        }
        long sentNanos = environment.clock().nanoTime();
        Revision revision = source.get();
        // If the source returned an older revision than the one requested, writes would repeat
        // forever without a pause.
        Invariant.checkOrder(wanted, revision.number(), "wanted revision <= written revision", key);
        StoredState encoded = encoder.encode(next, revision.snapshot(), revision.pages());
        var _ =
                environment
                        .states()
                        .apply(StateCommand.write(key, next, encoded.snapshot(), encoded.pages()))
                        .whenComplete((state, failure) -> {
                            if (failure == null) {
                                onStored(revision.number(), sentNanos);
                            } else {
                                onFailed(Failures.rejection(failure));
                            }
                        });
    }

    private void onStored(long revision, long sentNanos) {
        encoder.onStored();
        onStored.accept(revision);
        List<Waiter> done;
        synchronized (this) {
            Invariant.check(writing, "a write ends that is not in flight in %s", key);
            Invariant.check(revision >= storedRevision, "an older snapshot replaced a newer one");
            writing = false;
            failures = 0;
            Invariant.check(fenced == null, "a fenced owner has written the state of %s", key);
            storedRevision = revision;
            leaseEndNanos = sentNanos + LEASE.toNanos();
            done = remove(this::isSatisfied);
        }
        write();
        done.forEach(waiter -> waiter.stored().complete(null));
    }

    private void onFailed(RejectedException cause) {
        boolean lost = cause.code() == ErrorCode.FENCED_STATE_EPOCH;
        RejectedException error =
                new RejectedException(
                                ErrorCode.NOT_READY,
                                "The state of the share partition could not be stored: "
                                        + cause.getMessage())
                        .indefinite();
        long overdue = environment.clock().nanoTime() - WAIT_MAX.toNanos();
        List<Waiter> failed;
        boolean again;
        Duration delay;
        synchronized (this) {
            Invariant.check(writing, "a write ends that is not in flight in %s", key);
            Invariant.check(fenced == null, "a fenced owner has written the state of %s", key);
            fenced = lost ? error : null;
            failed = remove(waiter -> lost || waiter.sinceNanos() - overdue < 0);
            again = !lost && !(closed && waiters.isEmpty());
            writing = again;
            delay = BACKOFF.delay(failures++, environment.random());
        }
        if (lost) {
            onFenced.accept(new RejectedException(ErrorCode.NOT_READY, cause.getMessage()));
        } else if (again) {
            environment.timers().schedule(delay, this::retry);
        }
        failed.forEach(waiter -> waiter.stored().completeExceptionally(error));
    }

    private void retry() {
        synchronized (this) {
            writing = false;
        }
        write();
    }

    private List<Waiter> remove(Predicate<Waiter> condition) {
        List<Waiter> removed = new ArrayList<>();
        waiters.removeIf(waiter -> condition.test(waiter) && removed.add(waiter));
        return removed;
    }
}
