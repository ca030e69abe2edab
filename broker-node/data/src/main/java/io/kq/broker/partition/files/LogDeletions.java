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
 * Deletes logs in rounds, each of which takes all that have come since the last: a round costs the
 * disk no more syncs for many than for one. It takes one thread, so that the others are left to
 * logs that somebody waits for. Any thread.
 */
public final class LogDeletions {
    private static final Logger LOGGER = LoggerFactory.getLogger(LogDeletions.class);

    private final LogStore store;
    private final Executor threads;
    private final Map<TopicIdPartition, CompletableFuture<?>> underWay = new ConcurrentHashMap<>();

    /** The part of {@link #underWay} that is not being set aside. */
    private final Set<TopicIdPartition> deleting = ConcurrentHashMap.newKeySet();

    /** For the next round. Guarded by this. */
    private Map<TopicIdPartition, CompletableFuture<?>> due = new HashMap<>();

    /** A thread makes rounds. Guarded by this. */
    private boolean working;

    /** Rounds run on one of {@code threads}. */
    public LogDeletions(LogStore store, Executor threads) {
        this.store = store;
        this.threads = threads;
    }

    /**
     * Has a log deleted; a failure is logged.
     *
     * @param after all other work on its files, an {@link #end earlier deletion} included
     */
    public void delete(TopicIdPartition id, CompletableFuture<?> after) {
        CompletableFuture<?> end = new CompletableFuture<>();
        underWay.put(id, end);
        deleting.add(id);
        LOGGER.info("Deleting log partition={}", id);
        CompletableFuture<?> unused = after.whenComplete((done, failure) -> add(id, end));
    }

    /**
     * Removes the logs of the store that are not {@code hosted}. It deletes those that the metadata
     * is known to have {@code removed}, and sets the others aside.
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
                underWay.put(id, end);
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
        underWay.remove(id, end);
        end.complete(null);
    }

    /** {@code hosted}, and the logs whose {@link #delete deletion} has not finished. */
    public Set<TopicIdPartition> withPending(Set<TopicIdPartition> hosted) {
        Set<TopicIdPartition> all = new HashSet<>(hosted);
        all.addAll(deleting);
        return all;
    }

    /** Done once no deletion of the log is under way. Never fails. */
    public CompletableFuture<?> end(TopicIdPartition id) {
        return underWay.getOrDefault(id, CompletableFuture.completedFuture(null));
    }

    private void add(TopicIdPartition id, CompletableFuture<?> end) {
        synchronized (this) {
            due.put(id, end);
            if (working) {
                return;
            }
            working = true;
        }
        threads.execute(this::work);
    }

    private void work() {
        for (var round = take(); !round.isEmpty(); round = take()) {
            try {
                store.delete(round.keySet());
            } catch (RuntimeException e) {
                if (!Bugs.reportIfBug("Failed to delete logs", e)) {
                    LOGGER.error("Could not delete every log count={}", round.size(), e);
                }
            }
            deleting.removeAll(round.keySet());
            round.forEach(underWay::remove);
            round.values().forEach(end -> end.complete(null));
        }
    }

    private synchronized Map<TopicIdPartition, CompletableFuture<?>> take() {
        Map<TopicIdPartition, CompletableFuture<?>> round = due;
        due = new HashMap<>();
        working = !round.isEmpty();
        return round;
    }
}
