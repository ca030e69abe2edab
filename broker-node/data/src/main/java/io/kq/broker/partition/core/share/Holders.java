package io.kq.broker.partition.core.share;

import static java.util.Objects.requireNonNull;

import io.kq.runtime.Invariant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the members that hold record locks in one share partition, and keeps each member's {@link
 * Workload} up to date. A lock is <em>inherited</em> if an earlier leader delivered its record.
 * This class also remembers the most recently expired locks, for {@link LateAcknowledgements}.
 */
final class Holders {

    private static final int EXPIRED_MAX = 256;

    private static final class Holder {
        private Workload workload;
        private long count;

        /** The member's records that an earlier leader delivered. */
        private Ranges inherited = Ranges.EMPTY;

        /**
         * The member's records that must be sent to it again ({@link Repetition}) before it can
         * acknowledge them.
         */
        private Ranges toRepeat = Ranges.EMPTY;

        Holder(Workload workload) {
            this.workload = workload;
        }

        boolean isInherited() {
            return inherited.unfinished() > 0;
        }
    }

    private final Map<String, Holder> byMember = new HashMap<>();

    /** The expired locks as they were while held, the newest first. */
    private final Deque<Range> expired = new ArrayDeque<>(0);

    boolean contains(String memberId) {
        return byMember.containsKey(memberId);
    }

    boolean isOnlyRecord(Range held) {
        Holder holder = requireNonNull(byMember.get(held.holder()));
        return !holder.isInherited() && holder.workload.hasSingleRecord();
    }

    /** Takes over the stored locks. */
    void inherit(ShareSnapshot stored) {
        stored.holders()
                .forEach((memberId, principal) -> {
                    Holder holder = new Holder(new Workload());
                    holder.workload.ownedBy(principal);

                    holder.inherited =
                            Ranges.of(
                                    stored.ranges().stream()
                                            .filter(range -> range.isHeldBy(memberId))
                                            .toList());
                    if (holder.isInherited()) {
                        byMember.put(memberId, holder);
                        holder.inherited
                                .list()
                                .forEach(range -> onAcquired(range, holder.workload, 0));
                    }
                });
    }

    /**
     * Moves a member's inherited locks into its real workload, which is not known until it fetches.
     */
    void adopt(AcquireRequest request, Ranges ranges, long nowMillis) {
        Holder holder = holderOf(request);
        if (holder != null && holder.isInherited() && !holder.workload.equals(request.workload())) {
            for (Range range : ranges.list()) {
                if (range.isHeldBy(request.memberId())) {
                    request.workload().onAcquired(range, nowMillis);
                }
            }
            holder.workload = request.workload();
        }
    }

    /**
     * Returns the fetching member's entry, or null if it holds no locks or they belong to another
     * principal.
     */
    private @Nullable Holder holderOf(AcquireRequest request) {
        Holder holder = byMember.get(request.memberId());
        return holder != null && holder.workload.principal().equals(request.workload().principal())
                ? holder
                : null;
    }

    void repeatInherited(String memberId) {
        Holder holder = byMember.get(memberId);
        if (holder != null) {
            repeat(memberId, holder.inherited);
        }
    }

    void repeat(String memberId, Ranges held) {
        Holder holder = byMember.get(memberId);
        if (holder != null) {
            holder.toRepeat = held.with(holder.toRepeat.without(held));
        }
    }

    /** The locks that the member of this fetch cannot acknowledge. */
    List<Range> toRepeat(AcquireRequest request) {
        Holder holder = holderOf(request);
        return holder == null ? List.of() : holder.toRepeat.list();
    }

    List<AcquiredRange> inheritedBy(String memberId) {
        Holder holder = byMember.get(memberId);
        return (holder == null ? Ranges.EMPTY : holder.inherited)
                .list().stream()
                        .map(one ->
                                new AcquiredRange(one.start(), one.end() - 1, one.deliveryCount()))
                        .toList();
    }

    Map<String, String> inherited() {
        return byMember.entrySet().stream()
                .filter(one -> one.getValue().isInherited())
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey, one -> one.getValue().workload.principal()));
    }

    Map<String, String> principals() {
        Map<String, String> all = new HashMap<>();
        byMember.forEach((id, holder) -> all.put(id, holder.workload.principal()));
        return all;
    }

    void onAcquired(Range held, Workload workload, long nowMillis) {
        Holder holder = byMember.computeIfAbsent(held.holder(), id -> new Holder(workload));
        holder.count += held.count();
        holder.workload.onAcquired(held, nowMillis);
    }

    /** Ends acknowledged locks, which must all belong to one member. */
    void onAcknowledged(List<Range> held, int lockMillis, long nowMillis) {
        Workload workload = null;
        for (Range range : held) {
            Invariant.check(
                    range.holder().equals(held.get(0).holder()),
                    "one acknowledgement ends the locks of two members: %s",
                    held);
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
        Invariant.checkOrder(held.count(), holder.count, "ended locks <= held locks", held);
        holder.count -= held.count();
        holder.inherited = without(holder.inherited, held);
        holder.toRepeat = without(holder.toRepeat, held);
        if (holder.count == 0) {
            byMember.remove(held.holder());
        }
        return holder.workload;
    }

    private static Ranges without(Ranges all, Range one) {
        return all.unfinished() == 0 ? all : Ranges.of(all.without(Ranges.of(List.of(one))));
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
        return Collections.unmodifiableList(found);
    }

    /**
     * Forgets the expired locks that an acknowledgement has covered, so that each can be
     * acknowledged only once.
     */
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
