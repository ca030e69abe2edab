package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.core.share.AcknowledgeType;
import io.kq.broker.partition.core.share.Acknowledgement;
import io.kq.broker.partition.core.share.AcquireRequest;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.partition.core.share.Backoff;
import io.kq.broker.partition.core.share.Deferral;
import io.kq.broker.partition.core.share.Fairness;
import io.kq.broker.partition.core.share.LogBatch;
import io.kq.broker.partition.core.share.Losses;
import io.kq.broker.partition.core.share.ParkedPage;
import io.kq.broker.partition.core.share.Range;
import io.kq.broker.partition.core.share.Receipt;
import io.kq.broker.partition.core.share.ShareRules;
import io.kq.broker.partition.core.share.ShareSnapshot;
import io.kq.broker.partition.core.share.Unreadable;
import io.kq.broker.partition.core.share.Workload;
import io.kq.broker.share.codec.SnapshotCodec;
import io.kq.broker.share.codec.StoredState;
import io.kq.broker.share.state.ShareKey;
import io.kq.broker.share.state.ShareStates;
import io.kq.broker.share.state.StateCommand;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.StoreHeap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Members of one group on one partition, whose leaders run the real {@link SharePartition}. A
 * former leader keeps serving until the store fences it. One thread, with simulated time.
 */
final class ShareSimulation {

    private static final ShareKey KEY =
            new ShareKey("jobs", new TopicIdPartition(new UUID(1, 1), 0));
    private static final List<AcknowledgeType> OUTCOMES =
            Stream.of(
                            "ACCEPT", "ACCEPT", "ACCEPT", "ACCEPT", "RELEASE", "RELEASE", "REJECT",
                            "RENEW")
                    .map(AcknowledgeType::valueOf)
                    .toList();

    private record Leader(int epoch, SharePartition partition, Map<String, Workload> workloads) {}

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final StoreBudget records;
    private final RandomSource random;
    private final PlantedBug bug;

    /** Of the deliveries, so that some records reach their last strike. */
    private final int lostPercent;

    private final ShareRules rules;
    private final SimulatedStateStore store;
    private final DeliveryHistory history;
    private final List<Leader> leaders = new ArrayList<>();
    private final SimulatedLog log;

    /** By member, the responses that are on their way to it or that it works on. */
    private final Map<String, Integer> responses = new HashMap<>();

    private int leaderEpoch;
    private boolean faulty = true;

    ShareSimulation(long seed, PlantedBug bug) {
        this.random = RandomSource.seeded(seed);
        this.bug = bug;
        this.records =
                new StoreBudget(
                        Store.SHARE_RECORDS,
                        random.nextInt(2) == 0 ? 80 : 2_000,
                        StoreHeap.UNLIMITED,
                        clock);
        this.log = new SimulatedLog(loop, clock, random, bug);
        this.lostPercent = random.nextInt(3) == 0 ? 50 : 0;
        Backoff backoff =
                random.nextInt(2) == 0
                        ? Backoff.OFF
                        : new Backoff(400, 900, random.nextInt(2) == 0);
        this.rules =
                new ShareRules(
                        500,
                        2 + random.nextInt(4),
                        5 + random.nextInt(60),
                        true,
                        random.nextInt(3) > 0,
                        backoff,
                        random.nextInt(3) == 0 ? null : new Fairness(random.nextInt(2) == 0),
                        random.nextInt(4) > 0,
                        new Deferral(
                                random.nextInt(3) > 0
                                        ? Deferral.NO_DELAYS
                                        : 200L * random.nextInt(2),
                                2_000,
                                random.nextInt(3) == 0));
        this.store = new SimulatedStateStore(loop, clock, random, bug);
        this.history = new DeliveryHistory(clock, rules, log);
    }

