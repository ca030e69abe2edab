package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.log.LogHistory;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * DeleteRecords requests that the leader has applied to its own log. Each completes once every
 * replica that may become leader has applied it too (the low watermark), so that a failover cannot
 * undo it. Thread-safe.
 */
final class PendingDeletions {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private record Deletion(long logStartOffset, CompletableFuture<Long> result) {}

    private final TopicPartition partition;
    private final EventLoop timers;
    private final List<Deletion> waiting = new CopyOnWriteArrayList<>();

    PendingDeletions(TopicPartition partition, EventLoop timers) {
        this.partition = partition;
        this.timers = timers;
    }

    /**
     * Adds a deletion. Its result fails with an unknown outcome unless {@link #settle} completes it
     * in time. If the leader has failed to save its history mark, the record of the leader epoch
     * that its log belongs to, a later election could undo the deletion (rule 45 in
     * docs/internals/replication.md). This then blocks to save the mark first, in the space that
     * was freed.
     */
    CompletableFuture<Long> add(long logStartOffset, LogHistory history) {
        try {
            history.retryFailedSave();
        } catch (RejectedException e) {
            return CompletableFuture.failedFuture(e.indefinite());
        }
        Deletion deletion = new Deletion(logStartOffset, new CompletableFuture<>());
        waiting.add(deletion);
        EventLoop.Cancellable timer =
                timers.schedule(
                        TIMEOUT,
                        () ->
                                fail(
                                        deletion,
                                        "not every in-sync replica confirmed it within "
                                                + TIMEOUT.toSeconds()
                                                + " s"));
        return deletion.result()
                .whenComplete((start, failure) -> {
                    timer.cancel();
                    waiting.remove(deletion);
                });
    }

    /**
     * Finds the requests that have succeeded or failed in this state, and completes them in {@link
     * Turn#end}.
     */
    void settle(LeaderState state, Turn turn) {
        if (waiting.isEmpty()) {
            return;
        }
        OptionalLong lowWatermark = state.lowWatermark();
        for (Deletion deletion : waiting) {
            if (state.resigned()) {
                turn.then(() ->
                        fail(deletion, "the leader changed before its followers confirmed it"));
            } else if (lowWatermark.isEmpty()) {
                turn.then(() ->
                        fail(
                                deletion,
                                "there are fewer in-sync replicas than" + " min.insync.replicas"));
            } else if (lowWatermark.getAsLong() >= deletion.logStartOffset()) {
                turn.then(() -> deletion.result().complete(deletion.logStartOffset()));
            }
        }
    }

    private void fail(Deletion deletion, String cause) {
        deletion.result()
                .completeExceptionally(
                        new RejectedException(
                                        ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                                        "the leader of "
                                                + partition
                                                + " deleted the records before offset "
                                                + deletion.logStartOffset()
                                                + ", but "
                                                + cause
                                                + ", so they may reappear after a failover; repeat"
                                                + " the deletion")
                                .indefinite());
    }
}
