package io.kq.metadata.completion;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.EventLoop;
import io.kq.runtime.EventLoop.Cancellable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Delays a coordinator's commit markers while a backup takes a restore point (a <em>cut</em>).
 * While the gates of all coordinators are closed and no marker is in flight, every commit is in all
 * its partitions and groups or in none. Records and aborts never wait. Used only on the
 * coordinator's event loop.
 */
public final class CommitGate {

    /**
     * How long to wait for the markers in flight. If they are stuck, closing the gate would delay
     * other commits in vain.
     */
    private static final Duration DRAIN_MAX = Duration.ofSeconds(5);

    /** How long the gate may stay in WATCHING, while the controller reads all groups. */
    private static final Duration WATCH_MAX = Duration.ofMinutes(10);

    private enum State {
        OPEN,
        WATCHING,
        HOLDING
    }

    private final EventLoop loop;

    /** The transactional ids whose commit markers are being written. */
    private final Set<String> inFlight = new HashSet<>();

    /** Those of them that {@link #drained} waits for. */
    private final Set<String> awaited = new HashSet<>();

    /** The groups of the commits that were admitted while WATCHING. */
    private final Set<String> groups = new TreeSet<>();

    /** The commits that wait while HOLDING. */
    private final List<Runnable> held = new ArrayList<>();

    private CompletableFuture<Set<String>> drained = CompletableFuture.completedFuture(Set.of());
    private Cancellable expiry = () -> {};
    private State state = State.OPEN;
    private long cutId;

    public CommitGate(EventLoop loop) {
        this.loop = loop;
    }

    /** Runs {@code writeMarkers} now, or when the hold ends. */
    public void admit(String transactionalId, Set<String> itsGroups, Runnable writeMarkers) {
        if (state == State.HOLDING) {
            held.add(() -> admit(transactionalId, itsGroups, writeMarkers));
            return;
        }
        if (state == State.WATCHING) {
            groups.addAll(itsGroups);
        }
        inFlight.add(transactionalId);
        writeMarkers.run();
    }

    /** Every participant has the marker. */
    public void onDelivered(String transactionalId) {
        inFlight.remove(transactionalId);
        if (awaited.remove(transactionalId)) {
            completeIfDrained();
        }
    }

    /** Fails with FAILED_PRECONDITION if the step is out of order or too late. */
    public CompletableFuture<Set<String>> take(CutStep step) {
        boolean sameCut = step.cutId() == cutId;
        if (step.phase() == CutStep.Phase.WATCH && !sameCut) {
            open();
            cutId = step.cutId();
            return drain(State.WATCHING, DRAIN_MAX);
        }
        if (step.phase() == CutStep.Phase.HOLD
                && sameCut
                && state == State.WATCHING
                && drained.isDone()) {
            return drain(State.HOLDING, step.holdMax());
        }
        if (step.phase() == CutStep.Phase.RELEASE && sameCut) {
            boolean lasted = state == State.HOLDING;
            open();
            if (lasted) {
                return CompletableFuture.completedFuture(Set.of());
            }
        }
        return CompletableFuture.failedFuture(
                failure("a transaction coordinator has changed, or its hold has expired"));
    }

    private CompletableFuture<Set<String>> drain(State next, Duration limit) {
        state = next;
        openAfter(limit);
        awaited.addAll(inFlight);
        drained = new CompletableFuture<>();
        completeIfDrained();
        return drained;
    }

    private void completeIfDrained() {
        if (awaited.isEmpty()) {
            if (state == State.WATCHING) {
                openAfter(WATCH_MAX);
            }
            drained.complete(new TreeSet<>(groups));
        }
    }

    private void openAfter(Duration limit) {
        expiry.cancel();
        expiry = loop.schedule(limit, this::open);
    }

    /** Ends the cut, if there is one. */
    public void open() {
        state = State.OPEN;
        expiry.cancel();
        awaited.clear();
        groups.clear();
        List<Runnable> waiting = List.copyOf(held);
        held.clear();
        waiting.forEach(Runnable::run);
        drained.completeExceptionally(failure("the markers of a transaction are not written yet"));
    }

    private static RejectedException failure(String reason) {
        return new RejectedException(ErrorCode.FAILED_PRECONDITION, reason);
    }
}
