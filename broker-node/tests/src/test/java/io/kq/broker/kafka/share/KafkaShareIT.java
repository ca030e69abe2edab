package io.kq.broker.kafka.share;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.ShareAcknowledgeRequestData;
import io.kq.kafka.shaded.common.message.ShareAcknowledgeResponseData;
import io.kq.kafka.shaded.common.message.ShareFetchRequestData;
import io.kq.kafka.shaded.common.message.ShareFetchResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.DeadLetterHeaders;
import io.kq.protocol.ShareStateTopic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's share consumer and raw share requests on three nodes. Each group reads its namesake. */
@Tag("smoke")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KafkaShareIT {

    private static final Duration POLL = Duration.ofMillis(100);

    private KafkaCluster cluster;
    private Admin admin;
    private KafkaProducer<byte[], byte[]> producer;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster =
                KafkaCluster.start(
                        directory,
                        3,
                        "share.coordinator.state.topic.num.partitions=3",
                        "group.share.min.record.lock.duration.ms=1000");
        admin = cluster.admin();
        producer = cluster.producer(Map.of("batch.size", "1024"));
    }

    @AfterAll
    void stop() {
        producer.close();
        admin.close();
        cluster.close();
    }

    /** Creates the topic, led by node 0, and a group that starts at its beginning. */
    private Uuid queue(String name, String... configs) throws Exception {
        configure(name, "share.auto.offset.reset", "earliest");
        configure(name, configs);
        // After the configs, so that a node that leads it has them too.
        String id =
                admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(0, 1, 2)))))
                        .topicId(name)
                        .get()
                        .toString();
        cluster.awaitApplied();
        eventually(
                "node 0 leads",
                () ->
                        admin.describeTopics(List.of(name)).allTopicNames().get().values().stream()
                                .allMatch(topic -> topic.partitions().get(0).leader().id() == 0));
        return Uuid.fromString(id);
    }

    private void configure(String group, String... configs) throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        for (int i = 0; i < configs.length; i += 2) {
            changes.add(
                    new AlterConfigOp(
                            new ConfigEntry(configs[i], configs[i + 1]), AlterConfigOp.OpType.SET));
        }
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), changes))
                .all()
                .get();
    }

    private void produce(String topic, int count) {
        for (int i = 0; i < count; i++) {
            ProducerRecord<byte[], byte[]> record =
                    new ProducerRecord<>(topic, bytes("k" + i), bytes("v" + i));
            record.headers().add("trace", bytes("t" + i));
            var _ = producer.send(record);
        }
        producer.flush();
    }

    /** Writes each value in a transaction, which commits if the value begins with "commit". */
    private void transact(String topic, String... values) throws Exception {
        try (var writer = cluster.producer(Map.of("transactional.id", topic))) {
            writer.initTransactions();
            for (String value : values) {
                writer.beginTransaction();
                writer.send(new ProducerRecord<>(topic, bytes(value))).get();
                if (value.startsWith("commit")) {
                    writer.commitTransaction();
                } else {
                    writer.abortTransaction();
                }
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private KafkaShareConsumer<byte[], byte[]> member(String name, String mode) {
        return member(name, mode, Map.of());
    }

    private KafkaShareConsumer<byte[], byte[]> member(
            String name, String mode, Map<String, String> overrides) {
        Properties properties = cluster.clientProperties();
        properties.putAll(
                Map.of(
                        "group.id",
                        name,
                        "share.acknowledgement.mode",
                        mode,
                        "max.poll.records",
                        "50",
                        "fetch.max.wait.ms",
                        "50"));
        properties.putAll(overrides);
        KafkaShareConsumer<byte[], byte[]> member =
                new KafkaShareConsumer<>(
                        properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        member.subscribe(List.of(name));
        return member;
    }

    private SharePartitionOffsetInfo progress(String name) throws Exception {
        return requireNonNull(
                admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(name)
                        .get()
                        .get(new TopicPartition(name, 0)));
    }

    private List<ConsumerRecord<byte[], byte[]>> readFirst(String topic, int count) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> reader =
                cluster.consumer(
                        Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", "50"))) {
            eventually("the topic", () -> !reader.partitionsFor(topic).isEmpty());
            reader.assign(
                    reader.partitionsFor(topic).stream()
                            .map(one -> new TopicPartition(topic, one.partition()))
                            .toList());
            eventually(
                    "records in " + topic,
                    () -> {
                        reader.poll(POLL).forEach(records::add);
                        return records.size() >= count;
                    });
        }
        return records;
    }

    @Test
    void membersShareOnePartitionAndGetEachRecordOnce() throws Exception {
        queue("shared");
        produce("shared", 1_000);
        List<Long> offsets = new ArrayList<>();
        try (var first = member("shared", "implicit");
                var second = member("shared", "implicit")) {
            eventually(
                    "all records are accepted",
                    () -> {
                        List.of(first, second)
                                .forEach(one ->
                                        one.poll(POLL)
                                                .forEach(record -> offsets.add(record.offset())));
                        return offsets.size() >= 1_000 && progress("shared").startOffset() == 1_000;
                    });
        }
        assertThat(offsets).hasSize(1_000).doesNotHaveDuplicates();
        assertThat(progress("shared").lag()).contains(0L);
        assertThat(readFirst(ShareStateTopic.NAME, 3)).allMatch(record -> record.key() != null);
        assertThatThrownBy(() ->
                        producer.send(
                                        new ProducerRecord<>(
                                                ShareStateTopic.NAME, bytes("k"), bytes("v")))
                                .get())
                .hasCauseInstanceOf(InvalidTopicException.class);
    }

    @Test
    void deadLettersWaitForTheirTopicOnAnotherNodeAndKeepTheirHeaders() throws Exception {
        queue(
                "failing",
                "share.delivery.count.limit",
                "2",
                "errors.deadletterqueue.topic.name",
                "dlq.failing",
                "errors.deadletterqueue.copy.record.enable",
                "true");
        produce("failing", 3);
        List<AcknowledgeType> outcomes =
                List.of(AcknowledgeType.ACCEPT, AcknowledgeType.REJECT, AcknowledgeType.RELEASE);
        List<Long> deliveries = new ArrayList<>();
        try (var member = member("failing", "explicit")) {
            eventually(
                    "four deliveries",
                    () -> {
                        for (var record : member.poll(POLL)) {
                            deliveries.add(record.offset());
                            member.acknowledge(record, outcomes.get((int) record.offset()));
                        }
                        return deliveries.size() == 4;
                    });
        }
        eventually(
                "two unfinished records", () -> progress("failing").lag().equals(Optional.of(2L)));
        NewTopic target =
                new NewTopic("dlq.failing", Map.of(0, List.of(1)))
                        .configs(Map.of("errors.deadletterqueue.group.enable", "true"));
        admin.createTopics(List.of(target)).all().get();
        assertThat(readFirst("dlq.failing", 2).stream().map(KafkaShareIT::describe))
                .containsOnly(
                        "k1 v1 t1 failing 0 1 failing 1 true",
                        "k2 v2 t2 failing 0 2 failing 2 true");
        eventually("no unfinished record", () -> progress("failing").startOffset() == 3);
    }

    private static String describe(ConsumerRecord<byte[], byte[]> letter) {
        Stream<byte[]> headers =
                Stream.of(
                                "trace",
                                DeadLetterHeaders.TOPIC,
                                DeadLetterHeaders.PARTITION,
                                DeadLetterHeaders.OFFSET,
                                DeadLetterHeaders.GROUP,
                                DeadLetterHeaders.DELIVERY_COUNT,
                                DeadLetterHeaders.COPY)
                        .map(name -> letter.headers().lastHeader(name).value());
        return Stream.concat(Stream.of(letter.key(), letter.value()), headers)
                .map(value -> new String(value, UTF_8))
                .collect(Collectors.joining(" "));
    }

    @Test
    void abortedRecordsAndMarkersDoNotStopTheStartOffset() throws Exception {
        queue("committed", "share.isolation.level", "read_committed");
        transact("committed", "abort", "commit", "abort");
        List<String> values = new ArrayList<>();
        try (var member = member("committed", "implicit")) {
            eventually(
                    "all six offsets are finished",
                    () -> {
                        member.poll(POLL)
                                .forEach(record -> values.add(new String(record.value(), UTF_8)));
                        return progress("committed").startOffset() == 6;
                    });
        }
        assertThat(values).containsExactly("commit");
    }

    @Test
    @Tag("heavy")
    void acceptsAndBackoffsSurviveTheLossOfTheLeader() throws Exception {
        queue(
                "moved",
                "share.release.backoff.mode",
                "fixed",
                "share.release.backoff.ms",
                "3600000",
                "share.release.backoff.max.ms",
                "3600000");
        produce("moved", 2);
        List<Long> offsets = new ArrayList<>();
        try (var member = member("moved", "explicit")) {
            Runnable work =
                    () -> {
                        for (var record : member.poll(POLL)) {
                            offsets.add(record.offset());
                            member.acknowledge(
                                    record,
                                    record.offset() == 0
                                            ? AcknowledgeType.RELEASE
                                            : AcknowledgeType.ACCEPT);
                        }
                    };
            eventually("two records", () -> runAndCheck(work, () -> offsets.size() == 2));
            assertThat(member.commitSync().values()).containsExactly(Optional.empty());
            cluster.stopNode(0);
            try {
                produce("moved", 1);
                eventually("the third record", () -> runAndCheck(work, () -> offsets.contains(2L)));
                // The client would wait 30 s to close its session on the stopped node.
                member.close(Duration.ZERO);
            } finally {
                cluster.startNode(0);
            }
        }
        assertThat(offsets).containsExactly(0L, 1L, 2L);
    }

    @Test
    void aJobThatCrashesItsWorkerTakesNoOtherWithIt() throws Exception {
        queue("poison", "share.delivery.count.limit", "2");
        produce("poison", 40);
        Set<Long> accepted = new HashSet<>();
        for (int crashes = 1; !workUntilCrash(accepted); crashes++) {
            assertThat(crashes).isLessThan(20);
        }
        assertThat(accepted).hasSize(39).doesNotContain(10L);
    }

    /** Closes without acknowledging the poll that has offset 10. True once the queue is empty. */
    private boolean workUntilCrash(Set<Long> accepted) {
        List<Long> polled = new ArrayList<>();
        try (var member = member("poison", "implicit")) {
            eventually(
                    "a crash or the end",
                    () -> {
                        accepted.addAll(polled);
                        polled.clear();
                        member.poll(POLL).forEach(record -> polled.add(record.offset()));
                        return polled.contains(10L) || progress("poison").startOffset() == 40;
                    });
        }
        return !polled.contains(10L);
    }

    /** The records of the next poll that has any. */
    private static List<ConsumerRecord<byte[], byte[]>> next(
            KafkaShareConsumer<byte[], byte[]> member) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        eventually(
                "a record",
                () ->
                        runAndCheck(
                                () -> member.poll(POLL).forEach(records::add),
                                () -> !records.isEmpty()));
        return records;
    }

    /**
     * Acknowledges all records until the start offset is at the end. Returns the polls that had
     * any.
     */
    private List<List<ConsumerRecord<byte[], byte[]>>> drain(
            KafkaShareConsumer<byte[], byte[]> member,
            String name,
            long end,
            AcknowledgeType type) {
        List<List<ConsumerRecord<byte[], byte[]>>> polls = new ArrayList<>();
        eventually(
                "the start offset " + end,
                () -> {
                    List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
                    member.poll(POLL).forEach(records::add);
                    if (records.isEmpty()) {
                        return !polls.isEmpty() && progress(name).startOffset() == end;
                    }
                    records.forEach(record -> member.acknowledge(record, type));
                    member.commitAsync();
                    polls.add(records);
                    return false;
                });
        return polls;
    }

    private static List<String> values(List<List<ConsumerRecord<byte[], byte[]>>> polls) {
        return polls.stream()
                .flatMap(List::stream)
                .map(record -> new String(record.value(), UTF_8))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"read_committed, record_limit", "read_uncommitted, batch_optimized"})
    @Tag("heavy")
    void theFirstPollHasOneRecordAndLaterOnesHaveTheRestInOrder(String level, String mode)
            throws Exception {
        queue(level, "share.isolation.level", level);
        produce(level, 5);
        transact(level, "commit 1", "abort", "commit 2");
        List<String> expected =
                new ArrayList<>(
                        List.of("v0", "v1", "v2", "v3", "v4", "commit 1", "abort", "commit 2"));
        expected.removeIf(value -> value.equals("abort") && level.equals("read_committed"));
        try (var member = member(level, "explicit", Map.of("share.acquire.mode", mode))) {
            var polls = drain(member, level, 11, AcknowledgeType.ACCEPT);
            assertThat(polls.get(0)).hasSize(1);
            assertThat(values(polls)).isEqualTo(expected);
        }
        assertThat(progress(level).lag()).contains(0L);
    }

    @Test
    @Tag("heavy")
    void aChangeToReadUncommittedAppliesToLaterRecords() throws Exception {
        queue("changed", "share.isolation.level", "read_committed");
        transact("changed", "abort 1", "commit 1");
        try (var member = member("changed", "explicit")) {
            assertThat(values(drain(member, "changed", 4, AcknowledgeType.REJECT)))
                    .containsExactly("commit 1");
            configure("changed", "share.isolation.level", "read_uncommitted");
            cluster.awaitApplied();
            transact("changed", "abort 2", "commit 2");
            assertThat(values(drain(member, "changed", 8, AcknowledgeType.ACCEPT)))
                    .containsExactly("abort 2", "commit 2");
        }
    }

    @Test
    @Tag("heavy")
    void releasedRecordsAreRedeliveredUpToTheLimitAndTheLastTimeAlone() throws Exception {
        queue("released");
        produce("released", 8);
        Map<Long, List<Integer>> counts = new HashMap<>();
        try (var member = member("released", "explicit")) {
            for (var poll : drain(member, "released", 8, AcknowledgeType.RELEASE)) {
                for (var record : poll) {
                    int count = record.deliveryCount().orElseThrow();
                    counts.computeIfAbsent(record.offset(), offset -> new ArrayList<>()).add(count);
                    assertThat(count < 5 || poll.size() == 1).as("%s", poll).isTrue();
                }
            }
        }
        assertThat(counts.values()).hasSize(8).containsOnly(List.of(1, 2, 3, 4, 5));
    }

    @Test
    @Tag("heavy")
    void eachGroupDrainsABacklogWhileItsMembersComeAndGo() throws Exception {
        queue("backlog");
        configure("backlog-too", "share.auto.offset.reset", "earliest");
        cluster.awaitApplied();
        produce("backlog", 300);
        for (String group : List.of("backlog", "backlog-too")) {
            List<Long> accepted = new ArrayList<>();
            while (accepted.size() < 300) {
                try (var member = member("backlog", "explicit", Map.of("group.id", group))) {
                    for (int goal = Math.min(300, accepted.size() + 100);
                            accepted.size() < goal; ) {
                        for (var record : next(member)) {
                            member.acknowledge(record);
                            accepted.add(record.offset());
                        }
                    }
                    assertThat(member.commitSync().values()).containsExactly(Optional.empty());
                }
            }
            assertThat(accepted)
                    .containsExactlyInAnyOrderElementsOf(LongStream.range(0, 300).boxed().toList());
        }
    }

    @Test
    @Tag("heavy")
    void aLateAcknowledgementFailsOnceTheRecordIsRedelivered() throws Exception {
        queue("late", "share.record.lock.duration.ms", "1000");
        produce("late", 1);
        try (var slow = member("late", "explicit");
                var other = member("late", "explicit")) {
            var first = next(slow).get(0);
            var second = next(other).get(0);
            assertThat(second.deliveryCount()).contains((short) 2);
            slow.acknowledge(first);
            assertThat(slow.commitSync().values())
                    .singleElement()
                    .satisfies(error ->
                            assertThat(error)
                                    .containsInstanceOf(InvalidRecordStateException.class));
            other.acknowledge(second);
            assertThat(other.commitSync().values()).containsExactly(Optional.empty());
        }
    }

    private static boolean runAndCheck(Runnable work, BooleanSupplier condition) {
        work.run();
        return condition.getAsBoolean();
    }

    @Test
    void staleEpochsAndBadAcknowledgementsChangeNothingAndADisconnectReleases() throws Exception {
        Uuid topic = queue("raw");
        produce("raw", 1);
        admin.alterShareGroupOffsets("raw", Map.of(new TopicPartition("raw", 0), 0L)).all().get();
        try (RawKafkaClient other = cluster.connect(0)) {
            try (RawKafkaClient holder = cluster.connect(0)) {
                assertThat(fetch(holder, topic, "a", 5).errorCode())
                        .isEqualTo(Errors.SHARE_SESSION_NOT_FOUND.code());
                assertThat(deliveryCount(fetch(holder, topic, "a", 0))).isEqualTo(1);
                assertThat(acknowledge(holder, topic, "a", 7, 0, 1))
                        .isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
                assertThat(acknowledge(holder, topic, "a", 0, 0, 1))
                        .isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
                assertThat(acknowledge(holder, topic, "a", 1, 0, 9))
                        .isEqualTo(Errors.INVALID_REQUEST);
                assertThat(acknowledge(holder, topic, "a", 2, 0, 4))
                        .isEqualTo(Errors.INVALID_REQUEST);
                assertThat(acknowledge(holder, topic, "a", 3, 0, 1, 1))
                        .isEqualTo(Errors.INVALID_REQUEST);
                assertThat(acknowledge(holder, topic, "a", 4, 1, 1))
                        .isEqualTo(Errors.INVALID_RECORD_STATE);
                other.call(
                        new ShareFetchRequestData().setGroupId("raw").setMemberId("b"),
                        1,
                        ShareFetchResponseData.class);
                assertThat(acknowledge(other, topic, "b", 1, 0, 1))
                        .isEqualTo(Errors.INVALID_RECORD_STATE);
            }
            assertThat(deliveryCount(fetch(other, topic, "b", 2))).isEqualTo(2);
            // franz-go acknowledges on a connection of its own, whose end releases nothing.
            try (RawKafkaClient second = cluster.connect(0)) {
                assertThat(acknowledge(second, topic, "b", 3, 1, 1))
                        .isEqualTo(Errors.INVALID_RECORD_STATE);
            }
            try (RawKafkaClient third = cluster.connect(0)) {
                assertThat(acknowledge(third, topic, "b", -1, 0, 1)).isEqualTo(Errors.NONE);
            }
            assertThat(acknowledge(other, topic, "b", 4, 0, 1))
                    .isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
        }
        assertThat(progress("raw").startOffset()).isEqualTo(1);
    }

    private static int deliveryCount(ShareFetchResponseData response) {
        var partition = response.responses().iterator().next().partitions().get(0);
        assertThat(partition.acquiredRecords()).as("%s", partition).hasSize(1);
        return partition.acquiredRecords().get(0).deliveryCount();
    }

    private static ShareFetchResponseData fetch(
            RawKafkaClient client, Uuid topicId, String member, int epoch) {
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        topic.partitions().add(new ShareFetchRequestData.FetchPartition());
        var request =
                new ShareFetchRequestData()
                        .setGroupId("raw")
                        .setMemberId(member)
                        .setShareSessionEpoch(epoch)
                        .setMaxRecords(10)
                        .setMaxWaitMs(50_000);
        request.topics().add(topic);
        return client.call(request, 1, ShareFetchResponseData.class);
    }

    private static Errors acknowledge(
            RawKafkaClient client,
            Uuid topicId,
            String member,
            int epoch,
            long lastOffset,
            int... types) {
        var batch =
                new ShareAcknowledgeRequestData.AcknowledgementBatch()
                        .setLastOffset(lastOffset)
                        .setAcknowledgeTypes(
                                IntStream.of(types).mapToObj(type -> (byte) type).toList());
        var topic = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId);
        topic.partitions()
                .add(
                        new ShareAcknowledgeRequestData.AcknowledgePartition()
                                .setAcknowledgementBatches(List.of(batch)));
        var request =
                new ShareAcknowledgeRequestData()
                        .setGroupId("raw")
                        .setMemberId(member)
                        .setShareSessionEpoch(epoch);
        request.topics().add(topic);
        ShareAcknowledgeResponseData response =
                client.call(request, 2, ShareAcknowledgeResponseData.class);
        return Errors.forCode(
                response.errorCode() != 0
                        ? response.errorCode()
                        : response.responses().iterator().next().partitions().get(0).errorCode());
    }
}
