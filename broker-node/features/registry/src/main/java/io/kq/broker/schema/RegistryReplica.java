package io.kq.broker.schema;

import io.kq.broker.schema.core.Snapshot;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node's copy of the registry. It catches up when it is asked to, and has no thread of its own.
 * Any thread.
 */
public final class RegistryReplica {

    /** The state at a position of the log. */
    public record Synced(Snapshot snapshot, LogPosition position) {}

    /** The last state that was complete. */
    private volatile Synced current;

    /** How many catch-ups have begun. Changed under the lock. */
    private final AtomicLong rounds = new AtomicLong();

    /**
     * Guarded by this. What has been read so far; a compacted log is consistent only at its end.
     */
    private Synced draft;

    /** Guarded by this. Why the last round failed; null if it did not. */
    private @Nullable RuntimeException failure;

    /** An empty copy, whose schemas are parsed within this budget. */
    public RegistryReplica(HeapBudget parsing) {
        this.current = new Synced(Snapshot.empty(parsing), LogPosition.START);
        this.draft = current;
    }

    /** The last complete state, which may be stale. Never blocks. */
    public Snapshot cached() {
        return current.snapshot();
    }

    /**
     * Catches up with all that was committed before this call. Callers that wait at the same time
     * share one round, and its failure.
     *
     * @param leader reads from the leader's log
     */
    public Synced sync(Function<LogPosition, LogPage> leader) {
        long begunBefore = rounds.get();
        synchronized (this) {
            if (rounds.get() == begunBefore) {
                rounds.incrementAndGet();
                try {
                    catchUp(leader);
                    failure = null;
                } catch (RuntimeException e) {
                    failure = e;
                }
            }
            if (failure != null) {
                throw failure;
            }
            return current;
        }
    }

    private void catchUp(Function<LogPosition, LogPage> leader) {
        LogPage page;
        do {
            page = leader.apply(draft.position());
            Snapshot base =
                    page.restarted()
                            ? Snapshot.empty(draft.snapshot().parsing())
                            : draft.snapshot();
            draft = new Synced(base.apply(page.records()), page.next());
        } while (!page.complete());
        current = draft;
    }
}
