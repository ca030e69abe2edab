package io.kq.system.queues;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.queues.Queue.take;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.Delivery;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.KqShareConsumer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.RecordHeader;
import io.kq.client.admin.DeadLetter;
import io.kq.client.admin.ShareGroupDescription.Partition;
import io.kq.client.share.ShareConfig;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Delayed jobs, order per key and the blame for crashes, on three nodes. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class JobOrderAndTimeIT {

    private static final Duration POLL = Duration.ofMillis(50);
    private static final String LOCK = "share.record.lock.duration.ms";

    @TempDir private static Path directory;

    private static Cluster cluster;
    private static KqAdmin admin;
    private static Shell shell;

    @BeforeAll
    static void start() {
        cluster = Cluster.start(directory.resolve("cluster"), 3);
        admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()));
        shell = Shell.in(directory).against(cluster).embeddingCommands();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static Queue queue(String name, int partitionCount, Map<String, String> configs) {
        Queue queue = new Queue(ClientConfig.of(cluster.bootstrap()), admin, name, partitionCount);
        queue.configure(configs);
        queue.addDeadLetterTopic(true);
        return queue.create(Map.of());
    }

    private static String run(String line) {
        Ran ran = shell.run(line);
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
        return ran.out();
    }

    private static ProducerRecord job(Queue queue, String key, String value) {
        return ProducerRecord.of(queue.name(), key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    private static void send(Queue queue, Stream<ProducerRecord> jobs) {
        try (KqProducer producer = KqProducer.open(queue.client(), ProducerConfig.defaults())) {
            jobs.map(producer::send).toList().forEach(CompletableFuture::join);
        }
    }

    private static KafkaShareConsumer<String, String> kafkaWorker(Queue queue) {
        return kafkaWorker(queue, Map.of());
    }

    private static KafkaShareConsumer<String, String> kafkaWorker(
            Queue queue, Map<String, String> overrides) {
        Map<String, Object> configs = new HashMap<>(overrides);
        configs.put("bootstrap.servers", cluster.bootstrap());
        configs.putIfAbsent("group.id", queue.name());
        configs.put("share.acknowledgement.mode", "explicit");
        var worker =
                new KafkaShareConsumer<>(
                        configs, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(queue.name()));
        return worker;
    }

    @Test
    void aTimeThatCannotBeKeptIsADeadLetterAndARedriveDropsIt() {
        Queue queue = queue("times", 1, Map.of("share.delivery.delay.ms", "0"));
        assertThat(shell.run("echo later | kq produce times --delay 30d").err())
                .contains("No share group")
                .doesNotContain("may never run");
        List<RecordHeader> noon =
                List.of(new RecordHeader("kq.deliver.at", "noon".getBytes(UTF_8)));
        send(
                queue,
                Stream.of(
                        new ProducerRecord(
                                "times", 0, new byte[0], "malformed".getBytes(UTF_8), noon, -1),
                        job(queue, "", "too late").deliverAfter(Duration.ofDays(100))));
        admin.shareGroups()
                .setOffsets("times", Map.of(new TopicPartition("times", 0), 0L), false)
                .join();

        eventually("dead letters without a worker", () -> queue.total(Partition::deadLetters) == 2);
        assertThat(admin.shareGroups().listDeadLetters("times", false, 10, "").join().letters())
                .map(DeadLetter::cause)
                .satisfiesExactly(
                        cause -> assertThat(cause).contains("kq.deliver.at is malformed"),
                        cause -> assertThat(cause).contains("retention.ms"));
        assertThat(run("kq groups --describe --group times"))
                .containsPattern("SCHEDULED\ntimes +times +0 +0 +0 +0 +0 +2 +1\n");

        run("kq dead-letters redrive times");
        try (KqShareConsumer worker = queue.consumer()) {
            assertThat(take(worker, 2))
                    .allMatch(job -> job.record().headers().isEmpty())
                    .map(Queue::text)
                    .containsExactly("malformed", "too late");
        }
    }

    @Test
    void aChosenRetryDelayBlocksOnlyItsKeyUntilItIsEnded() {
        Queue queue = queue("retries", 1, Map.of("share.ordering", "key", LOCK, "600000"));
        send(
                queue,
                Stream.of(job(queue, "a\n", "a1"), job(queue, "a\n", "a2"), job(queue, "b", "b1")));
        try (KqShareConsumer worker = queue.consumer()) {
            take(worker, 1).get(0).retryAfter(Duration.ofHours(1)).join();
            assertThat(take(worker, 1)).map(Queue::text).containsExactly("b1");
            assertThat(run("kq groups --describe --group retries"))
                    .containsPattern("KEY\nretries +0 +1 +0 +a\\?\n");

            run("kq groups --retry-now --group retries");
            Delivery retried = take(worker, 1).get(0);
            assertThat(Queue.text(retried)).isEqualTo("a1");
            retried.reject();
            assertThat(take(worker, 1)).map(Queue::text).containsExactly("a2");
        }
    }

    @Test
    void jobsThatCrashKafkasConsumerOnSeveralBrokersTakeNoOtherWithThem() {
        Queue queue = queue("poison", 3, Map.of("share.delivery.count.limit", "2"));
        queue.produce(6);
        Set<String> poison = Set.of("job-0", "job-1");
        while (workUntilCrash(queue, poison)) {
            assertThat(queue.total(Partition::redeliveries)).isLessThan(100);
        }
        assertThat(admin.shareGroups().listDeadLetters("poison", false, 10, "").join().letters())
                .map(letter ->
                        "job-"
                                + (3 * letter.source().offset()
                                        + letter.source().partition().partition()))
                .containsExactlyInAnyOrderElementsOf(poison);
    }

    /** False if the queue is empty instead. */
    private static boolean workUntilCrash(Queue queue, Set<String> poison) {
        AtomicBoolean crashed = new AtomicBoolean();
        try (var worker = kafkaWorker(queue)) {
            eventually(
                    "a crash or an empty queue",
                    () -> {
                        var jobs = worker.poll(POLL);
                        jobs.forEach(
                                job -> crashed.compareAndSet(false, poison.contains(job.value())));
                        if (crashed.get()) {
                            return true;
                        }
                        jobs.forEach(worker::acknowledge);
                        worker.commitSync();
                        return jobs.isEmpty()
                                && queue.total(Partition::deadLetters) > 0
                                && queue.total(Partition::backlog) == 0;
                    });
        }
        return crashed.get();
    }

    /** Kafka's consumer closes its session at a broker only once its fetch there has ended. */
    @Test
    void aWorkerThatIsClosingAfterACrashDoesNotGetTheLastTrialOfAnotherJob() {
        Queue queue =
                queue("closing", 2, Map.of("share.delivery.count.limit", "2", LOCK, "600000"));
        assertThat(admin.describeTopic(queue.name()).join().partitions())
                .map(partition -> partition.leader())
                .doesNotHaveDuplicates();
        queue.produce(1);
        // Two losses put the good job on trial. The third leaves it one strike.
        for (int loss = 0; loss < 3; loss++) {
            try (var restarted = kafkaWorker(queue)) {
                awaitJob(restarted);
            }
        }
        try (var holder = queue.consumer()) {
            Delivery good = take(holder, 1).get(0);
            byte[] poison = "poison".getBytes(UTF_8);
            var crashing = kafkaWorker(queue, Map.of("fetch.max.wait.ms", "5000"));
            send(queue, Stream.of(new ProducerRecord("closing", 1, poison, poison, List.of(), -1)));
            assertThat(awaitJob(crashing).value()).isEqualTo("poison");

            var closed = CompletableFuture.runAsync(crashing::close);
            eventually("the loss of the poison", () -> queue.total(Partition::inFlight) == 1);
            good.release();
            holder.commit();
            closed.join();
        }
        try (var worker = queue.consumer()) {
            eventually(
                    "an empty queue",
                    () -> {
                        worker.poll(1, Duration.ofSeconds(2)).forEach(Delivery::accept);
                        return queue.total(Partition::backlog) == 0;
                    });
        }
        assertThat(queue.total(Partition::deadLetters)).isZero();
    }

    private static ConsumerRecord<String, String> awaitJob(
            KafkaShareConsumer<String, String> worker) {
        return worker.poll(Duration.ofMinutes(1)).iterator().next();
    }

    @Test
    void noJobWaitsForAWorkerThatIsBusyWithALongOne() {
        Queue queue = queue("busy", 4, Map.of(LOCK, "43200000"));
        queue.produce(1);
        try (var busy = queue.consumer();
                var idle = kafkaWorker(queue)) {
            assertThat(take(busy, 1)).hasSize(1);
            queue.produce(40);
            eventually(
                    "the short jobs",
                    () -> {
                        idle.poll(POLL).forEach(idle::acknowledge);
                        return queue.total(Partition::backlog) == 1;
                    });
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void kafkasConsumerGetsJobsInOrderAndNotEarlyAcrossAKill() {
        new Queue(ClientConfig.of(cluster.bootstrap()), admin, "slow", 1)
                .configure(
                        Map.of(
                                "share.auto.offset.reset",
                                "earliest",
                                "share.ordering",
                                "key",
                                LOCK,
                                "600000"));
        Queue queue =
                queue(
                        "kill",
                        1,
                        Map.of(
                                "share.delivery.delay.ms",
                                "0",
                                "share.ordering",
                                "key",
                                LOCK,
                                "15000"));
        Instant due = Instant.ofEpochMilli(Clock.system().epochMillis() + 4_000);
        send(
                queue,
                IntStream.range(0, 200)
                        .mapToObj(i ->
                                job(queue, "key-" + i % 10, "")
                                        .deliverAt(i == 150 ? due : Instant.EPOCH)));
        List<ConsumerRecord<String, String>> runs = new ArrayList<>();
        var worker = kafkaWorker(queue);
        try {
            eventually("the first jobs", () -> work(worker, runs, due) >= 50);
            killLeaderBesideRunningJobs(queue);
            eventually("all jobs", () -> work(worker, runs, due) == 200);
        } finally {
            worker.close(Duration.ofSeconds(1));
        }
        assertThat(runs.stream().collect(Collectors.groupingBy(ConsumerRecord::key)).values())
                .hasSize(10)
                .allSatisfy(ofKey -> assertThat(ofKey).map(ConsumerRecord::offset).isSorted());
    }

    /** In a second group, two workers keep their jobs' keys across the kill. */
    private static void killLeaderBesideRunningJobs(Queue queue) {
        ShareConfig config = ShareConfig.of("slow", queue.name());
        var kafka = kafkaWorker(queue, Map.of("group.id", "slow"));
        try (var grpc = KqShareConsumer.open(queue.client(), config);
                var other = KqShareConsumer.open(queue.client(), config)) {
            Delivery first = take(grpc, 1).get(0);
            ConsumerRecord<String, String> second = awaitJob(kafka);

            cluster.node(admin.describeTopic(queue.name()).join().partitions().get(0).leader())
                    .kill();

            for (int i = 0; i < 20; i++) {
                Delivery job = take(other, 1).get(0);
                assertThat(job.record().offset() % 10).isNotIn(0L, 1L);
                job.accept();
            }
            first.accept();
            // Or the other worker could use up the remaining keys meanwhile.
            grpc.commit();
            Delivery next = take(other, 1).get(0);
            while (next.record().offset() % 10 > 1) {
                next.accept();
                next = take(other, 1).get(0);
            }
            assertThat(next.record().offset()).isEqualTo(10);
            kafka.acknowledge(second);
            List<Long> offsets = new ArrayList<>();
            // Or the Kafka consumer would get its job again only 30 s after the failure.
            assertThat(admin.shareGroups().endBackoffs("slow").join()).isPositive();
            eventually(
                    "the next job of the Kafka consumer's key",
                    () -> accept(kafka, offsets).contains(11L));
            assertThat(offsets).containsSubsequence(1L, 11L);
        } finally {
            kafka.close(Duration.ZERO);
        }
    }

    /** Adds the offsets of one poll to {@code offsets}, and returns that. */
    private static List<Long> accept(
            KafkaShareConsumer<String, String> worker, List<Long> offsets) {
        for (ConsumerRecord<String, String> job : worker.poll(POLL)) {
            worker.acknowledge(job);
            offsets.add(job.offset());
        }
        return offsets;
    }

    /** Every seventh job fails once. Returns how many different jobs have run. */
    private static long work(
            KafkaShareConsumer<String, String> worker,
            List<ConsumerRecord<String, String>> runs,
            Instant due) {
        var jobs = worker.poll(POLL);
        for (ConsumerRecord<String, String> job : jobs) {
            assertThat(job.offset() == 150 && Clock.system().epochMillis() < due.toEpochMilli())
                    .as("early")
                    .isFalse();
            runs.add(job);
            boolean fails = job.offset() % 7 == 0 && job.deliveryCount().orElseThrow() == 1;
            worker.acknowledge(job, fails ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
        }
        return runs.stream().map(ConsumerRecord::offset).distinct().count();
    }
}
