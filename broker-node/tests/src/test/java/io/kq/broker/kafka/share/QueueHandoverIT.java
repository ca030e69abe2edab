package io.kq.broker.kafka.share;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.share.JobWorkers.Client;
import io.kq.broker.kafka.share.JobWorkers.Run;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.runtime.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Ordered keys with locks of ten minutes go on after planned leader changes. It prints how long the
 * slowest key took. The system property kq.job.ms sets the length of a job.
 */
@Tag("rotation")
class QueueHandoverIT {

    private static final int KEYS = 20;
    private static final int LARGE_JOB_BYTES = 500_000;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration JOB = Duration.ofMillis(Integer.getInteger("kq.job.ms", 200));

    @TempDir private static Path directory;
    private static KafkaCluster cluster;

    @BeforeAll
    static void start() {
        cluster =
                KafkaCluster.start(
                        directory,
                        3,
                        "share.coordinator.state.topic.num.partitions=3",
                        "log.retention.check.interval.ms=200",
                        "log.cleaner.backoff.ms=200",
                        "drain.timeout=30s");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void keysGoOnInOrderAndNeverOverlap(Client client) throws Exception {
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrapServers()));
                Admin kafkaAdmin = cluster.admin()) {
            JobQueue queue =
                    new JobQueue(cluster, admin, "jobs-" + client)
                            .configureGroup(
                                    "share.ordering=key", "share.record.lock.duration.ms=600000")
                            .create(3);
            try (var producer = cluster.producer(Map.of())) {
                for (int i = 0; i < KEYS * 200_000 / JOB.toMillis(); i++) {
                    var _ = producer.send(queue.job("key-" + i % KEYS, 1, 0));
                }
            }
            JobWorkers workers = new JobWorkers(queue, client, 6, JOB);
            try (workers) {
                awaitEveryKey(workers, client + ", start", () -> {});
                awaitEveryKey(workers, client + ", no change", () -> {});
                for (int i = 0; i < 2; i++) {
                    Set<TopicPartition> moved = preferFollowers(kafkaAdmin, queue.name());
                    awaitEveryKey(
                            workers,
                            client + ", preferred election",
                            () ->
                                    kafkaAdmin
                                            .electLeaders(ElectionType.PREFERRED, moved)
                                            .partitions()
                                            .toCompletionStage()
                                            .toCompletableFuture()
                                            .join());
                }
                awaitEveryKey(workers, client + ", node stopped", () -> cluster.stopNode(2));
                cluster.startNode(2);
            }
            byKey(workers).forEach(QueueHandoverIT::assertSequential);
            long repeated =
                    byKey(workers).stream()
                            .mapToLong(runs ->
                                    runs.size() - runs.stream().map(Run::offset).distinct().count())
                            .sum();
            System.out.println(
                    client
                            + ": "
                            + repeated
                            + " of "
                            + workers.runs().size()
                            + " runs were repetitions");
        }
    }

    /**
     * Kafka's consumer merges the buffered responses of two leaders, and drops the acknowledgements
     * of both because the first has been replaced.
     */
    @Test
    void aJobIsRepeatedIfItsAcknowledgementWasMeantForTheFormerLeader() throws Exception {
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrapServers()));
                Admin kafkaAdmin = cluster.admin();
                var producer = cluster.producer(Map.of())) {
            JobQueue queue =
                    new JobQueue(cluster, admin, "merged")
                            .configureGroup(
                                    "share.ordering=key", "share.record.lock.duration.ms=600000")
                            .create(1);
            try (var consumer = JobWorkers.kafkaConsumer(queue)) {
                producer.send(queue.job("a", 1, 0)).get();
                eventually("the first job", () -> !consumer.poll(POLL).isEmpty());
                long responses = JobWorkers.total(consumer.metrics(), "fetch-total");
                assertThat(consumer.poll(Duration.ZERO)).isEmpty();
                // The job's response may not be counted yet, and a further fetch may be in flight.
                eventually(
                        "a buffered response to the acknowledgement",
                        () -> JobWorkers.total(consumer.metrics(), "fetch-total") > responses + 2);

                kafkaAdmin
                        .electLeaders(
                                ElectionType.PREFERRED, preferFollowers(kafkaAdmin, queue.name()))
                        .partitions()
                        .get();
                producer.send(queue.job("a", LARGE_JOB_BYTES, 0)).get();
                eventually(
                        "a buffered job of the new leader",
                        () ->
                                JobWorkers.total(consumer.metrics(), "incoming-byte-total")
                                        > LARGE_JOB_BYTES);
                producer.send(queue.job("a", 1, 0)).get();
                producer.send(queue.job("b", 1, 0)).get();
                producer.send(queue.job("b", 1, 0)).get();

                List<Long> offsets = new ArrayList<>();
                eventually(
                        "the next job of the key",
                        () -> {
                            consumer.poll(POLL).forEach(job -> offsets.add(job.offset()));
                            return offsets.contains(2L);
                        });
                assertThat(offsets).filteredOn(offset -> offset <= 2).startsWith(1L).isSorted();
            }
        }
    }

    @Test
    void followersAndNewLeadersKeepScheduledJobs() throws Exception {
        String[] configs = {
            "cleanup.policy=compact,delete", "retention.ms=1000", "segment.bytes=4096"
        };
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrapServers()));
                Admin kafkaAdmin = cluster.admin();
                var producer = cluster.producer(Map.of())) {
            JobQueue queue =
                    new JobQueue(cluster, admin, "held")
                            .configureGroup("share.delivery.delay.ms=0")
                            .create(1, configs)
                            .subscribe();
            JobQueue unrelated = new JobQueue(cluster, admin, "unrelated").create(1, configs);
            for (int round = 1; round <= 2; round++) {
                for (int i = 0; i < 3; i++) {
                    producer.send(queue.job("same", 3_000, Clock.system().epochMillis() + 2_000))
                            .get();
                }
                long offset = producer.send(unrelated.job("other", 1, 0)).get().offset();
                TopicPartition partition = new TopicPartition(unrelated.name(), 0);
                eventually(
                        "retention of another topic",
                        () ->
                                kafkaAdmin
                                                .listOffsets(
                                                        Map.of(partition, OffsetSpec.earliest()))
                                                .partitionResult(partition)
                                                .get()
                                                .offset()
                                        > offset);
                kafkaAdmin
                        .electLeaders(
                                ElectionType.PREFERRED, preferFollowers(kafkaAdmin, queue.name()))
                        .partitions()
                        .get();
            }
            try (JobWorkers workers = new JobWorkers(queue, Client.GRPC, 1, Duration.ZERO)) {
                eventually("all jobs", () -> workers.offsets().size() == 6);
            }
        }
    }

    private static Set<TopicPartition> preferFollowers(Admin admin, String topic) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        for (var partition :
                requireNonNull(
                                admin.describeTopics(List.of(topic))
                                        .allTopicNames()
                                        .get()
                                        .get(topic))
                        .partitions()) {
            int leader = partition.leader().id();
            orders.put(
                    new TopicPartition(topic, partition.partition()),
                    Optional.of(
                            new NewPartitionReassignment(
                                    List.of((leader + 1) % 3, (leader + 2) % 3, leader))));
        }
        admin.alterPartitionReassignments(orders).all().get();
        return orders.keySet();
    }

    /** Of three jobs that start after the change, the last is neither buffered nor repeated. */
    private static void awaitEveryKey(JobWorkers workers, String event, Runnable change) {
        long beforeNanos = Clock.system().nanoTime();
        change.run();
        long afterNanos = Clock.system().nanoTime();
        eventually(
                "jobs of every key: " + event,
                () ->
                        byKey(workers).stream()
                                        .filter(runs ->
                                                runs.stream()
                                                                .filter(run ->
                                                                        run.startNanos()
                                                                                > afterNanos)
                                                                .count()
                                                        >= 3)
                                        .count()
                                == KEYS);
        long pauseNanos = 0;
        for (List<Run> runs : byKey(workers)) {
            long endNanos = beforeNanos;
            for (Run run : runs) {
                pauseNanos = Math.max(pauseNanos, run.startNanos() - endNanos);
                endNanos = Math.max(endNanos, run.endNanos());
            }
        }
        System.out.println(event + ": a key paused for up to " + pauseNanos / 1_000_000 + " ms");
    }

    private static Collection<List<Run>> byKey(JobWorkers workers) {
        return workers.runs().stream().collect(Collectors.groupingBy(Run::key)).values();
    }

    private static void assertSequential(List<Run> runs) {
        assertThat(runs).map(Run::offset).isSorted();
        for (int i = 1; i < runs.size(); i++) {
            assertThat(runs.get(i).startNanos())
                    .as("the start of " + runs.get(i))
                    .isGreaterThanOrEqualTo(runs.get(i - 1).endNanos());
        }
    }
}
