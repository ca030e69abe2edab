package io.kq.client.batch;

import static io.kq.client.batch.SimulatedProducer.withDeliveryTimeout;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.batch.SimulatedProducer.Sent;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.CompressionCodec;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Seeded fault schedules against the whole producer but its sockets. A failure prints the seed: run
 * it alone with {@code -Dkq.seed=}; {@code -Dkq.seeds=} tries more of them.
 */
class ProducerSimulationTest {

    private static final int SEEDS = Integer.getInteger("kq.seeds", 100);
    private static final int PARTITIONS = 3;

    private static final ProducerSettings UNANSWERED =
            new ProducerSettings(
                    AckMode.NONE,
                    false,
                    Duration.ZERO,
                    600,
                    1 << 20,
                    Duration.ofSeconds(60),
                    Duration.ofSeconds(120),
                    Duration.ofSeconds(10),
                    CompressionCodec.NONE,
                    "");

    private interface Scenario {
        void run(long seed);
    }

    private static void forSeeds(Scenario scenario) {
        String given = System.getProperty("kq.seed");
        long first = given == null ? 1 : Long.parseLong(given);
        long last = given == null ? SEEDS : first;
        for (long seed = first; seed <= last; seed++) {
            try {
                scenario.run(seed);
            } catch (Throwable failure) {
                throw new AssertionError("again with -Dkq.seed=" + seed, failure);
            }
        }
    }

    @Test
    void writesEachRecordOnceAndInOrderWhateverBreaksMeanwhile() {
        forSeeds(seed -> {
            RandomSource random = RandomSource.seeded(seed * 31);
            SimulatedProducer producer =
                    new SimulatedProducer(seed, PARTITIONS, SimulatedProducer.SETTINGS);
            producer.cluster.setFaults(new SimulatedCluster.Faults(15, 30, 15, 10, 100));
            sendAndDisturb(producer, random, 400);
            producer.cluster.setFaults(SimulatedCluster.Faults.NONE);
            upAgain(producer);
            producer.finish(Duration.ofSeconds(60));
            for (Sent sent : producer.all) {
                assertThat(sent.failure).as(sent.value).isNull();
            }
            assertExactlyOnceInOrder(producer);
        });
    }

    @Test
    void neverWritesTwiceNorOutOfOrderWhenBatchesFailForGood() {
        forSeeds(seed -> {
            RandomSource random = RandomSource.seeded(seed * 37);
            ProducerSettings impatient =
                    withDeliveryTimeout(Duration.ofMillis(150 + random.nextInt(400)));
            SimulatedProducer producer = new SimulatedProducer(seed, PARTITIONS, impatient);
            producer.cluster.setFaults(new SimulatedCluster.Faults(30, 100, 60, 20, 200));
            producer.cluster.setMessageBytesMax(500);
            sendAndDisturb(producer, random, 400);
            producer.cluster.setFaults(SimulatedCluster.Faults.NONE);
            upAgain(producer);
            producer.finish(Duration.ofSeconds(60));
            producer.run(Duration.ofSeconds(1));
            for (int i = 0; i < 20; i++) {
                producer.send(i % PARTITIONS, "last" + i);
            }
            producer.finish(Duration.ofSeconds(60));
            assertSound(producer);
        });
    }

    /** Odd seeds start shortly before the epoch at which a partition changes its producer id. */
    @Test
    void delayedRequestsNeverLandBehindLaterRecords() {
        forSeeds(seed -> {
            RandomSource random = RandomSource.seeded(seed * 43);
            ProducerSettings impatient =
                    withDeliveryTimeout(Duration.ofMillis(100 + random.nextInt(200)));
            int firstEpoch = seed % 2 == 0 ? 0 : (1 << 14) - 1 - random.nextInt(4);
            SimulatedProducer producer =
                    new SimulatedProducer(seed, PARTITIONS, impatient, firstEpoch);
            producer.cluster.setFaults(new SimulatedCluster.Faults(15, 50, 30, 20, 100));
            producer.cluster.setMessageBytesMax(500);
            producer.cluster.delayBatches(100);
            for (int round = 0; round < 8; round++) {
                sendAndDisturb(producer, random, 50);
                producer.run(Duration.ofMillis(random.nextInt(300)));
                if (random.nextInt(2) == 0) {
                    producer.cluster.deliverDelayed();
                }
            }
            producer.finish(Duration.ofSeconds(60));
            producer.cluster.deliverDelayed();
            assertSound(producer);
        });
    }

