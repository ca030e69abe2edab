package io.kq.broker.partition.core.share;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The members that hold records of one queue, or held them until their locks expired. */
final class Holders {

    private static final int EXPIRED_MAX = 256;

    private static final class Holder {
        private final Workload workload;
        private long count;

        Holder(Workload workload) {
            this.workload = workload;
        }
    }

    private final Map<String, Holder> byMember = new HashMap<>();

    /** As they were while they were held, the newest first. */
    private final Deque<Range> expired = new ArrayDeque<>(0);

    boolean contains(String memberId) {
        return byMember.containsKey(memberId);
    }

    boolean isOnlyRecord(Range held) {
        return requireNonNull(byMember.get(held.holder())).workload.hasSingleRecord();
    }

    void onAcquired(Range held, Workload workload, long nowMillis) {
        Holder holder = byMember.computeIfAbsent(held.holder(), id -> new Holder(workload));
        holder.count += held.count();
        holder.workload.onAcquired(held, nowMillis);
    }

    /** The ranges are those of one member. */
    void onAcknowledged(List<Range> held, int lockMillis, long nowMillis) {
        Workload workload = null;
        for (Range range : held) {
            workload = remove(range);
        }
        if (workload != null) {
            workload.onAcknowledged(held, lockMillis, nowMillis);
        }
    }

    void onLost(Range held, long nowMillis) {
        remove(held).onLost(held);
        if (held.deadlineMillis() <= nowMillis) {
            expired.addFirst(held);
            if (expired.size() > EXPIRED_MAX) {
                expired.removeLast();
            }
        }
    }

    void onWithdrawn(Range held) {
        remove(held).onWithdrawn(held);
    }

    private Workload remove(Range held) {
        Holder holder = requireNonNull(byMember.get(held.holder()));
        holder.count -= held.count();
        if (holder.count == 0) {
            byMember.remove(held.holder());
        }
        return holder.workload;
    }

    /** The member's expired locks that the acknowledgement covers, cut to its offsets. */
    List<Range> expiredLocks(String memberId, Acknowledgement late) {
        if (expired.isEmpty()) {
            return List.of();
        }
        List<Range> found = new ArrayList<>();
        for (Range lock : expired) {
            long start = Math.max(lock.start(), late.firstOffset());
            long end = Math.min(lock.end(), late.lastOffset() + 1);
            if (start < end && lock.holder().equals(memberId)) {
                found.add(lock.over(start, end));
            }
        }
        return found;
    }

    /** Each expired lock can be acknowledged once. */
    void forgetExpired(String memberId, Range acknowledged) {
        for (int left = expired.size(); left > 0; left--) {
            Range lock = expired.removeFirst();
            if (!lock.holder().equals(memberId)) {
                expired.addLast(lock);
                continue;
            }
            if (lock.start() < acknowledged.start()) {
                expired.addLast(
                        lock.over(lock.start(), Math.min(lock.end(), acknowledged.start())));
            }
            if (lock.end() > acknowledged.end()) {
                expired.addLast(lock.over(Math.max(lock.start(), acknowledged.end()), lock.end()));
            }
        }
    }

    /** Frees the expired locks of finished records. */
    void forgetExpiredBefore(long offset) {
        expired.removeIf(lock -> lock.end() <= offset);
    }
}