    /** Throws {@link AssertionError} if a guarantee is violated. */
    void run() {
        elect();

        for (int i = 0; i < 1_000; i++) {
            act(random.nextInt(1_000));
            tick();
        }
        faulty = false;
        store.heal();
        elect();
        for (int i = 0; i < 20_000 && !isDrained(); i++) {
            current().ifPresent(this::fetch);
            tick();
        }
        assertThat(isDrained()).as("the group finishes all records").isTrue();
        log.records().keySet().forEach(history::checkFinished);
        history.checkTotals(current().orElseThrow().partition().status().totals());
        leaders.forEach(leader ->
                leader.partition().end(new RejectedException(ErrorCode.NOT_READY, "over")));
        assertThat(records.usage().used()).isZero();
        leaders.forEach(leader ->
                assertThat(leader.workloads().values()).noneMatch(Workload::holdsRecords));
    }

    private void tick() {
        clock.advance(Duration.ofMillis(5));
        leaders.forEach(leader -> history.at(leader.epoch()).expire(clock.epochMillis()));
        loop.runDue();
    }

    private Optional<Leader> current() {
        return leaders.stream()
                .filter(leader ->
                        leader.epoch() == leaderEpoch && leader.partition().ended() == null)
                .findFirst();
    }

    private boolean isDrained() {
        return current()
                .filter(leader -> leader.partition().status().startOffset() == log.end())
                .isPresent();
    }

    private void act(int choice) {
        leaders.removeIf(leader -> leader.partition().ended() != null);
        Leader leader = leaders.isEmpty() ? null : leaders.get(random.nextInt(leaders.size()));
        if (choice < 150) {
            produce();
        } else if (choice < 160) {
            elect();
        } else if (choice < 175) {
            store.failOver();
        } else if (choice < 178) {
            retain(leader);
        } else if (choice < 182) {
            log.compactOneBatch();
        } else if (choice < 195 && leader != null) {
            String member = member();
            leader.partition()
                    .releaseAll(
                            bug == PlantedBug.CLOSE_RELEASES_ANOTHER_MEMBER ? member() : member);
            history.at(leader.epoch()).releasedAll(member);
            history.interrupted(member);
        } else if (choice < 197 && leader != null) {
            history.backoffsEnded();
            var _ = leader.partition().endBackoffs();
        } else if (choice < 230 && leader != null && rules.deferral().byKey()) {
            abandon(leader, member());
        } else if (choice < 550 && leader != null) {
            fetch(leader);
        } else if (choice >= 997) {
            log.damage();
        } else if (choice >= 900 && leader != null && rules.deferral().byKey()) {
            repeatInherited(leader, member());
        }
    }

    /**
     * With delays, retention deletes only what the queue has finished, if necessary as dead
     * letters.
     */
    private void retain(@Nullable Leader leader) {
        long end = log.nextExpiredEnd();
        if (!rules.deferral().delays() || !rules.deadLetters() || random.nextInt(4) == 0) {
            log.deleteBefore(end);
        } else if (leader != null) {
            history.expiredBefore(end);
            when(
                    leader.partition().expireBefore(end),
                    held -> {
                        long start =
                                bug == PlantedBug.RETENTION_IGNORES_JOBS
                                        ? end
                                        : Math.min(end, held);
                        log.records().headMap(start).keySet().forEach(history::checkFinished);
                        log.deleteBefore(start);
                    },
                    () -> {});
        }
    }

    /**
     * As for Kafka's consumer, which polls when its jobs are over, also if their acknowledgements
     * were lost.
     */
    private void repeatInherited(Leader leader, String member) {
        boolean idle = responses.getOrDefault(member, 0) == 0;
        if (leader.partition().inheritedHolders().containsKey(member)
                && (idle || bug == PlantedBug.REPEATS_A_RUNNING_JOB)) {
            if (idle) {
                history.interrupted(member);
            }
            history.at(leader.epoch()).repeatFor(member);
            leader.partition().repeatInherited(member);
        }
    }

