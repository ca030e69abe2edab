package io.kq.broker.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.ShareRules;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.runtime.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What members and the dead-letter topic have seen, checked against the guarantees. */
final class DeliveryHistory {

    private record Lock(int leaderEpoch, long offset) {}

    private record Holder(String member, long untilMillis) {}

    private record Release(long sentMillis, long confirmedMillis, long dueMillis) {}

    private final Clock clock;
    private final ShareRules rules;
    private final Map<Lock, Holder> holders = new HashMap<>();
    private final Map<Long, Long> acceptedAtMillis = new HashMap<>();
    private final Map<Long, Release> releases = new HashMap<>();
    private final Map<Long, Integer> releaseCounts = new HashMap<>();
    private final Map<Long, Integer> lateCounts = new HashMap<>();
    private final Set<Long> deadLetters = new HashSet<>();

    /** Offsets that a leader has taken an accept for, or has had reason to give up on. */
    private final Set<Long> maybeAccepted = new HashSet<>();

    private final Set<Long> maybeGivenUp = new HashSet<>();

    private long backoffsEndedMillis = -1;

    DeliveryHistory(Clock clock, ShareRules rules) {
        this.clock = clock;
        this.rules = rules;
    }

    private static void check(boolean condition, String violation, long offset) {
        if (!condition) {
            throw new AssertionError("offset " + offset + " " + violation);
        }
    }

    void acquired(int leaderEpoch, String member, long offset, int deliveryCount) {
        long now = clock.epochMillis();
        Holder previous =
                holders.put(
                        new Lock(leaderEpoch, offset),
                        new Holder(member, now + rules.lockMillis()));
        check(previous == null || previous.untilMillis() <= now, "has two holders", offset);
        // Besides its attempts, a record can have two losses without a strike, and its strikes.
        int lossesMax = isFair() ? 1 + Math.max(3, rules.deliveryLimit()) : 0;
        check(
                deliveryCount <= rules.deliveryLimit() + lossesMax,
                "exceeds the delivery limit",
                offset);
        if (deliveryCount >= rules.deliveryLimit()) {
            maybeGivenUp.add(offset);
        }
    }

    void delivered(long offset, long acquiredMillis) {
        check(
                acceptedAtMillis.getOrDefault(offset, Long.MAX_VALUE) >= acquiredMillis,
                "is delivered after its accept",
                offset);
        Release release = releases.get(offset);
        check(
                release == null
                        || release.sentMillis() <= backoffsEndedMillis
                        || release.confirmedMillis() >= acquiredMillis
                        || release.dueMillis() <= clock.epochMillis(),
                "is delivered during its backoff",
                offset);
    }

    private boolean isFair() {
        return rules.fairness() != null;
    }

    private boolean holds(int leaderEpoch, String member, long offset, boolean mayBeLate) {
        Holder holder = holders.get(new Lock(leaderEpoch, offset));
        return holder != null
                && holder.member().equals(member)
                && (mayBeLate || holder.untilMillis() > clock.epochMillis());
    }

    /** The leader has applied the acknowledgement, but not confirmed it. */
    void applied(int leaderEpoch, String member, long offset, AcknowledgeType type) {
        check(
                holds(leaderEpoch, member, offset, isFair() && type != AcknowledgeType.RENEW),
                "is acknowledged by a member that does not hold it",
                offset);
        if (!holds(leaderEpoch, member, offset, false)) {
            lateCounts.merge(offset, 1, Integer::sum);
        }
        Lock lock = new Lock(leaderEpoch, offset);
        holders.remove(lock);
        switch (type) {
            case ACCEPT, GAP -> maybeAccepted.add(offset);
            case REJECT -> maybeGivenUp.add(offset);
            case RENEW ->
                    holders.put(lock, new Holder(member, clock.epochMillis() + rules.lockMillis()));
            case RELEASE -> {}
        }
    }

    void confirmed(long offset, AcknowledgeType type, long sentMillis) {
        if (type == AcknowledgeType.ACCEPT) {
            check(
                    acceptedAtMillis.put(offset, clock.epochMillis()) == null,
                    "is accepted twice",
                    offset);
            check(!deadLetters.contains(offset), "is accepted after its dead letter", offset);
        } else if (type == AcknowledgeType.RELEASE) {
            check(
                    releaseCounts.merge(offset, 1, Integer::sum)
                            <= rules.deliveryLimit() + lateCounts.getOrDefault(offset, 0),
                    "is released too often",
                    offset);
            releases.put(
                    offset,
                    new Release(
                            sentMillis,
                            clock.epochMillis(),
                            sentMillis + rules.backoff().initialMillis() * 8 / 10));
        }
    }

    void releasedAll(int leaderEpoch, String member) {
        holders.entrySet()
                .removeIf(
                        one ->
                                one.getKey().leaderEpoch() == leaderEpoch
                                        && one.getValue().member().equals(member)
                                        && one.getValue().untilMillis() > clock.epochMillis());
    }

    void backoffsEnded() {
        backoffsEndedMillis = clock.epochMillis();
    }

    void deadLettered(long offset) {
        check(maybeGivenUp.contains(offset), "is dead-lettered without a reason", offset);
        check(!acceptedAtMillis.containsKey(offset), "is dead-lettered after its accept", offset);
        deadLetters.add(offset);
    }

    void checkFinished(long offset) {
        boolean givenUp =
                rules.deadLetters() ? deadLetters.contains(offset) : maybeGivenUp.contains(offset);
        check(givenUp || maybeAccepted.contains(offset), "is lost", offset);
    }

    void checkTotals(ShareTotals totals) {
        assertThat(totals.accepted())
                .isBetween((long) acceptedAtMillis.size(), (long) maybeAccepted.size());
        assertThat(totals.deadLettered()).isEqualTo(deadLetters.size());
        assertThat(totals.archived()).isBetween(0L, rules.deadLetters() ? 0L : maybeGivenUp.size());
    }
}