    @Test
    void onlyTheRecordsThatTheTopicRejectsFail() {
        forSeeds(seed -> {
            RandomSource random = RandomSource.seeded(seed * 41);
            SimulatedProducer producer =
                    new SimulatedProducer(seed, PARTITIONS, SimulatedProducer.SETTINGS);
            boolean faulty = seed % 2 == 0;
            if (faulty) {
                producer.cluster.setFaults(new SimulatedCluster.Faults(15, 30, 15, 10, 100));
            }
            int oneIn = 1 + random.nextInt(30);
            for (int i = 0; i < 200; i++) {
                String kind = random.nextInt(oneIn) == 0 ? SimulatedLog.INVALID : "valid";
                producer.send(random.nextInt(PARTITIONS), kind + i);
                producer.run(Duration.ofMillis(random.nextInt(20) / 19));
            }
            producer.finish(Duration.ofMinutes(2));
            assertSound(producer);
            for (Sent sent : producer.all) {
                // After a lost answer a batch may be in the log, and cannot be split.
                if (!faulty || sent.failure == null || sent.failure.definite()) {
                    assertThat(sent.failure != null)
                            .as(sent.value)
                            .isEqualTo(sent.value.startsWith(SimulatedLog.INVALID));
                }
            }
        });
    }

    private static void sendAndDisturb(SimulatedProducer producer, RandomSource random, int count) {
        for (int i = 0; i < count; i++) {
            String padding = "x".repeat(random.nextInt(60));
            producer.send(random.nextInt(PARTITIONS), producer.all.size() + "-" + padding);
            if (random.nextInt(3) == 0) {
                producer.run(Duration.ofMillis(random.nextInt(12)));
            }
            int event = random.nextInt(200);
            if (event < 3) {
                producer.cluster.setDown(event, true);
            } else if (event < 9) {
                producer.cluster.setDown(event % 3, false);
            } else if (event == 9) {
                producer.cluster.moveLeader(random.nextInt(PARTITIONS), random.nextInt(3));
            }
        }
    }

    private static void upAgain(SimulatedProducer producer) {
        for (int node = 0; node < 3; node++) {
            producer.cluster.setDown(node, false);
        }
    }