    /** Like a real leader, it does not know where the damage ends. */
    private void failRead(SharePartition partition, AcquireRequest request, long offset) {
        long end = Math.min(log.end(), offset + 1 + random.nextInt(100));
        if (bug == PlantedBug.UNREADABLE_RECORDS_ARE_SKIPPED) {
            partition.endRead(
                    request, offset, List.of(new LogBatch(offset, end, LogBatch.Content.NOTHING)));
        } else {
            partition.onUnreadable(new Unreadable.Span(offset, end), "damaged");
            partition.endRead(request, offset, List.of());
        }
    }

    /** As an operator does once the member has stopped its jobs. */
    private void abandon(Leader leader, String member) {
        if (dropInheritedLocks(leader, member)) {
            history.interrupted(member);
        }
    }

    private boolean dropInheritedLocks(Leader leader, String member) {
        leader.partition().advance();
        if (leader.workloads().containsKey(member)
                || !leader.partition().inheritedHolders().containsKey(member)) {
            return false;
        }
        leader.partition().dropInheritedLocks(member);
        history.at(leader.epoch()).withdrawn(member);
        return true;
    }

    private void produce() {
        long base = log.end();
        log.produce();
        log.records().tailMap(base).values().forEach(history::produced);
        leaders.forEach(leader -> leader.partition().wake());
    }

    private String member() {
        return "member-" + random.nextInt(4);
    }

    private void after(int millis, Runnable task) {
        loop.schedule(Duration.ofMillis(millis), task);
    }

    /** A future would swallow the task's assertion errors. */
    private <T> void when(CompletableFuture<T> future, Consumer<T> success, Runnable failure) {
        var _ =
                future.whenComplete((value, error) ->
                        loop.submit(error == null ? () -> success.accept(value) : failure));
    }

    private void elect() {
        load(++leaderEpoch, store.connect());
    }

    private void load(int epoch, ShareStates states) {
        if (epoch < leaderEpoch) {
            return;
        }
        long sentNanos = clock.nanoTime();
        CompletableFuture<StoredState> claim = states.apply(StateCommand.claim(KEY, 1, epoch));
        AtomicLong grantedNanos = new AtomicLong();
        when(
                claim.whenComplete((stored, failure) -> grantedNanos.set(clock.nanoTime()))
                        .thenCompose(stored -> read(states, stored)),
                stored -> {
                    ShareSnapshot snapshot = withBug(stored.snapshot());
                    List<ParkedPage> pages =
                            bug == PlantedBug.NEW_LEADER_FORGETS_PAGES ? List.of() : stored.pages();
                    boolean inherited = bug != PlantedBug.NEW_LEADER_IGNORES_LEASE;
                    SharePartition partition =
                            new SharePartition(
                                    new ShareEnvironment(states, records, loop, clock, random),
                                    new ShareClaim(
                                            KEY,
                                            stored.owner(),
                                            sentNanos,
                                            grantedNanos.get(),
                                            snapshot,
                                            pages,
                                            inherited),
                                    this::leaderRules,
                                    this::writeDeadLetters,
                                    log);
                    leaders.add(new Leader(epoch, partition, new HashMap<>()));
                    snapshot.ranges().stream()
                            .filter(ShareSimulation::isHeld)
                            .forEach(history.at(epoch)::inherit);
                    history.at(epoch).expire(clock.epochMillis());
                    partition.advance();
                    reloadIfFenced(epoch, states, partition);
                },
                () -> load(epoch, states));
    }

    private static CompletableFuture<ClaimedState> read(ShareStates states, StoredState stored) {
        ShareSnapshot snapshot =
                stored.isStarted()
                        ? SnapshotCodec.snapshot(stored.snapshot())
                        : ShareSnapshot.startingAt(0, stored.owner().leaderEpoch());
        return new ClaimedState(states, KEY, stored.owner(), snapshot, List.of())
                .withPages(Runnable::run);
    }

