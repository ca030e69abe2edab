package io.kq.broker.partition.core.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.share.MemberReservation;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Invariant;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Workers that behave like Kafka's share consumer, on the real queues of several brokers. An idle
 * worker fetches from all brokers at once, works through what has arrived, and acknowledges it
 * together.
 */
final class WorkerSimulation {

    /** A job takes a while, fails its first runs, or crashes its worker. */
    record Job(int millis, int failures, boolean poison) {}

    private record Delivery(int partition, long offset) {}

    private static final int TICK_MILLIS = 10;
    private static final int FETCH_WAIT_MILLIS = 500;
    private static final int POLL_RECORDS = 500;

    private final RandomSource random;
    private final List<ShareRules> brokers = new ArrayList<>();
    private final List<ShareQueue> queues = new ArrayList<>();
    private final List<Job> jobs;
    private final int[] runs;
    private final int[] failures;
    private final Set<Integer> dead = new TreeSet<>();
    private final ManualClock clock = new ManualClock();
    private final long[] finishedMillis;

    /** Calls between brokers, which take a tick or more each way. */
    private final ManualEventLoop network = new ManualEventLoop(clock);

    private boolean reserves = true;
    private int burstStart;
    private long burstMillis;
    private int memberCount;
    private long now;

    /** The jobs go to the partitions in turn, and each partition has one batch. */
    WorkerSimulation(
            long seed,
            List<Job> jobs,
            int brokerCount,
            int partitionCount,
            int deliveryLimit,
            boolean fair) {
        this.random = RandomSource.seeded(seed);
        this.jobs = jobs;
        this.finishedMillis = new long[jobs.size()];
        this.runs = new int[jobs.size()];
        this.failures = new int[jobs.size()];
        for (int i = 0; i < brokerCount; i++) {
            Fairness fairness = new Fairness(brokerCount > 1);
            brokers.add(
                    new ShareRules(
                            30_000,
                            deliveryLimit,
                            2_000,
                            true,
                            true,
                            Backoff.OFF,
                            fair ? fairness : null,
                            false,
                            Deferral.NONE));
        }
        for (int i = 0; i < partitionCount; i++) {
            queues.add(new ShareQueue(ShareSnapshot.startingAt(0, 0), random));
        }
    }

    /** Brokers then know nothing of each other. */
    WorkerSimulation withoutReservations() {
        reserves = false;
        return this;
    }

    /** The jobs from this one on are produced only at that time. */
    WorkerSimulation withBurst(int firstJob, long atMillis) {
        burstStart = firstJob;
        burstMillis = atMillis;
        return this;
    }

    long finishedMillis(int job) {
        return finishedMillis[job];
    }

    /** Until all jobs are finished. The first worker is restarted every 2 s, this many times. */
    WorkerSimulation run(int workerCount, int restarts) {
        List<Worker> workers = Stream.generate(Worker::new).limit(workerCount).toList();
        while (now < burstMillis
                || IntStream.range(0, queues.size())
                        .anyMatch(i -> queues.get(i).status().startOffset() < logEnd(i))) {
            now += TICK_MILLIS;
            clock.advance(Duration.ofMillis(TICK_MILLIS));
            network.runDue();
            Invariant.check(now < 3_600_000, "the jobs are never finished");
            IntStream.range(0, queues.size()).forEach(this::advance);
            workers.forEach(Worker::step);
            if (now % 2_000 == 0 && now <= restarts * 2_000L) {
                workers.get(0).acknowledge();
                workers.get(0).restart();
            }
        }
        return this;
    }

    Set<Integer> dead() {
        return dead;
    }

    int runCount() {
        return IntStream.of(runs).sum();
    }

    long elapsedMillis() {
        return now;
    }

    private long logEnd(int partition) {
        long produced = now < burstMillis ? burstStart : jobs.size();
        return (produced - partition + queues.size() - 1) / queues.size();
    }

    private int jobAt(int partition, long offset) {
        return (int) offset * queues.size() + partition;
    }

    private ShareRules rules(int partition) {
        return brokers.get(partition % brokers.size());
    }

    private void advance(int partition) {
        ShareQueue queue = queues.get(partition);
        queue.advance(rules(partition), now);
        for (Range letters : queue.archiving(0, POLL_RECORDS)) {
            LongStream.range(letters.start(), letters.end())
                    .forEach(offset -> dead.add(jobAt(partition, offset)));
            queue.deadLettered(List.of(letters), Long.MAX_VALUE);
        }
    }

    private List<MemberReservation> newSessions() {
        List<MemberReservation> sessions = new ArrayList<>();
        IntStream.range(0, brokers.size())
                .forEach(id ->
                        sessions.add(
                                new MemberReservation(id, clock, () -> reserve(sessions, id))));
        return sessions;
    }

