package io.kq.broker.partition.core.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.share.WorkerSimulation.Job;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Each workload also runs without fair delivery, which shows that it provokes the fault. */
class FairDeliverySimulationTest {

    private static List<Job> jobs(int count, IntFunction<Job> job) {
        return IntStream.range(0, count).mapToObj(job).toList();
    }

    private static LongStream seeds(int count) {
        Long only = Long.getLong("kq.seed");
        return only == null ? LongStream.range(0, Seeds.count(count)) : LongStream.of(only);
    }

    /** On one to three brokers, with up to six partitions and a delivery limit of 2 to 5. */
    private static WorkerSimulation cluster(long seed, List<Job> jobs) {
        RandomSource random = RandomSource.seeded(seed);
        return new WorkerSimulation(
                seed,
                jobs,
                1 + random.nextInt(3),
                1 + random.nextInt(6),
                2 + random.nextInt(4),
                true);
    }

    @Test
    void onlyPoisonRecordsAreArchived() {
        List<Job> jobs = jobs(200, i -> new Job(10, i % 10 == 3 ? 1 : 0, i % 37 == 0));
        assertThat(new WorkerSimulation(0, jobs, 1, 4, 5, false).run(1, 0).dead())
                .hasSizeGreaterThan(6);
        seeds(300)
                .forEach(seed ->
                        assertThat(cluster(seed, jobs).run(1 + (int) (seed % 3), 0).dead())
                                .as("-Dkq.seed=%d", seed)
                                .containsExactly(0, 37, 74, 111, 148, 185));
    }

    @Test
    void manyPoisonRecordsOnSeveralBrokersArchiveNoGoodJob() {
        List<Job> jobs = jobs(120, i -> new Job(10 + i % 3 * 200, i % 10 == 3 ? 1 : 0, i % 7 < 2));
        List<Integer> poison =
                IntStream.range(0, 120).filter(i -> jobs.get(i).poison()).boxed().toList();
        LongFunction<WorkerSimulation> dense =
                seed ->
                        new WorkerSimulation(
                                seed, jobs, 3, 3 + (int) (seed % 5), 2 + (int) (seed % 4), true);
        assertThat(dense.apply(0).withoutReservations().run(1, 0).dead())
                .hasSizeGreaterThan(poison.size());
        seeds(60)
                .forEach(seed ->
                        assertThat(dense.apply(seed).run(1 + (int) (seed % 3), 0).dead())
                                .as("-Dkq.seed=%d", seed)
                                .containsExactlyElementsOf(poison));
    }

    /** The first 400 jobs make every worker's pace allow the whole burst. */
    @Test
    void shortJobsDoNotWaitBehindALongOneBesideIdleWorkers() {
        seeds(40)
                .forEach(seed -> {
                    int longJob = 400 + (int) (seed % 40);
                    int brokers = seed % 3 == 2 ? 3 : 1;
                    List<Job> jobs = jobs(441, i -> new Job(i == longJob ? 20_000 : 10, 0, false));
                    WorkerSimulation done =
                            new WorkerSimulation(seed, jobs, brokers, 1 + (int) (seed % 4), 5, true)
                                    .withBurst(400, 10_000)
                                    .run(4, 0);
                    // A consumer that fetches from all brokers at once has one job of each.
                    assertThat(
                                    IntStream.range(400, 441)
                                            .filter(i ->
                                                    i != longJob
                                                            && done.finishedMillis(i) > 12_000))
                            .as("-Dkq.seed=%d", seed)
                            .hasSizeLessThan(brokers);
                });
    }

    @Test
    void aBusyWorkerGetsNoJobFromItsFetchesAtOtherBrokers() {
        List<Job> jobs = jobs(41, i -> new Job(i == 0 ? 20_000 : 10, 0, false));
        for (int burstMillis = 50; burstMillis < 700; burstMillis += 50) {
            WorkerSimulation done =
                    new WorkerSimulation(0, jobs, 3, 4, 5, true)
                            .withBurst(1, burstMillis)
                            .run(4, 0);
            assertThat(IntStream.range(1, 41).filter(i -> done.finishedMillis(i) > 2_000))
                    .as("with the short jobs after %d ms", burstMillis)
                    .isEmpty();
        }
    }

    /** Single jobs have not shown whether the workers run several in parallel. */
    @Test
    void aBurstAfterAPauseStartsWithOneJobForEachWorker() {
        List<Job> jobs = jobs(45, i -> new Job(i == 4 ? 20_000 : 100, 0, false));
        WorkerSimulation done =
                new WorkerSimulation(0, jobs, 1, 1, 5, true).withBurst(4, 2_000).run(4, 0);
        assertThat(IntStream.range(5, 45).filter(i -> done.finishedMillis(i) > 5_000)).isEmpty();
    }

