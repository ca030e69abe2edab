package io.kq.broker.continuity;

import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.continuity.core.Marks;
import io.kq.broker.continuity.core.VoterStatus;
import io.kq.broker.continuity.core.VoterStatus.Progress;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A real guard on a simulated volume, beside a Raft log that is a list of terms. */
final class SimulatedVoter implements MarksStore {

    /** What a snapshot of the volume holds. */
    record Volume(Marks marks, List<Integer> log) {}

    DirectoryIdentity identity;
    Volume volume;
    Progress progress = Progress.UNKNOWN;
    CompletableFuture<Void> admitted = new CompletableFuture<>();
    boolean olderVersion;

    private final ManualClock clock;
    private @Nullable ManualEventLoop loop;
    private @Nullable ContinuityGuard guard;

    SimulatedVoter(DirectoryIdentity identity, ManualClock clock) {
        this.identity = identity;
        this.clock = clock;
        this.volume = new Volume(Marks.none(identity.raftName()), List.of());
    }

    @Override
    public Marks read(UUID name) {
        return volume.marks();
    }

    @Override
    public void write(Marks marks) {
        volume = new Volume(marks, volume.log());
    }

    void setLog(List<Integer> log) {
        volume = new Volume(volume.marks(), List.copyOf(log));
    }

    void start(ContinuityGuard.Config config, MarkExchange network) {
        loop = new ManualEventLoop(clock);
        progress = Progress.UNKNOWN;
        if (olderVersion) {
            admitted = CompletableFuture.completedFuture(null);
            return;
        }
        guard = new ContinuityGuard(config, () -> identity, this, network, loop, clock);
        guard.watch(() -> List.of(progress));
        admitted = guard.start();
    }

    void kill() {
        loop = null;
        guard = null;
    }

    boolean isUp() {
        return loop != null;
    }

    boolean isVoting() {
        return isUp() && admitted.isDone() && !admitted.isCompletedExceptionally();
    }

    void turn() {
        if (loop != null) {
            loop.runDue();
        }
        if (admitted.isCompletedExceptionally()) {
            kill();
        }
    }

    CompletableFuture<Optional<VoterStatus>> receive(VoterStatus status) {
        if (guard == null) {
            return isUp()
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : CompletableFuture.failedFuture(new IllegalStateException("down"));
        }
        CompletableFuture<VoterStatus> reply = guard.exchange(status);
        turn();
        return reply.thenApply(Optional::of);
    }
}