    /** A leader's own delayed claim fences it too. */
    private void reloadIfFenced(int epoch, ShareStates states, SharePartition partition) {
        if (epoch == leaderEpoch && partition.ended() != null) {
            elect();
        } else if (epoch == leaderEpoch) {
            after(50, () -> reloadIfFenced(epoch, states, partition));
        }
    }

    private ShareRules leaderRules() {
        return new ShareRules(
                rules.lockMillis(),
                rules.deliveryLimit()
                        + (bug == PlantedBug.DELIVERY_LIMIT_IS_ONE_TOO_HIGH
                                        && rules.fairness() != null
                                ? 1
                                : 0),
                rules.unfinishedMax(),
                rules.renewable(),
                rules.deadLetters(),
                rules.backoff(),
                rules.fairness(),
                rules.parks(),
                rules.deferral());
    }

    private static boolean isHeld(Range range) {
        return range.state() == Range.State.ACQUIRED;
    }

    private static Range unlocked(Range one) {
        return new Range(
                one.start(),
                one.end(),
                Range.State.AVAILABLE,
                one.deliveryCount() - 1,
                0,
                "",
                0,
                one.losses());
    }

    private static Range dueNow(Range one) {
        return new Range(
                one.start(), one.end(), one.state(), one.deliveryCount(), 0, "", 0, one.losses());
    }

    private ShareSnapshot withBug(ShareSnapshot snapshot) {
        List<Range> ranges = new ArrayList<>(snapshot.ranges());
        switch (bug) {
            case NEW_LEADER_SKIPS_AVAILABLE_RECORDS ->
                    ranges.removeIf(range -> range.deliveryCount() == 0);
            case NEW_LEADER_FORGETS_LOCKS ->
                    ranges.replaceAll(one -> isHeld(one) ? unlocked(one) : one);
            case NEW_LEADER_FORGETS_BACKOFFS ->
                    ranges.replaceAll(
                            one -> one.deliveryCount() > 0 && !isHeld(one) ? dueNow(one) : one);
            case NEW_LEADER_FORGETS_DELIVERY_TIMES ->
                    ranges.replaceAll(one -> one.deliveryCount() == 0 ? dueNow(one) : one);
            case NEW_LEADER_TAKES_LOSSES_AS_FAILURES ->
                    ranges.replaceAll(one -> one.with(Losses.NONE));
            case null, default -> {}
        }
        return new ShareSnapshot(
                snapshot.endOffset(),
                snapshot.leaderEpoch(),
                ranges,
                snapshot.totals(),
                snapshot.parked(),
                snapshot.retryRound() + (bug == PlantedBug.NEW_LEADER_TAKES_PAGES_AS_DUE ? 1 : 0),
                snapshot.chosenDelays(),
                snapshot.holders(),
                snapshot.skipped());
    }

    private void fetch(Leader leader) {
        SharePartition partition = leader.partition();
        partition.trim(log.logStartOffset());
        String member = member();
        if (bug == PlantedBug.FETCH_DROPS_INHERITED_LOCKS) {
            dropInheritedLocks(leader, member);
        }
        AcquireRequest request =
                new AcquireRequest(
                                member,
                                1 + random.nextInt(10),
                                random.nextInt(2) == 0,
                                random.nextInt(2) == 0)
                        .pacedBy(leader.workloads().computeIfAbsent(member, id -> new Workload()));
        long offset = partition.beginRead(request, log.end());
        if (offset < 0) {
            return;
        }
        if (log.isDamagedAt(offset)) {
            failRead(partition, request, offset);
            return;
        }
        responses.merge(member, 1, Integer::sum);
        List<LogBatch> read = log.batchesFrom(offset);
        after(
                random.nextInt(10),
                () -> {
                    long acquiredMillis = clock.epochMillis();
                    List<Long> offsets = new ArrayList<>();
                    // The history expires this tick's locks first, so the leader must too.
                    partition.advance();
                    List<AcquiredRange> acquired = partition.endRead(request, offset, read);
                    int size = (int) acquired.stream().mapToLong(AcquiredRange::count).sum();
                    for (AcquiredRange range : acquired) {
                        for (long one = range.firstOffset(); one <= range.lastOffset(); one++) {
                            history.at(leader.epoch())
                                    .acquired(
                                            member,
                                            one,
                                            range.deliveryCount(),
                                            size,
                                            acquiredMillis);
                            offsets.add(one);
                        }
                    }
                    assertThat((long) offsets.size())
                            .isLessThanOrEqualTo(request.exact() ? request.recordsMax() : 20);
                    when(
                            bug == PlantedBug.FETCH_SKIPS_OWNER_CHECK
                                    ? completedFuture(null)
                                    : partition.confirmOwner(clock.nanoTime()),
                            confirmed ->
                                    deliver(leader, request.memberId(), offsets, acquiredMillis),
                            () -> responses.merge(member, -1, Integer::sum));
                });
    }

