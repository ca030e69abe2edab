package io.kq.client.group;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Commits that are not answered yet, in the order in which they were made. On the loop. */
final class PendingCommits {

    private final Map<Long, PendingCommit> byId = new LinkedHashMap<>();

    /** The last commit that names it, also if it is answered. */
    private final Map<TopicPartition, PendingCommit> newest = new HashMap<>();

    private long nextId = 1;

    /** Its id. */
    long add(
            Map<TopicPartition, GroupOffset> offsets,
            CompletableFuture<Void> done,
            long nowNanos,
            int epoch) {
        long id = nextId++;
        PendingCommit commit = new PendingCommit(offsets, done, nowNanos, epoch);
        byId.put(id, commit);
        offsets.keySet().forEach(partition -> newest.put(partition, commit));
        return id;
    }

    /** Over {@code stream}, for the first time or again. */
    void say(long id, SessionLink stream) {
        PendingCommit commit = byId.get(id);
        if (commit == null) {
            return;
        }
        Map<TopicPartition, GroupOffset> offsets = notOvertaken(commit);
        if (offsets.isEmpty()) {
            answered(id, Map.of());
        } else {
            commit.sent();
            stream.commit(id, commit.epoch(), offsets);
        }
    }

    /** Without what a later one has said otherwise: else the group would go back. */
    private Map<TopicPartition, GroupOffset> notOvertaken(PendingCommit commit) {
        Map<TopicPartition, GroupOffset> valid = new HashMap<>(commit.offsets());
        for (TopicPartition partition : commit.offsets().keySet()) {
            PendingCommit last = newest.get(partition);
            if (last != null && last != commit) {
                valid.remove(partition);
                commit.overtakenBy(last);
            }
        }
        return valid;
    }

    /** The coordinator has taken it, but for these partitions. */
    void answered(long id, Map<TopicPartition, RejectedException> refused) {
        PendingCommit commit = byId.remove(id);
        if (commit != null) {
            commit.complete(refused);
        }
    }

    /** The coordinator has taken nothing of it. */
    void refused(long id, RejectedException why) {
        PendingCommit commit = byId.remove(id);
        if (commit != null) {
            commit.fail(why);
        }
    }

    /** The coordinator cannot take it yet. */
    void putOff(long id, RejectedException why) {
        PendingCommit commit = byId.get(id);
        if (commit != null) {
            commit.putOff(why);
        }
    }

    /** In their order. */
    List<Long> ids() {
        return List.copyOf(byId.keySet());
    }

    void failAll(RejectedException why) {
        List<PendingCommit> all = List.copyOf(byId.values());
        byId.clear();
        newest.clear();
        all.forEach(commit -> commit.fail(why));
    }

    /** Gives up those that have waited for {@code bound}; {@code trouble} is what they met. */
    void expire(long nowNanos, Duration bound, @Nullable RejectedException trouble) {
        for (Iterator<PendingCommit> it = byId.values().iterator(); it.hasNext(); ) {
            PendingCommit commit = it.next();
            if (nowNanos - commit.sinceNanos() >= bound.toNanos()) {
                it.remove();
                RejectedException met = commit.trouble() == null ? trouble : commit.trouble();
                commit.fail(
                        new RejectedException(
                                ErrorCode.DEADLINE_EXCEEDED,
                                "the commit timed out after "
                                        + bound.toMillis()
                                        + " ms"
                                        + (met == null ? "" : ": " + met.getMessage())));
            }
        }
    }
}