    @Test
    void anIsolatedRecordBlocksNoOther() {
        ShareRules rules =
                new ShareRules(
                        30_000,
                        5,
                        2_000,
                        true,
                        true,
                        Backoff.OFF,
                        Fairness.ONE_BROKER,
                        true,
                        Deferral.NONE);
        Range failing = new Range(0, 1, Range.State.AVAILABLE, 4, 0, "", 0);
        ShareQueue queue =
                new ShareQueue(
                        new ShareSnapshot(1, 0, List.of(failing), ShareTotals.ZERO),
                        RandomSource.seeded(1));
        List<LogBatch> log = List.of(new LogBatch(0, 5, LogBatch.Content.RECORDS));
        AcquireRequest empty = new AcquireRequest("a", 500, false, true);

        assertThat(queue.nextFetchOffset(empty.after(1), rules, 100, 0)).isOne();
        assertThat(queue.acquire(empty.after(1), 0, log, rules, 100, 0))
                .containsExactly(new AcquiredRange(1, 4, 1));
        assertThat(queue.acquire(empty, 0, log, rules, 100, 0))
                .containsExactly(new AcquiredRange(0, 0, 5));
    }

    /** The jobs are so slow that each fetch has one. */
    @Test
    void retriesTakeTurnsWithNewJobs() {
        List<Job> jobs = jobs(60, i -> new Job(1_000, i < 3 ? Integer.MAX_VALUE : 0, false));
        WorkerSimulation done = new WorkerSimulation(0, jobs, 1, 1, 10, true).run(1, 0);
        for (int job = 3; job < jobs.size(); job++) {
            assertThat(done.finishedMillis(job)).as("job %d", job).isLessThan((job + 1) * 2_100L);
        }
        assertThat(done.dead()).containsExactly(0, 1, 2);
        assertThat(done.finishedMillis(2)).as("the last retry").isLessThan(done.finishedMillis(30));
    }

    @Test
    void workerRestartsArchiveNoJob() {
        List<Job> jobs = jobs(300, i -> new Job(100, i % 10 == 0 ? 1 : 0, false));
        assertThat(new WorkerSimulation(0, jobs, 1, 1, 5, false).run(1, 6).dead()).isNotEmpty();
        seeds(100)
                .forEach(seed ->
                        assertThat(cluster(seed, jobs).run(1, 6).dead())
                                .as("-Dkq.seed=%d", seed)
                                .isEmpty());
    }

    @Test
    void slowJobsRunOnceAndOnAllWorkers() {
        List<Job> jobs = jobs(200, i -> new Job(500, 0, false));
        assertThat(new WorkerSimulation(0, jobs, 1, 1, 5, false).run(8, 0).runCount())
                .isGreaterThan(400);
        seeds(30)
                .forEach(seed -> {
                    WorkerSimulation done = cluster(seed, jobs).run(8, 0);
                    assertThat(done.runCount()).as("-Dkq.seed=%d", seed).isEqualTo(200);
                    assertThat(done.elapsedMillis()).as("-Dkq.seed=%d", seed).isLessThan(16_000);
                });
    }

    @Test
    void aJobThatOutlastsItsLockIsFinished() {
        List<Job> one = List.of(new Job(32_000, 0, false));
        assertThat(new WorkerSimulation(0, one, 1, 1, 5, false).run(1, 0).dead()).hasSize(1);
        assertThat(cluster(0, one).run(1, 0).runCount()).isEqualTo(1);
        assertThat(cluster(0, one).run(4, 0).runCount()).isEqualTo(2);
        List<Job> mixed = jobs(100, i -> new Job(i == 50 ? 32_000 : 10, 0, false));
        seeds(30)
                .forEach(seed ->
                        assertThat(cluster(seed, mixed).run(1 + (int) (seed % 4), 0).dead())
                                .as("-Dkq.seed=%d", seed)
                                .isEmpty());
    }

    @Test
    void aMemberWithAFixedCostForEachPollGetsLargeFetches() {
        Pace pace = new Pace();
        for (int i = 0; i < 12; i++) {
            pace.measured(pace.window(), 3_000 + pace.window(), 30_000);
        }
        assertThat(pace.window()).isGreaterThan(500);
        assertThat(pace.portion(0, 0)).isGreaterThan(500);
    }
}