    private CompletableFuture<Boolean> reserve(List<MemberReservation> sessions, int caller) {
        Executor hop = task -> network.schedule(Duration.ofMillis(random.nextInt(40)), task);
        CompletableFuture<Boolean> all = completedFuture(true);
        for (int id = 0; reserves && id < sessions.size(); id++) {
            if (id != caller) {
                all =
                        completedFuture(sessions.get(id))
                                .thenApplyAsync(other -> other.reserveFor(caller), hop)
                                .thenCombineAsync(all, Boolean::logicalAnd, hop);
            }
        }
        return all;
    }

    private final class Worker {
        private List<MemberReservation> sessions = newSessions();
        private final long[] fetchEndMillis = new long[brokers.size()];
        private final List<Delivery> buffered = new ArrayList<>();
        private final Deque<Delivery> polled = new ArrayDeque<>();
        private final Map<Integer, List<Acknowledgement>> outcomes = new TreeMap<>();
        private String id = "member-" + memberCount++;
        private long busyUntilMillis;

        void step() {
            if (now >= busyUntilMillis && !polled.isEmpty()) {
                finish(polled.remove());
                startNext();
            }
            if (now >= busyUntilMillis && polled.isEmpty()) {
                poll();
            }
            for (int broker = 0; broker < brokers.size(); broker++) {
                if (now < fetchEndMillis[broker] && (isStale(broker) || fetch(broker))) {
                    fetchEndMillis[broker] = 0;
                }
            }
        }

        /**
         * Whether the burst ends its fetch without records. An idle worker's fetch is always new.
         */
        private boolean isStale(int broker) {
            long waitedMillis = now - (fetchEndMillis[broker] - FETCH_WAIT_MILLIS);
            return now == burstMillis
                    && broker < queues.size()
                    && queues.get(broker).isStale(rules(broker), waitedMillis);
        }

        private void poll() {
            acknowledge();
            if (buffered.isEmpty()) {
                Arrays.fill(fetchEndMillis, now + FETCH_WAIT_MILLIS);
            }
            polled.addAll(buffered);
            buffered.clear();
            startNext();
        }

        private void startNext() {
            Delivery next = polled.peek();
            if (next != null) {
                int job = jobAt(next.partition(), next.offset());
                runs[job]++;
                busyUntilMillis = now + jobs.get(job).millis();
            }
        }

        private void finish(Delivery done) {
            int job = jobAt(done.partition(), done.offset());
            if (jobs.get(job).poison()) {
                restart();
                return;
            }
            finishedMillis[job] = now;
            AcknowledgeType type =
                    failures[job]++ < jobs.get(job).failures()
                            ? AcknowledgeType.RELEASE
                            : AcknowledgeType.ACCEPT;
            outcomes.computeIfAbsent(done.partition(), first -> new ArrayList<>())
                    .add(new Acknowledgement(done.offset(), done.offset(), type));
        }

        void acknowledge() {
            outcomes.forEach((partition, ranges) -> {
                try {
                    queues.get(partition).acknowledge(id, ranges, rules(partition), now);
                } catch (RejectedException late) {
                    assertThat(late.code()).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
                }
            });
            outcomes.clear();
        }

        void restart() {
            for (int i = 0; i < queues.size(); i++) {
                queues.get(i).releaseAll(id, rules(i), now);
            }
            id = "member-" + memberCount++;
            sessions = newSessions();
            buffered.clear();
            polled.clear();
            outcomes.clear();
            Arrays.fill(fetchEndMillis, 0);
            busyUntilMillis = now + TICK_MILLIS + random.nextInt(500);
        }

        private boolean fetch(int broker) {
            Workload workload = sessions.get(broker).workload();
            AcquireRequest request =
                    new AcquireRequest(id, POLL_RECORDS, false, true).pacedBy(workload);
            long isolated = workload.isolatedFetches();
            int before = buffered.size();
            int first = random.nextInt(queues.size());
            for (int i = 0; i < queues.size() && workload.isolatedFetches() == isolated; i++) {
                int partition = (first + i) % queues.size();
                if (partition % brokers.size() == broker) {
                    acquire(partition, request.after(buffered.size() - before));
                }
            }
            return buffered.size() > before;
        }

        private void acquire(int partition, AcquireRequest request) {
            ShareQueue queue = queues.get(partition);
            queue.onLogEnd(logEnd(partition));
            long offset = queue.nextFetchOffset(request, rules(partition), Long.MAX_VALUE, now);
            if (offset < 0 || offset >= logEnd(partition)) {
                return;
            }
            List<LogBatch> log =
                    List.of(new LogBatch(0, logEnd(partition), LogBatch.Content.RECORDS));
            for (AcquiredRange range :
                    queue.acquire(request, offset, log, rules(partition), Long.MAX_VALUE, now)) {
                LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .forEach(one -> buffered.add(new Delivery(partition, one)));
            }
        }
    }
}