    private static void assertExactlyOnceInOrder(SimulatedProducer producer) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            List<String> expected = new ArrayList<>();
            for (Sent sent : producer.all) {
                if (sent.wantedPartition == partition) {
                    assertThat(sent.offset).as(sent.value).isEqualTo(expected.size());
                    expected.add(sent.value);
                }
            }
            assertThat(producer.cluster.log(partition).values()).isEqualTo(expected);
        }
    }

    /** Acknowledged: there, at its offset. Definitely failed: not there. No record twice. */
    private static void assertSound(SimulatedProducer producer) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            List<String> log = producer.cluster.log(partition).values();
            Map<String, Integer> positions = new HashMap<>();
            for (int i = 0; i < log.size(); i++) {
                assertThat(positions.put(log.get(i), i)).as("twice: " + log.get(i)).isNull();
            }
            int before = -1;
            for (Sent sent : producer.all) {
                if (sent.wantedPartition != partition) {
                    continue;
                }
                assertThat(sent.done).isTrue();
                Integer at = positions.get(sent.value);
                if (sent.failure == null) {
                    assertThat(at).as("acknowledged: " + sent.value).isEqualTo((int) sent.offset);
                } else if (sent.failure.definite()) {
                    assertThat(at).as("failed: " + sent.value + sent.failure).isNull();
                }
                if (at != null) {
                    assertThat(at).as("order of " + sent.value).isGreaterThan(before);
                    before = at;
                }
            }
        }
    }

    @Test
    void sendsALoneRecordAtOnce() {
        SimulatedProducer producer =
                new SimulatedProducer(1, PARTITIONS, SimulatedProducer.SETTINGS);
        Sent sent = producer.send(0, "alone");
        producer.finish(Duration.ofMillis(60));
        assertThat(sent.offset).isZero();
    }

    @Test
    void spreadsRecordsWithoutKeyOneByOneWhileNothingIsUnderWay() {
        SimulatedProducer producer =
                new SimulatedProducer(1, PARTITIONS, SimulatedProducer.SETTINGS);
        List<Integer> partitions = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            Sent sent = producer.send(-1, "line " + i);
            producer.finish(Duration.ofSeconds(1));
            partitions.add(sent.partition);
        }
        assertThat(partitions.subList(0, 3)).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(partitions.subList(3, 6)).isEqualTo(partitions.subList(0, 3));
    }

    @Test
    void failsOnlyTheRecordsThatAreTooLargeEvenInOneBatch() {
        SimulatedProducer producer =
                new SimulatedProducer(1, PARTITIONS, SimulatedProducer.SETTINGS);
        producer.cluster.setMessageBytesMax(250);
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            boolean large = i % 7 == 3;
            String value = "v" + i + (large ? "x".repeat(300) : "");
            producer.send(0, value);
            if (!large) {
                expected.add(value);
            }
        }
        producer.finish(Duration.ofSeconds(20));
        assertThat(producer.cluster.log(0).values()).isEqualTo(expected);
        assertSound(producer);
    }

    @Test
    void failsOnlyTheBatchThatIsTooLarge() {
        SimulatedProducer producer =
                new SimulatedProducer(1, PARTITIONS, SimulatedProducer.SETTINGS);
        producer.cluster.setMessageBytesMax(400);
        Sent first = producer.send(0, "first");
        Sent large = producer.send(0, "x".repeat(500));
        Sent last = producer.send(0, "last");
        producer.finish(Duration.ofSeconds(5));
        assertThat(first.failure).isNull();
        assertThat(Objects.requireNonNull(large.failure).definite()).isTrue();
        assertThat(last.failure).isNull();
        assertThat(producer.cluster.log(0).values()).containsExactly("first", "last");
    }

    @Test
    void failsSoonWhereTheTopicIsReallyGone() {
        SimulatedProducer producer = new SimulatedProducer(3, 1, SimulatedProducer.SETTINGS);
        producer.send(0, "before");
        producer.finish(Duration.ofSeconds(1));
        producer.cluster.deleteTopic();
        Sent after = producer.send(0, "after");
        producer.finish(Duration.ofMillis(100));
        assertThat(Objects.requireNonNull(after.failure).code())
                .isEqualTo(ErrorCode.TOPIC_NOT_FOUND);
    }

    @Test
    void failsSoonWhereTheTopicMayNotBeSeenAnyMore() {
        SimulatedProducer producer = new SimulatedProducer(3, 1, SimulatedProducer.SETTINGS);
        producer.cluster.hideTopic();
        Sent sent = producer.send(0, "refused");
        producer.finish(Duration.ofMillis(100));
        assertThat(Objects.requireNonNull(sent.failure).metadata()).containsKey("principal");
    }

    /** It takes longer than a request or a delivery may: a quota makes slow, and loses nothing. */
    @Test
    void waitsAsLongAsAQuotaSays() {
        SimulatedProducer producer = new SimulatedProducer(5, 1, SimulatedProducer.SETTINGS);
        producer.cluster.setQuota(20);
        for (int i = 0; i < 60; i++) {
            producer.send(0, "record " + i + " " + "x".repeat(90));
        }
        producer.run(Duration.ofSeconds(20));
        assertThat(stalls(producer, Duration.ofSeconds(10)).get(0))
                .hasFieldOrPropertyWithValue("code", ErrorCode.QUOTA_EXCEEDED);
        producer.finish(Duration.ofMinutes(10));
        assertThat(producer.clock.nanoTime()).isGreaterThan(Duration.ofSeconds(250).toNanos());
        assertThat(producer.all).allSatisfy(sent -> assertThat(sent.failure).isNull());
        assertThat(producer.cluster.streamCount()).as("nobody was taken for dead").isEqualTo(1);
    }

    /** With acks=0 nobody would notice what is missing. */
    @Test
    void closesOnceANodeHasReadWhatItNeverAnswers() {
        SimulatedProducer producer = new SimulatedProducer(5, 1, UNANSWERED);
        producer.cluster.setQuota(20);
        for (int i = 0; i < 60; i++) {
            producer.send(0, "record " + i + " " + "x".repeat(90));
        }
        producer.close(Duration.ofMinutes(10));
        producer.run(Duration.ofMinutes(1));
        assertThat(producer.all).allSatisfy(sent -> assertThat(sent.offset).isEqualTo(-1));
        assertThat(producer.cluster.log(0).values())
                .containsExactlyElementsOf(producer.all.stream().map(sent -> sent.value).toList());
    }

    @Test
    void closesAlsoIfANodeNeverReads() {
        SimulatedProducer producer = new SimulatedProducer(5, 1, UNANSWERED);
        producer.send(0, "first");
        producer.finish(Duration.ofSeconds(1));
        producer.cluster.setSilent();
        producer.close(Duration.ofSeconds(30));
    }

    @Test
    void tellsWhichPartitionsDoNotAnswerUntilTheyDo() {
        SimulatedProducer producer =
                new SimulatedProducer(1, PARTITIONS, SimulatedProducer.SETTINGS);
        producer.cluster.moveLeader(0, 1);
        producer.cluster.moveLeader(1, 2);
        producer.run(Duration.ofSeconds(1));
        producer.cluster.setDown(1, true);
        producer.send(0, "waits");
        producer.send(1, "goes");
        producer.run(Duration.ofSeconds(3));
        assertThat(stalls(producer, Duration.ofSeconds(2)))
                .containsOnlyKeys(0)
                .hasEntrySatisfying(0, why -> assertThat(why.code().isRetriable()).isTrue());
        assertThat(stalls(producer, Duration.ofSeconds(4))).isEmpty();
        producer.cluster.setDown(1, false);
        producer.finish(Duration.ofSeconds(20));
        assertThat(stalls(producer, Duration.ZERO)).isEmpty();
    }

    /** A live leader is silent while it waits for dead in-sync replicas. */
    @Test
    void aLeaderThatTookTheBatchIsNotCalledUnreachable() {
        SimulatedProducer producer = new SimulatedProducer(5, 1, SimulatedProducer.SETTINGS);
        producer.send(0, "first");
        producer.finish(Duration.ofSeconds(1));
        producer.cluster.withholdResponses();
        producer.send(0, "waits");
        producer.run(Duration.ofSeconds(3));
        assertThat(stalls(producer, Duration.ofSeconds(2)).get(0))
                .hasMessageContaining("in-sync replicas")
                .hasFieldOrPropertyWithValue("code", ErrorCode.NOT_READY);
    }

    private static Map<Integer, RejectedException> stalls(
            SimulatedProducer producer, Duration atLeast) {
        Map<Integer, RejectedException> stalls = new HashMap<>();
        CompletableFuture<Void> shown =
                producer.accumulator.stalls(
                        atLeast, (partition, why, lasts) -> stalls.put(partition.partition(), why));
        producer.run(Duration.ZERO);
        assertThat(shown).isDone();
        return stalls;
    }
}
