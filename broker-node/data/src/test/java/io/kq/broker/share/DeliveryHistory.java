package io.kq.broker.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.Deferral;
import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.partition.core.share.RecordKey;
import io.kq.broker.partition.core.share.ShareRules;
import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.protocol.DeliveryTime;
import io.kq.runtime.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/** What members and the dead-letter topic have seen, checked against the guarantees. */
final class DeliveryHistory {

    private record Release(long sentMillis, long confirmedMillis, long dueMillis) {}

    private record Run(String member, long offset, long acquiredMillis) {}

    private final Clock clock;
    private final ShareRules rules;
    private final SimulatedLog log;
    private final Map<Integer, LeaderLocks> leaders = new HashMap<>();
    private final Map<Long, Set<Attempts>> attempts = new HashMap<>();

    /** When a later record of its key was first delivered. */
    private final Map<Long, Long> overtakenAtMillis = new HashMap<>();

    private final Map<Long, Long> acceptedAtMillis = new HashMap<>();
    private final Map<Long, Release> releases = new HashMap<>();
    private final Map<Long, Integer> releaseCounts = new HashMap<>();

    private final Map<RecordKey, Run> runs = new HashMap<>();
    private final Map<String, Long> interruptedMillis = new HashMap<>();
    private final Set<Long> deadLetters = new HashSet<>();

    /** Offsets that a leader has taken an accept for, or a reject. */
    private final Set<Long> maybeAccepted = new HashSet<>();

    private final Set<Long> maybeRejected = new HashSet<>();

    /** Their delivery time is malformed or beyond the retention. */
    private final Set<Long> unschedulable = new HashSet<>();

    private long backoffsEndedMillis = -1;

    /** Retention has wanted to delete the records before it. */
    private long expiredEnd;

    DeliveryHistory(Clock clock, ShareRules rules, SimulatedLog log) {
        this.log = log;
        this.clock = clock;
        this.rules = rules;
    }

    static void check(boolean condition, String violation, long offset) {
        if (!condition) {
            throw new AssertionError("offset " + offset + " " + violation);
        }
    }

    LeaderLocks at(int leaderEpoch) {
        return leaders.computeIfAbsent(leaderEpoch, first -> new LeaderLocks(rules, attempts));
    }

    void produced(Preview.Entry record) {
        Deferral deferral = rules.deferral();
        if (deferral.delays()
                && (record.deliverAtMillis() == DeliveryTime.MALFORMED
                        || record.deliverAtMillis() - record.timestampMillis()
                                > deferral.retentionMillis())) {
            unschedulable.add(record.offset());
        }
    }

    private void checkDeferral(Preview.Entry record, long acquiredMillis) {
        long offset = record.offset();
        Deferral deferral = rules.deferral();
        if (deferral.delays()) {
            check(
                    record.deliverAtMillis() != DeliveryTime.MALFORMED,
                    "is delivered with a malformed time",
                    offset);
            check(
                    acquiredMillis
                            >= Math.max(
                                    record.deliverAtMillis(),
                                    record.timestampMillis() + deferral.delayMillis()),
                    "is early",
                    offset);
        }
        check(
                overtakenAtMillis.getOrDefault(offset, Long.MAX_VALUE) >= acquiredMillis,
                "is delivered after the next record of its key",
                offset);
        if (deferral.byKey() && record.key() != null) {
            for (Preview.Entry earlier :
                    log.records().headMap(offset, false).descendingMap().values()) {
                if (record.key().equals(earlier.key())) {
                    check(mayBeFinished(earlier.offset()), "overtakes " + earlier.offset(), offset);
                    if (overtakenAtMillis.putIfAbsent(earlier.offset(), clock.epochMillis())
                            != null) {
                        // The ones before it were checked then.
                        break;
                    }
                }
            }
        }
    }

