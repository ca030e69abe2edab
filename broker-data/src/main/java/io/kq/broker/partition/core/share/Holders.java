package io.kq.broker.partition.core.share;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The members that hold records of one queue, or held them until their locks expired. */
final class Holders {

    private static final int EXPIRED_MAX = 256;

    private static final class Holder {
        private Workload workload;
        private long count;

        /** Whether it has held records ever since an earlier leader. */
        private boolean inherited;

        /**
         * Whether it may fetch while it works, so that a fetch does not show its jobs to be over.
         */
        private boolean concurrent;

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
        Holder holder = requireNonNull(byMember.get(held.holder()));
        return !holder.inherited && holder.workload.hasSingleRecord();
    }

    /** Takes over the stored locks. */
    void inherit(ShareSnapshot stored) {
        for (Range range : stored.ranges()) {
            if (range.state() == Range.State.ACQUIRED) {
                onAcquired(range, new Workload(), 0);
            }
        }
        byMember.values().forEach(holder -> holder.inherited = true);
        stored.concurrentHolders().forEach(this::markConcurrent);
    }

    /** Counts a member's inherited locks in its workload, which is known only from a fetch. */
    void adopt(AcquireRequest request, Ranges ranges, long nowMillis) {
        Holder holder = byMember.get(request.memberId());
        if (holder != null && holder.inherited && !holder.workload.equals(request.workload())) {
            for (Range range : ranges.list()) {
                if (range.isHeldBy(request.memberId())) {
                    request.workload().onAcquired(range, nowMillis);
                }
            }
            holder.workload = request.workload();
        }
    }

    /** Returns whether that is news. */
    boolean markConcurrent(String memberId) {
        Holder holder = byMember.get(memberId);
        if (holder == null || holder.concurrent) {
            return false;
        }
        holder.concurrent = true;
        return true;
    }

    boolean isInheritedAndSerial(String memberId) {
        Holder holder = byMember.get(memberId);
        return holder != null && holder.inherited && !holder.concurrent;
    }

    Set<String> inherited() {
        return members(holder -> holder.inherited);
    }

    Set<String> concurrent() {
        return members(holder -> holder.concurrent);
    }

    private Set<String> members(Predicate<Holder> condition) {
        return byMember.entrySet().stream()
                .filter(one -> condition.test(one.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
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