    private void deliver(Leader leader, String member, List<Long> offsets, long acquiredMillis) {
        offsets.forEach(offset -> history.delivered(offset, acquiredMillis));
        offsets.forEach(offset -> history.started(member, offset, acquiredMillis));
        int fate = faulty ? random.nextInt(20) : -1;
        // The response is lost, the member is too slow, or another member acknowledges.
        if (!offsets.isEmpty() && fate != 0 && !(faulty && random.nextInt(100) < lostPercent)) {
            after(
                    random.nextInt(fate == 1 ? 900 : 30),
                    () -> {
                        responses.merge(member, -1, Integer::sum);
                        acknowledge(
                                rules.deferral().byKey() ? current().orElse(leader) : leader,
                                fate == 2 ? member() : member,
                                offsets);
                    });
        } else {
            responses.merge(member, -1, Integer::sum);
        }
    }

    private void acknowledge(Leader leader, String member, List<Long> offsets) {
        List<Acknowledgement> outcomes = new ArrayList<>();
        for (long offset : offsets) {
            AcknowledgeType type = OUTCOMES.get(faulty ? random.nextInt(OUTCOMES.size()) : 0);
            long delay =
                    type == AcknowledgeType.RELEASE && random.nextInt(4) == 0
                            ? random.nextInt(1_000)
                            : Acknowledgement.GROUP_BACKOFF;
            outcomes.add(new Acknowledgement(offset, offset, type, Receipt.NONE, delay));
        }
        history.stopped(member, offsets);
        boolean serving = leader.partition().ended() == null;
        CompletableFuture<Void> stored = leader.partition().acknowledge(member, outcomes);
        if (serving && stored.isCompletedExceptionally()) {
            history.refused(leader.epoch(), member, outcomes);
        } else if (serving) {
            List<Runnable> confirmations =
                    outcomes.stream()
                            .map(one -> history.applied(leader.epoch(), member, one))
                            .toList();
            when(stored, done -> confirmations.forEach(Runnable::run), () -> {});
        }
    }

    private CompletableFuture<Long> writeDeadLetters(List<Range> ranges) {
        CompletableFuture<Long> response = new CompletableFuture<>();
        Range last = ranges.get(random.nextInt(ranges.size()));
        long end = last.start() + 1 + random.nextInt((int) last.count());
        int fault = faulty ? random.nextInt(10) : -1;
        after(
                random.nextInt(20),
                () -> {
                    if (fault != 0) {
                        ranges.forEach(one ->
                                LongStream.range(one.start(), Math.min(end, one.end()))
                                        .forEach(history::deadLettered));
                    }
                    if (fault == 1
                            || (fault == 0 && bug != PlantedBug.FAILED_DEAD_LETTER_IS_DROPPED)) {
                        response.completeExceptionally(
                                new RejectedException(ErrorCode.UNREACHABLE, "no response"));
                    } else {
                        response.complete(end);
                    }
                });
        return response;
    }
}
