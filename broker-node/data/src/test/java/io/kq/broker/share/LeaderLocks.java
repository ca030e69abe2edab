package io.kq.broker.share;

import static io.kq.broker.share.DeliveryHistory.check;

import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Fairness;
import io.kq.broker.partition.core.share.Range;
import io.kq.broker.partition.core.share.ShareRules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Who holds each record at one leader, and what its deliveries there must have led to. */
final class LeaderLocks {

    private record Lock(String member, long untilMillis) {}

    private final ShareRules rules;

    /** By offset, at any leader. A new leader continues from one of these. */
    private final Map<Long, Set<Attempts>> everReached;

    /** Several only while it is not known which of those was stored. */
    private final Map<Long, List<Attempts>> current = new HashMap<>();

    private final Map<Long, Lock> held = new HashMap<>();

    /** The offsets whose locks are from an earlier leader. */
    private final Set<Long> inherited = new HashSet<>();

    /** The members that may get those records again. */
    private final Set<String> repeating = new HashSet<>();

    /** The last holders of records whose locks have expired. */
    private final Map<Long, String> late = new HashMap<>();

    /** By member, since it last held nothing. */
    private final Map<String, Integer> deliveredTogether = new HashMap<>();

    LeaderLocks(ShareRules rules, Map<Long, Set<Attempts>> everReached) {
        this.rules = rules;
        this.everReached = everReached;
    }

    /** Takes over a stored lock. */
    void inherit(Range range) {
        for (long offset = range.start(); offset < range.end(); offset++) {
            acquired(
                    range.holder(),
                    offset,
                    range.deliveryCount(),
                    1,
                    range.deadlineMillis() - rules.lockMillis());
            inherited.add(offset);
        }
        // What it held beside them is not known.
        deliveredTogether.merge(range.holder(), 1, Integer::sum);
    }

    void repeatFor(String member) {
        repeating.add(member);
    }

    /** The member's deliveries do not count. */
    void withdrawn(String member) {
        held.values().removeIf(lock -> lock.member().equals(member));
    }

    void acquired(String member, long offset, int deliveryCount, int fetchSize, long nowMillis) {
        if (held.values().stream().noneMatch(lock -> lock.member().equals(member))) {
            deliveredTogether.remove(member);
        }
        deliveredTogether.merge(member, 1, Integer::sum);
        if (inherited.remove(offset) && repeating.contains(member) && holds(member, offset)) {
            held.remove(offset);
            change(offset, Attempts::repeated);
        }
        check(
                held.put(offset, new Lock(member, nowMillis + rules.lockMillis())) == null,
                "has two holders",
                offset);
        late.remove(offset);
        current.computeIfAbsent(offset, first -> List.copyOf(reached(offset)));
        require(offset, one -> one.deliveries() == deliveryCount - 1, "has a wrong delivery count");
        require(offset, one -> !one.givenUp(), "exceeds the delivery limit");
        require(offset, one -> !one.isOnTrial() || fetchSize == 1, "is on trial with others");
    }

    /** Whether the leader must apply this acknowledgement of a record that the log still has. */
    boolean mustApply(String member, long offset, AcknowledgeType type) {
        return holds(member, offset)
                || (isLate(member, offset, type)
                        && possible(offset).stream().noneMatch(Attempts::givenUp));
    }

    boolean holds(String member, long offset) {
        Lock lock = held.get(offset);
        return lock != null && lock.member().equals(member);
    }

    private boolean isLate(String member, long offset, AcknowledgeType type) {
        return rules.fairness() != null
                && type != AcknowledgeType.RENEW
                && member.equals(late.get(offset));
    }

    void applied(String member, long offset, AcknowledgeType type, long nowMillis) {
        if (!holds(member, offset)) {
            check(
                    isLate(member, offset, type),
                    "is acknowledged by a member that does not hold it",
                    offset);
            require(offset, one -> !one.givenUp(), "is acknowledged after it was given up");
            late.remove(offset);
        } else if (type == AcknowledgeType.RENEW) {
            held.put(offset, new Lock(member, nowMillis + rules.lockMillis()));
        } else {
            held.remove(offset);
            if (type == AcknowledgeType.RELEASE) {
                change(offset, one -> one.released(rules.deliveryLimit()));
            }
        }
        if (type == AcknowledgeType.ACCEPT || type == AcknowledgeType.REJECT) {
            current.put(offset, List.of());
        }
    }

    void expire(long nowMillis) {
        late.putAll(lose(lock -> lock.untilMillis() <= nowMillis));
    }

    void releasedAll(String member) {
        lose(lock -> lock.member().equals(member));
    }

    private Map<Long, String> lose(Predicate<Lock> ends) {
        Map<Long, String> lost = new HashMap<>();
        Fairness fairness = rules.fairness();
        held.forEach((offset, lock) -> {
            if (ends.test(lock)) {
                boolean alone =
                        fairness != null
                                && !fairness.spread()
                                && deliveredTogether.getOrDefault(lock.member(), 0) == 1;
                change(offset, one -> one.lost(rules.deliveryLimit(), fairness != null, alone));
                lost.put(offset, lock.member());
            }
        });
        held.keySet().removeAll(lost.keySet());
        return lost;
    }

    private void change(long offset, UnaryOperator<Attempts> step) {
        current.put(offset, possible(offset).stream().map(step).toList());
        reached(offset).addAll(possible(offset));
    }

    private void require(long offset, Predicate<Attempts> condition, String violation) {
        current.put(offset, possible(offset).stream().filter(condition).toList());
        check(!possible(offset).isEmpty(), violation, offset);
    }

    private List<Attempts> possible(long offset) {
        return current.getOrDefault(offset, List.of());
    }

    private Set<Attempts> reached(long offset) {
        return everReached.computeIfAbsent(offset, first -> new HashSet<>(Set.of(Attempts.NONE)));
    }
}
