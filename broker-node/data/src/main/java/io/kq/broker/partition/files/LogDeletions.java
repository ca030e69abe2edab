package io.kq.broker.partition.files;

import io.kq.log.LogStore;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes logs in batches, because a batch needs no more syncs than a single log. Each batch takes
 * all deletions that were queued during the previous one. It uses one file thread, and leaves the
 * others for logs that clients wait for. Thread-safe.
 */
public final class LogDeletions {
    private static final Logger LOGGER = LoggerFactory.getLogger(LogDeletions.class);

    private final LogStore store;
    private final Executor threads;
    private final Map<TopicIdPartition, CompletableFuture<?>> inProgress =
            new ConcurrentHashMap<>();

    /** The part of {@link #inProgress} that is not being set aside. */
    private final Set<TopicIdPartition> deleting = ConcurrentHashMap.newKeySet();

    /** The deletions for the next batch. Guarded by this. */
    private Map<TopicIdPartition, CompletableFuture<?>> queued = new HashMap<>();

    /** Whether a thread is deleting batches. Guarded by this. */
    private boolean working;

    /** Batches run on one of {@code threads}. */
    public LogDeletions(LogStore store, Executor threads) {
        this.store = store;
        this.threads = threads;
    }

    /**
     * Schedules the deletion of a log. A failure is logged.
     *
     * @param after completes when all other work on its files has ended, including an {@link #end
     *     earlier deletion}
     */
    public void delete(TopicIdPartition id, CompletableFuture<?> after) {
        CompletableFuture<?> end = new CompletableFuture<>();
        inProgress.put(id, end);
        deleting.add(id);
        LOGGER.info("Deleting log partition={}", id);
        CompletableFuture<?> _ = after.whenComplete((done, failure) -> enqueue(id, end));
    }

    /**
     * Removes the logs of the store that are not {@code hosted}. It deletes those that the metadata
     * is known to have {@code removed}, and sets the others aside, which keeps their files for an
     * operator.
     */
    public void removeAllBut(Set<TopicIdPartition> hosted, Predicate<TopicIdPartition> removed) {
        for (TopicIdPartition id : store.partitions()) {
            if (hosted.contains(id) || !end(id).isDone()) {
                continue;
            }
            if (removed.test(id)) {
                delete(id, CompletableFuture.completedFuture(null));
            } else {
                LOGGER.warn(
                        "Setting aside a log that the metadata cannot explain partition={}", id);
                CompletableFuture<?> end = new CompletableFuture<>();
                inProgress.put(id, end);
                threads.execute(() -> setAside(id, end));
            }
        }
    }

    private void setAside(TopicIdPartition id, CompletableFuture<?> end) {
        try {
            store.setAsideStray(id);
        } catch (RuntimeException e) {
            if (!Bugs.reportIfBug("Failed to set a stray log aside", e)) {
                LOGGER.error("Failed to set a stray log aside partition={}", id, e);
            }
        }
        inProgress.remove(id, end);
        end.complete(null);
    }

    /** {@code hosted}, and the logs whose {@link #delete deletion} has not finished. */
    public Set<TopicIdPartition> withPending(Set<TopicIdPartition> hosted) {
        Set<TopicIdPartition> all = new HashSet<>(hosted);
        all.addAll(deleting);
        return all;
    }

    /** Completes once no deletion of the log is in progress. Never fails. */
    public CompletableFuture<?> end(TopicIdPartition id) {
        return inProgress.getOrDefault(id, CompletableFuture.completedFuture(null));
    }

    private void enqueue(TopicIdPartition id, CompletableFuture<?> end) {
        synchronized (this) {
            queued.put(id, end);
            if (working) {
                return;
            }
            working = true;
        }
        threads.execute(this::deleteBatches);
    }

    private void deleteBatches() {
        for (var batch = takeBatch(); !batch.isEmpty(); batch = takeBatch()) {
            try {
                store.delete(batch.keySet());
            } catch (RuntimeException e) {
                if (!Bugs.reportIfBug("Failed to delete logs", e)) {
                    LOGGER.error("Could not delete every log count={}", batch.size(), e);
                }
            }
            deleting.removeAll(batch.keySet());
            batch.forEach(inProgress::remove);
            batch.values().forEach(end -> end.complete(null));
        }
    }

    private synchronized Map<TopicIdPartition, CompletableFuture<?>> takeBatch() {
        Map<TopicIdPartition, CompletableFuture<?>> batch = queued;
        queued = new HashMap<>();
        working = !batch.isEmpty();
        return batch;
    }
}
