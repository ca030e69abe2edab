package io.kq.broker.kafka.share;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.share.JobWorkers.Client;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.ConfigResource;
import io.kq.runtime.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether a job is kept depends on the topic's present configs, not on those at its append. */
@Tag("slow")
class LateHoldsIT {

    private static final String HOLD = "share.retention.hold.ms";
    private static final String DELAYS = "share.delivery.delay.ms=0";

    /** A record of this size fills a segment. */
    private static final int LARGE = 3_000;

    @TempDir private static Path directory;
    private static KafkaCluster cluster;
    private static KqAdmin admin;
    private static Admin kafkaAdmin;
    private static KafkaProducer<byte[], byte[]> producer;

    @BeforeAll
    static void start() {
        cluster =
                KafkaCluster.start(
                        directory,
                        1,
                        "log.retention.check.interval.ms=100",
                        "share.coordinator.state.topic.num.partitions=1");
        admin = KqAdmin.open(ClientConfig.of(cluster.bootstrapServers()));
        kafkaAdmin = cluster.admin();
        producer = cluster.producer(Map.of());
    }

    @AfterAll
    static void stop() {
        producer.close();
        kafkaAdmin.close();
        admin.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobThatWasSentWithoutAHoldIsKeptOnceThereIsOne(boolean skipped) throws Exception {
        JobQueue queue =
                new JobQueue(cluster, admin, "late-" + skipped)
                        .create(1, HOLD + "=-1", "segment.bytes=4096");
        schedule(queue);
        if (skipped) {
            queue.configure(ConfigResource.group(queue.name()), DELAYS);
            try (JobWorkers workers = new JobWorkers(queue, Client.GRPC, 1, Duration.ZERO)) {
                eventually(
                        "a worker that started at latest",
                        () -> {
                            producer.send(queue.job("probe", LARGE, 0)).get();
                            return !workers.offsets().isEmpty();
                        });
            }
        }

        queue.configure(ConfigResource.topic(queue.name()), HOLD + "=1000", "retention.ms=100");

        assertThat(startAfterRetention(queue)).isZero();
    }

    @Test
    void aTopicWithoutAHoldKeepsNoJob() throws Exception {
        JobQueue queue =
                new JobQueue(cluster, admin, "no-queue")
                        .create(1, HOLD + "=-1", "retention.ms=100");

        schedule(queue);

        eventually("the deletion", () -> start(queue) == 1);
    }

    @Test
    void aDeadLetterTopicKeepsTheJobOfAProducer() throws Exception {
        JobQueue queue =
                new JobQueue(cluster, admin, "dlq.also-jobs")
                        .create(1, "errors.deadletterqueue.group.enable=true", "retention.ms=100");

        schedule(queue);

        assertThat(startAfterRetention(queue)).isZero();
    }

    private static void schedule(JobQueue queue) throws Exception {
        producer.send(queue.job("reminder", LARGE, Clock.system().epochMillis() + 3_600_000)).get();
    }

    /** The log start offset once retention has emptied a topic that expires later. */
    private static long startAfterRetention(JobQueue queue) throws Exception {
        JobQueue later =
                new JobQueue(cluster, admin, "after-" + queue.name())
                        .create(1, "retention.ms=1000");
        producer.send(later.job("plain", 1, 0)).get();
        eventually("retention of another topic", () -> start(later) == 1);
        return start(queue);
    }

    private static long start(JobQueue queue) throws Exception {
        TopicPartition partition = new TopicPartition(queue.name(), 0);
        return kafkaAdmin
                .listOffsets(Map.of(partition, OffsetSpec.earliest()))
                .partitionResult(partition)
                .get()
                .offset();
    }
}
