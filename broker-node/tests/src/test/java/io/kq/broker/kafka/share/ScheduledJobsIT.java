package io.kq.broker.kafka.share;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.kq.broker.kafka.share.JobWorkers.Client;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.rpc.PackedProduce;
import io.kq.broker.share.QueueHolds;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.KqShareConsumer;
import io.kq.client.ProducerConfig;
import io.kq.client.admin.ConfigResource;
import io.kq.client.admin.SchedulingLimits;
import io.kq.client.admin.TopicRestore;
import io.kq.client.share.ShareConfig;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scheduled jobs beside retention, compaction and an object store, on one node. */
@Tag("slow")
class ScheduledJobsIT {

    private static final String DELAYS = "share.delivery.delay.ms=0";
    private static final String SMALL_SEGMENTS = "segment.bytes=4096";
    private static final String TIERED = "remote.storage.enable=true";

    /** A job of this size fills a segment. */
    private static final int LARGE = 3_000;

    @TempDir private static Path directory;
    private static KafkaCluster cluster;
    private static KqAdmin admin;
    private static Admin kafkaAdmin;
    private static KafkaProducer<byte[], byte[]> producer;

    @BeforeAll
    static void start() throws IOException {
        cluster =
                KafkaCluster.start(
                        directory,
                        1,
                        "remote.storage.url="
                                + Files.createDirectory(directory.resolve("store")).toUri(),
                        "remote.upload.interval=100ms",
                        "log.retention.check.interval.ms=100",
                        "log.cleaner.backoff.ms=100",
                        "share.coordinator.state.topic.num.partitions=1",
                        "errors.deadletterqueue.auto.create.topics.enable=true");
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

    private static JobQueue queue(String name) {
        return new JobQueue(cluster, admin, name).configureGroup(DELAYS);
    }

    private static long inMillis(long millis) {
        return Clock.system().epochMillis() + millis;
    }

    private static void send(JobQueue queue, String key, long dueMillis) throws Exception {
        producer.send(queue.job(key, LARGE, dueMillis)).get();
    }

    private static long offset(JobQueue queue, OffsetSpec spec) throws Exception {
        TopicPartition partition = new TopicPartition(queue.name(), 0);
        return kafkaAdmin
                .listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }

    @Test
    void retentionAndCompactionWaitForScheduledJobs() throws Exception {
        JobQueue lowered = queue("lowered").create(1).subscribe();
        List<JobQueue> expiring =
                List.of(
                        lowered,
                        queue("short").create(1, "retention.ms=100").subscribe(),
                        queue("no-worker").create(1, "retention.ms=100"),
                        queue("tiered")
                                .create(1, TIERED, SMALL_SEGMENTS, "retention.ms=100")
                                .subscribe());
        List<JobQueue> queues = new ArrayList<>(expiring);
        queues.add(
                queue("compacted-no-worker").create(1, "cleanup.policy=compact", SMALL_SEGMENTS));
        queues.add(
                queue("compacted").create(1, "cleanup.policy=compact", SMALL_SEGMENTS).subscribe());
        for (JobQueue queue : queues) {
            for (int i = 0; i < 3; i++) {
                send(queue, "same", inMillis(2_000));
            }
        }
        lowered.configure(ConfigResource.topic("lowered"), "retention.ms=100");
        awaitRetention("unrelated");
        for (JobQueue queue : queues) {
            assertThat(offset(queue, OffsetSpec.earliest())).as(queue.name()).isZero();
        }
        eventually("the note", () -> lowered.findings().equals(List.of("retention_held")));

        for (JobQueue queue : queues) {
            Client client = queues.indexOf(queue) % 2 == 0 ? Client.KAFKA : Client.GRPC;
            try (JobWorkers workers = new JobWorkers(queue, client, 1, Duration.ZERO)) {
                eventually("the jobs of " + queue.name(), () -> workers.offsets().size() == 3);
                if (expiring.contains(queue)) {
                    eventually("their deletion", () -> offset(queue, OffsetSpec.earliest()) == 3);
                }
            }
        }
    }

    @Test
    void withoutAHoldHealthWarnsAndTheLimitCountsFromTheTimestamp() throws Exception {
        JobQueue queue = queue("unheld").create(1).subscribe();
        assertThat(admin.shareGroups().schedulingLimits("unheld").join())
                .isEqualTo(new SchedulingLimits(Optional.empty(), true, false, false));
        queue.configure(ConfigResource.allBrokers(), QueueHolds.SETTING + "=-1");
        try {
            long dayMillis = Duration.ofDays(1).toMillis();
            var job = queue.job("reminder", 1, inMillis(4 * dayMillis));
            var old =
                    new ProducerRecord<>(
                            "unheld",
                            0,
                            inMillis(-4 * dayMillis),
                            job.key(),
                            job.value(),
                            job.headers());
            producer.send(old).get();
            admin.shareGroups().describe("unheld").join();
            eventually("the warning", () -> queue.findings().contains("jobs_at_risk"));

            queue.configureGroup("errors.deadletterqueue.topic.name=dlq.unheld");
            producer.send(old).get();
            eventually(
                    "a dead letter",
                    () ->
                            admin.shareGroups()
                                            .describe("unheld")
                                            .join()
                                            .partitions()
                                            .get(0)
                                            .deadLetters()
                                    == 1);
        } finally {
            admin.alterConfigs(
                            ConfigResource.allBrokers(),
                            Map.of(QueueHolds.SETTING, Optional.empty()),
                            false)
                    .join();
        }
        eventually("no warning", () -> queue.findings().isEmpty());
        assertThat(admin.shareGroups().schedulingLimits("unheld").join().delayMax())
                .contains(Duration.ofDays(97));
    }

    /** Returns after retention has run for a topic that expires later than those before. */
    private static void awaitRetention(String name) throws Exception {
        JobQueue later = new JobQueue(cluster, admin, name).create(1, "retention.ms=1000");
        send(later, "", 0);
        eventually("retention of another topic", () -> offset(later, OffsetSpec.earliest()) == 1);
    }

    @Test
    void jobsOutliveTheDelayConfigUntilTheOffsetsAreDeleted() throws Exception {
        JobQueue queue =
                queue("undelayed")
                        .configureGroup("share.delivery.delay.ms=3600000")
                        .create(1)
                        .subscribe();
        send(queue, "reminder", 0);
        admin.shareGroups().describe(queue.name()).join();

        admin.alterConfigs(
                        ConfigResource.group(queue.name()),
                        Map.of("share.delivery.delay.ms", Optional.empty()),
                        false)
                .join();
        queue.configure(ConfigResource.topic(queue.name()), "retention.ms=100");
        awaitRetention("after-undelayed");
        assertThat(offset(queue, OffsetSpec.earliest())).isZero();
        assertThat(admin.describeHolds("undelayed").join())
                .singleElement()
                .satisfies(hold -> {
                    assertThat(hold.kind() + " " + hold.name()).isEqualTo("share_group undelayed");
                    assertThat(hold.offset()).hasValue(0);
                    assertThat(hold.bytes()).isBetween((long) LARGE, LARGE + 200L);
                    assertThat(hold.release())
                            .isEqualTo(
                                    "kq groups --delete-offsets --group undelayed --topic"
                                            + " undelayed");
                });

        kafkaAdmin.deleteShareGroupOffsets(queue.name(), Set.of(queue.name())).all().get();
        eventually("the deletion", () -> offset(queue, OffsetSpec.earliest()) == 1);
    }

    @Test
    void deletingTheOffsetsOfAGroupThatHasJustClaimedAJobEndsTheHold() throws Exception {
        JobQueue queue = queue("claimed").create(1, "retention.ms=100");
        send(queue, "reminder", inMillis(3_600_000));
        awaitRetention("before-the-claim");
        queue.subscribe();
        awaitRetention("after-the-claim");
        assertThat(offset(queue, OffsetSpec.earliest())).isZero();

        kafkaAdmin.deleteShareGroupOffsets(queue.name(), Set.of(queue.name())).all().get();

        eventually("the deletion", () -> offset(queue, OffsetSpec.earliest()) == 1);
    }

    /** A queue whose group has the default {@code share.auto.offset.reset}. */
    private static JobQueue latestQueue(String name) {
        return new JobQueue(cluster, admin, name).configure(ConfigResource.group(name), DELAYS);
    }

    /** The offsets that a group receives until it has accepted a record that is sent meanwhile. */
    private static List<Long> joinLate(JobQueue queue, String group) throws Exception {
        long end = offset(queue, OffsetSpec.latest());
        List<Long> offsets = new ArrayList<>();
        try (KqShareConsumer consumer =
                KqShareConsumer.open(
                        ClientConfig.of(cluster.bootstrapServers()),
                        ShareConfig.of(group, queue.name()))) {
            eventually(
                    "a new record for " + group,
                    () -> {
                        send(queue, "probe", 0);
                        for (var job : consumer.poll(Duration.ofMillis(200))) {
                            offsets.add(job.record().offset());
                            job.accept();
                        }
                        return offsets.stream().anyMatch(offset -> offset >= end);
                    });
        }
        return offsets.stream().filter(offset -> offset < end).toList();
    }

    @ParameterizedTest
    @EnumSource
    void theFirstGroupAtLatestRunsEarlierJobsButNoOtherRecords(Client client) throws Exception {
        JobQueue queue = latestQueue("latest-" + client).create(1, SMALL_SEGMENTS);
        for (long dueMillis : List.of(0L, inMillis(-1_000), 0L, inMillis(1_500), 0L)) {
            send(queue, "before", dueMillis);
        }

        try (JobWorkers workers = new JobWorkers(queue, client, 1, Duration.ZERO)) {
            eventually("both jobs", () -> workers.offsets().size() >= 2);
            send(queue, "after", 0);
            eventually("the new record", () -> workers.offsets().contains(5L));
            assertThat(workers.offsets()).containsExactly(1L, 3L, 5L);

            assertThat(joinLate(queue, latestQueue("second-at-" + client).name())).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"retention.ms=100", "cleanup.policy=compact"})
    void jobsThatAGroupSkippedBeforeItHadDelaysStayUnclaimed(String cleanup) throws Exception {
        String name = "skipped-" + cleanup.substring(0, 5);
        JobQueue queue = new JobQueue(cluster, admin, name).create(1, SMALL_SEGMENTS);
        send(queue, "probe", 0);
        send(queue, "probe", 0);
        send(queue, "probe", inMillis(3_600_000));
        assertThat(joinLate(queue, name)).isEmpty();

        latestQueue(name).configure(ConfigResource.topic(name), cleanup);
        send(queue, "probe", 0);
        eventually("the hold", () -> holdersOf(queue).contains("unclaimed_jobs"));
        eventually("the first record goes", () -> offset(queue, OffsetSpec.forTimestamp(0)) > 0);
        awaitRetention("after-" + name);
        assertThat(offset(queue, OffsetSpec.forTimestamp(0))).isLessThanOrEqualTo(2);
        assertThat(admin.describeHolds(name).join())
                .anySatisfy(hold -> assertThat(hold.offset()).hasValue(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void skippedJobsStayUnclaimedInARestoredTopic(boolean delaysFirst) throws Exception {
        String name = "restored-" + delaysFirst;
        JobQueue queue = new JobQueue(cluster, admin, name).create(1, TIERED, SMALL_SEGMENTS);
        send(queue, "reminder", inMillis(-1_000));
        assertThat(joinLate(queue, name)).isEmpty();
        if (delaysFirst) {
            latestQueue(name);
        }

        admin.deleteTopic(name).join();
        admin.deletedTopics().restore(TopicRestore.of(name)).join();
        latestQueue(name).configure(ConfigResource.topic(name), "retention.ms=100");
        awaitRetention("after-" + name);

        assertThat(offset(queue, OffsetSpec.earliest())).isZero();
        eventually("the hold", () -> holdersOf(queue).contains("unclaimed_jobs"));

        queue.subscribe();
        long end = offset(queue, OffsetSpec.latest());
        try (JobWorkers workers = new JobWorkers(queue, Client.GRPC, 1, Duration.ZERO)) {
            eventually("the job", () -> workers.offsets().contains(0L));
            eventually("the deletion", () -> offset(queue, OffsetSpec.earliest()) == end);
        }
    }

    @Test
    void aRestoredTopicKeepsTheJobsThatItsOriginalDidNotHold() throws Exception {
        String hold = "share.retention.hold.ms";
        JobQueue queue =
                new JobQueue(cluster, admin, "unrecorded")
                        .create(1, TIERED, SMALL_SEGMENTS, hold + "=-1");
        send(queue, "plain", 0);
        send(queue, "reminder", inMillis(-Duration.ofDays(30).toMillis()));
        admin.deleteTopic(queue.name()).join();
        admin.deletedTopics().restore(TopicRestore.of(queue.name())).join();

        ConfigResource topic = ConfigResource.topic(queue.name());
        queue.configure(topic, hold + "=1000", "retention.ms=100");
        eventually("the hold", () -> holdersOf(queue).contains("unclaimed_jobs"));
        assertThat(offset(queue, OffsetSpec.earliest())).isLessThanOrEqualTo(1);

        eventually(
                "its record",
                () ->
                        describedConfigs(queue)
                                .getOrDefault("share.retention.holders", "")
                                .contains("strict=true"));
        queue.configure(topic, "share.retention.holders=none");
        eventually("the deletion", () -> offset(queue, OffsetSpec.earliest()) == 2);
    }

    @Test
    void deletingTheLastGroupGivesUpOnlyEarlierJobs() throws Exception {
        JobQueue queue = latestQueue("deleted").create(1, SMALL_SEGMENTS).subscribe();
        send(queue, "given-up", inMillis(-1_000));
        queue.configure(ConfigResource.group(queue.name()), DELAYS);

        admin.deleteGroup(queue.name()).join();
        send(queue, "kept", inMillis(-1_000));
        queue.configure(ConfigResource.topic(queue.name()), "retention.ms=100");
        eventually("the deletion", () -> offset(queue, OffsetSpec.earliest()) > 0);
        awaitRetention("after-deleted");
        assertThat(offset(queue, OffsetSpec.earliest())).isEqualTo(1);

        queue.configure(ConfigResource.topic(queue.name()), "retention.ms=-1");
        assertThat(joinLate(queue, latestQueue("successor").name())).containsExactly(1L);
    }

    @Test
    void aReleasedJobIsNotRevivedByALaterOne() throws Exception {
        JobQueue queue = latestQueue("released").create(1);
        send(queue, "given-up", inMillis(-1_000));
        queue.configure(ConfigResource.topic(queue.name()), "share.retention.holders=none");
        send(queue, "kept", inMillis(-1_000));

        assertThat(joinLate(queue, queue.name())).containsExactly(1L);
    }

    @Test
    void toolsThatWriteBackDescribedConfigsNeitherCopyNorEndAHold() throws Exception {
        JobQueue queue = queue("described").create(1, "retention.ms=100").subscribe();
        send(queue, "given-up", inMillis(3_600_000));
        queue.configureGroup(DELAYS);
        Map<String, String> held = describedConfigs(queue);
        assertThat(held.get("share.retention.holders")).contains("group=described");

        kafkaAdmin
                .createTopics(List.of(new NewTopic("described-copy", 1, (short) 1).configs(held)))
                .all()
                .get();
        JobQueue copy = new JobQueue(cluster, admin, "described-copy");
        send(copy, "plain", 0);
        eventually("retention in the copy", () -> offset(copy, OffsetSpec.earliest()) == 1);

        admin.deleteGroup(queue.name()).join();
        eventually("the deletion", () -> offset(queue, OffsetSpec.earliest()) == 1);
        Map<String, String> released = describedConfigs(queue);
        send(queue, "kept", inMillis(3_600_000));
        ConfigResource topic = ConfigResource.topic(queue.name());
        for (Map<String, String> stale : List.of(held, released)) {
            Map<String, Optional<String>> changes = new HashMap<>();
            stale.forEach((key, value) -> changes.put(key, Optional.of(value)));
            admin.alterConfigs(topic, changes, false).join();
        }
        admin.alterConfigs(topic, Map.of("share.retention.holders", Optional.empty()), false)
                .join();
        awaitRetention("after-described");
        assertThat(offset(queue, OffsetSpec.earliest())).isEqualTo(1);
    }

    private static Map<String, String> describedConfigs(JobQueue queue) throws Exception {
        var topic =
                new org.apache.kafka.common.config.ConfigResource(
                        org.apache.kafka.common.config.ConfigResource.Type.TOPIC, queue.name());
        return kafkaAdmin.describeConfigs(List.of(topic)).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    /** The job lies behind more records than a sample of the log would cover. */
    @ParameterizedTest
    @EnumSource
    void aJobWaitsInATopicThatItsGroupHasYetToRead(Client client) throws Exception {
        queue("first-" + client).create(1).subscribe();
        JobQueue second =
                new JobQueue(cluster, admin, "second-" + client).create(1, "segment.bytes=1000000");
        for (int i = 0; i < 20; i++) {
            producer.send(second.job("plain", 500_000, 0)).get();
        }
        if (client == Client.KAFKA) {
            send(second, "reminder", inMillis(3_600_000));
        } else {
            try (KqProducer grpc =
                    KqProducer.open(
                            ClientConfig.of(cluster.bootstrapServers()),
                            ProducerConfig.defaults())) {
                grpc.send(
                                io.kq.client.ProducerRecord.of(second.name(), new byte[LARGE])
                                        .deliverAfter(Duration.ofHours(1)))
                        .join();
            }
        }

        ConfigResource topic = ConfigResource.topic(second.name());
        second.configure(topic, "retention.ms=100");
        eventually(
                "the deletion of plain records", () -> offset(second, OffsetSpec.earliest()) > 0);
        awaitRetention("after-second-" + client);
        assertThat(offset(second, OffsetSpec.earliest())).isLessThanOrEqualTo(20);

        second.configure(topic, "share.retention.holders=none");
        eventually("the release", () -> offset(second, OffsetSpec.earliest()) == 21);
    }

    private static List<String> holdersOf(JobQueue queue) {
        return admin.describeHolds(queue.name()).join().stream().map(hold -> hold.kind()).toList();
    }

    @Test
    void compactionWaitsForAnUnclaimedJobUntilItIsReleased() throws Exception {
        JobQueue queue =
                new JobQueue(cluster, admin, "compacted-unclaimed")
                        .create(1, "cleanup.policy=compact", SMALL_SEGMENTS);
        send(queue, "same", inMillis(3_600_000));
        for (int i = 0; i < 3; i++) {
            send(queue, "same", 0);
        }
        eventually("the hold", () -> holdersOf(queue).equals(List.of("unclaimed_jobs")));
        assertThat(offset(queue, OffsetSpec.forTimestamp(0))).isZero();

        queue.configure(ConfigResource.topic(queue.name()), "share.retention.holders=none");
        eventually("compaction", () -> offset(queue, OffsetSpec.forTimestamp(0)) > 0);
    }

    @Test
    void anOverdueUnclaimedJobStopsWritesAtTheSizeLimitUntilItIsReleased() throws Exception {
        JobQueue queue =
                new JobQueue(cluster, admin, "overdue")
                        .create(1, SMALL_SEGMENTS, "retention.bytes=8000");
        assertThat(admin.shareGroups().schedulingLimits(queue.name()).join())
                .isEqualTo(new SchedulingLimits(Optional.empty(), false, false, false));
        send(queue, "reminder", inMillis(-Duration.ofDays(30).toMillis()));
        eventually("a rejected write", () -> !isAccepted(queue));
        assertThat(offset(queue, OffsetSpec.earliest())).isZero();
        eventually(
                "the warning with its remedy",
                () ->
                        admin.healthReport().join().findings().stream()
                                .anyMatch(finding ->
                                        finding.code().equals("jobs_fill_partition")
                                                && finding.toString()
                                                        .contains("share.retention.holders=none")));

        queue.configure(ConfigResource.topic(queue.name()), "share.retention.holders=none");
        eventually("the deletion", () -> offset(queue, OffsetSpec.earliest()) > 0);
        eventually("an accepted write", () -> isAccepted(queue));
    }

    /** The large batches are too large to decompress on an event loop. */
    @ParameterizedTest
    @ValueSource(ints = {LARGE, 2_000_000})
    void aTopicRecordsAJobFromAGrpcStubBeforeItIsAcknowledged(int valueBytes) {
        String topic = new JobQueue(cluster, admin, "stub-" + valueBytes).create(1).name();
        ManagedChannel channel =
                ManagedChannelBuilder.forTarget(cluster.bootstrapServers()).usePlaintext().build();
        try {
            for (String header : List.of("other", DeliveryTime.HEADER)) {
                RecordBatchBuilder batch = new RecordBatchBuilder(0);
                byte[] time = DeliveryTime.format(inMillis(3_600_000));
                batch.append(
                        inMillis(0),
                        null,
                        new byte[valueBytes],
                        List.of(new BatchRecord.Header(header, time)));
                PackedProduce.send(
                                channel,
                                new io.kq.protocol.TopicPartition(topic, 0),
                                batch.build(CompressionCodec.GZIP),
                                Duration.ofSeconds(30))
                        .join();

                assertThat(
                                admin.describeConfigs(ConfigResource.topic(topic))
                                        .join()
                                        .toString()
                                        .contains("origin="))
                        .isEqualTo(header.equals(DeliveryTime.HEADER));
            }
        } finally {
            channel.shutdownNow();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSizeLimitRejectsWritesUntilADeadLetterCanSaveTheJob(boolean tiered) throws Exception {
        String name = "sized-" + tiered;
        JobQueue queue =
                queue(name)
                        .create(
                                1,
                                SMALL_SEGMENTS,
                                "retention.bytes=8000",
                                "remote.storage.enable=" + tiered)
                        .subscribe();
        send(queue, "reminder", inMillis(3_600_000));
        admin.shareGroups().describe(name).join();
        eventually("a rejected write", () -> !isAccepted(queue));
        eventually("the warning", () -> queue.findings().contains("jobs_fill_partition"));
        assertThat(offset(queue, OffsetSpec.earliest())).isZero();

        queue.configureGroup("errors.deadletterqueue.topic.name=dlq." + name);
        eventually("an accepted write", () -> isAccepted(queue));
        eventually(
                "the deletion",
                () -> {
                    send(queue, "other", 0);
                    return offset(queue, OffsetSpec.earliest()) > 0;
                });

        var letter =
                admin.shareGroups().listDeadLetters(name, false, 1, "").join().letters().get(0);
        assertThat(letter.source().offset()).isZero();
        assertThat(letter.original().orElseThrow().value())
                .isEqualTo(queue.job("reminder", LARGE, 0).value());
    }

    private static boolean isAccepted(JobQueue queue) throws Exception {
        try {
            send(queue, "other", 0);
            return true;
        } catch (ExecutionException rejected) {
            assertThat(rejected.getCause())
                    .isInstanceOf(PolicyViolationException.class)
                    .hasMessageContaining("retention.bytes");
            return false;
        }
    }

    @ParameterizedTest
    @EnumSource
    void anUnreadableJobBlocksOnlyItsKey(Client client) throws Exception {
        JobQueue queue =
                queue("unreadable-" + client)
                        .configureGroup("share.ordering=key")
                        .create(1, TIERED, SMALL_SEGMENTS)
                        .subscribe();
        ConfigResource topic = ConfigResource.topic(queue.name());
        send(queue, "a", inMillis(500));
        send(queue, "a", 0);
        eventually(
                "their keys are read",
                () ->
                        !admin
                                .shareGroups()
                                .describe(queue.name())
                                .join()
                                .deferred()
                                .values()
                                .stream()
                                .allMatch(deferred -> deferred.blocked() == 0));
        queue.configure(topic, "local.retention.bytes=1");
        eventually("a job only in the store", () -> offset(queue, OffsetSpec.earliestLocal()) == 1);
        queue.configure(topic, "local.retention.bytes=-2");
        Path object = firstObjectOf(queue);
        Path hidden = directory.resolve(queue.name());
        Files.move(object, hidden);

        try (JobWorkers workers = new JobWorkers(queue, client, 1, Duration.ZERO)) {
            eventually("the warning", () -> queue.findings().contains("jobs_unreadable"));
            send(queue, "b", 0);
            eventually("the local job", () -> workers.offsets().contains(2L));
            Files.move(hidden, object);
            eventually("all jobs", () -> workers.offsets().size() == 3);
            assertThat(workers.offsets()).containsExactly(2L, 0L, 1L);
            eventually("no warning", () -> queue.findings().isEmpty());
        }
    }

    /** The object that has the topic's first record. */
    private static Path firstObjectOf(JobQueue queue) throws IOException {
        String topicId = admin.describeTopic(queue.name()).join().topicId().toString();
        try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
            return files.filter(file ->
                            file.toString().contains(topicId)
                                    && Files.isRegularFile(file)
                                    && file.toFile().length() > LARGE)
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** The system properties kq.jobs and kq.spread.ms make it larger. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    void scatteredTimesDoNotMultiplyTheDownloads(String codec) {
        int count = Integer.getInteger("kq.jobs", 1_000);
        int spreadMillis = Integer.getInteger("kq.spread.ms", 3_000);
        JobQueue queue = queue("scattered-" + codec).create(1);
        RandomSource random = RandomSource.seeded(1);
        JobWorkers workers = new JobWorkers(queue, Client.KAFKA, 2, Duration.ZERO);
        long sentBytes;
        try (workers;
                var sender = cluster.producer(Map.of("compression.type", codec))) {
            for (int i = 0; i < count; i++) {
                var _ =
                        sender.send(
                                queue.job(
                                        "job-" + i, 1_000, inMillis(random.nextInt(spreadMillis))));
            }
            eventually(
                    "all jobs",
                    Duration.ofMinutes(1).plusMillis(spreadMillis),
                    () -> workers.offsets().size() == count);
            sentBytes = JobWorkers.total(sender.metrics(), "outgoing-byte-total");
        }
        System.out.println(
                codec
                        + ": "
                        + sentBytes
                        + " bytes sent, "
                        + workers.downloadedBytes()
                        + " downloaded");
        assertThat(workers.downloadedBytes()).isBetween(sentBytes / 2, 3 * sentBytes);
    }
}