    void delivered(long offset, long acquiredMillis) {
        Optional.ofNullable(log.records().get(offset))
                .ifPresent(record -> checkDeferral(record, acquiredMillis));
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

    /**
     * With key order, no leader delivers the key of a job that a member is running within its lock.
     */
    void started(String member, long offset, long acquiredMillis) {
        Preview.Entry record = log.records().get(offset);
        if (rules.deferral().byKey()
                && record != null
                && record.key() != null
                && acquiredMillis > interruptedMillis.getOrDefault(member, -1L)) {
            Run other = runs.put(record.key(), new Run(member, offset, acquiredMillis));
            check(
                    other == null
                            || !log.records().containsKey(other.offset())
                            || Math.abs(acquiredMillis - other.acquiredMillis())
                                    >= rules.lockMillis(),
                    "runs beside " + other,
                    offset);
        }
    }

    /** Without a receipt, an acknowledgement also ends a delivery that is still on its way. */
    void stopped(String member, List<Long> offsets) {
        interruptedMillis.put(member, clock.epochMillis());
        runs.values()
                .removeIf(run -> run.member().equals(member) && offsets.contains(run.offset()));
    }

    /** The member gives up all its jobs, also those that are on their way to it. */
    void interrupted(String member) {
        interruptedMillis.put(member, clock.epochMillis());
        runs.values().removeIf(run -> run.member().equals(member));
    }

    void refused(int leaderEpoch, String member, List<Acknowledgement> outcomes) {
        check(
                !outcomes.stream()
                        .allMatch(one ->
                                log.records().containsKey(one.firstOffset())
                                        && (one.firstOffset() >= expiredEnd
                                                || at(leaderEpoch).holds(member, one.firstOffset()))
                                        && at(leaderEpoch)
                                                .mustApply(member, one.firstOffset(), one.type())),
                "cannot be acknowledged by its last holder",
                outcomes.get(0).firstOffset());
    }

    /** The leader has applied the acknowledgement. Run the result when it has confirmed it. */
    Runnable applied(int leaderEpoch, String member, Acknowledgement one) {
        long offset = one.firstOffset();
        long sentMillis = clock.epochMillis();
        boolean inTime = at(leaderEpoch).holds(member, offset);
        at(leaderEpoch).applied(member, offset, one.type(), sentMillis);
        if (one.type() == AcknowledgeType.ACCEPT) {
            maybeAccepted.add(offset);
        } else if (one.type() == AcknowledgeType.REJECT) {
            maybeRejected.add(offset);
        }
        return () -> confirmed(one, inTime, sentMillis);
    }

    private void confirmed(Acknowledgement one, boolean inTime, long sentMillis) {
        long offset = one.firstOffset();
        AcknowledgeType type = one.type();
        if (type == AcknowledgeType.ACCEPT) {
            check(
                    acceptedAtMillis.put(offset, clock.epochMillis()) == null,
                    "is accepted twice",
                    offset);
            check(!deadLetters.contains(offset), "is accepted after its dead letter", offset);
        } else if (type == AcknowledgeType.RELEASE) {
            check(
                    releaseCounts.merge(offset, inTime ? 1 : 0, Integer::sum)
                            <= rules.deliveryLimit(),
                    "is released too often",
                    offset);
            long wait =
                    one.delayMillis() == Acknowledgement.GROUP_BACKOFF
                            ? rules.backoff().initialMillis() * 8 / 10
                            : one.delayMillis();
            releases.put(offset, new Release(sentMillis, clock.epochMillis(), sentMillis + wait));
        }
    }

    void expiredBefore(long offset) {
        expiredEnd = Math.max(expiredEnd, offset);
    }

    void backoffsEnded() {
        backoffsEndedMillis = clock.epochMillis();
    }

    void deadLettered(long offset) {
        check(mayBeGivenUp(offset), "is dead-lettered without a reason", offset);
        check(!acceptedAtMillis.containsKey(offset), "is dead-lettered after its accept", offset);
        deadLetters.add(offset);
    }

    private boolean mayBeGivenUp(long offset) {
        return maybeRejected.contains(offset)
                || unschedulable.contains(offset)
                || offset < expiredEnd
                || attempts.getOrDefault(offset, Set.of()).stream().anyMatch(Attempts::givenUp);
    }

    private boolean mayBeFinished(long offset) {
        return maybeAccepted.contains(offset)
                || (rules.deadLetters() ? deadLetters.contains(offset) : mayBeGivenUp(offset));
    }

    void checkFinished(long offset) {
        check(mayBeFinished(offset), "is lost", offset);
    }

    void checkTotals(ShareTotals totals) {
        assertThat(totals.accepted())
                .isBetween((long) acceptedAtMillis.size(), (long) maybeAccepted.size());
        assertThat(totals.deadLettered()).isEqualTo(deadLetters.size());
        long givenUp = LongStream.range(0, log.end()).filter(this::mayBeGivenUp).count();
        assertThat(totals.archived()).isBetween(0L, rules.deadLetters() ? 0L : givenUp);
    }
}
