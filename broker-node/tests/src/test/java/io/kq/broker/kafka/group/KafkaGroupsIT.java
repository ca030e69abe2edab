package io.kq.broker.kafka.group;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitResponseData;
import io.kq.runtime.Eventually;
import io.kq.v1.GetGroupRequest;
import io.kq.v1.GetGroupResponse;
import io.kq.v1.GroupServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own consumers and admin client against one node. */
@Tag("smoke")
class KafkaGroupsIT {

    private static final String KIP_848 = "group.protocol=consumer";
    private static final String EAGER = "group.protocol=classic";
    private static final String COOPERATIVE =
            "partition.assignment.strategy=" + CooperativeStickyAssignor.class.getName();
    private static final int PARTITIONS = 4;

    private static KafkaCluster cluster;
    private static Admin admin;
    private static KafkaProducer<byte[], byte[]> producer;
    private static int topicCount;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster =
                KafkaCluster.start(
                        directory,
                        1,
                        "group.initial.rebalance.delay.ms=0",
                        "group.consumer.heartbeat.interval.ms=100");
        admin = cluster.admin();
        producer = cluster.producer(Map.of());
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        cluster.close();
    }

    /** The name of a new topic, which also serves as a group id. */
    private static String newTopic() throws Exception {
        String name = "topic-" + topicCount++;
        create(name);
        return name;
    }

    private static void create(String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1))).all().get();
    }

    private static void produce(String topic, int partition, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, partition, null, value.getBytes(UTF_8))).get();
    }

    private static ConsumerGroupDescription describe(String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group)).all().get().values().iterator().next();
    }

    private static GetGroupResponse describeOverGrpc(String group) {
        return GroupServiceGrpc.newBlockingStub(cluster.channel(0))
                .getGroup(GetGroupRequest.newBuilder().setGroup(group).build());
    }

    @Test
    void grpcSeesTheLogStartInAGroupThatWasResetToEarliest() throws Exception {
        String topic = newTopic();
        produce(topic, 0, "deleted");
        admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(1)))
                .all()
                .get();

        try (RawKafkaClient client = cluster.connect(0)) {
            OffsetCommitRequestData reset = GroupWire.commitRequest(topic, topic, -2);
            eventually(
                    "the offset is committed",
                    () ->
                            client.call(reset, 8, OffsetCommitResponseData.class)
                                            .topics()
                                            .get(0)
                                            .partitions()
                                            .get(0)
                                            .errorCode()
                                    == 0);
        }

        assertThat(describeOverGrpc(topic).getOffsets(0).getOffset()).isEqualTo(1);
    }

    private static Map<String, Integer> revocationsByProtocol() {
        return Map.of(EAGER, PARTITIONS, COOPERATIVE, PARTITIONS / 2, KIP_848, PARTITIONS / 2);
    }

    @TestFactory
    Stream<DynamicTest> membersShareATopicAndTakeOverFromOneThatLeaves() {
        return revocationsByProtocol().entrySet().stream()
                .map(one ->
                        DynamicTest.dynamicTest(
                                one.getKey(), () -> rebalance(one.getKey(), one.getValue())));
    }

    private static void rebalance(String protocol, int revoked) throws Exception {
        String topic = newTopic();
        try (PollingConsumer first = PollingConsumer.start(cluster, topic, topic, protocol)) {
            first.awaitPartitions(PARTITIONS);
            try (PollingConsumer second = PollingConsumer.start(cluster, topic, topic, protocol)) {
                second.awaitPartitions(PARTITIONS / 2);
                first.awaitPartitions(PARTITIONS / 2);
                assertThat(first.givenUp()).hasSize(revoked);
                assertThat(first.assigned()).doesNotContainAnyElementsOf(second.assigned());
                assertDescribed(
                        topic,
                        protocol.equals(KIP_848),
                        Set.of(first.assigned(), second.assigned()));
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    produce(topic, partition, "shared");
                }
                second.awaitValues(PARTITIONS / 2);
                first.awaitValues(PARTITIONS / 2);
            }
            first.awaitPartitions(PARTITIONS);
            for (int partition = 0; partition < PARTITIONS; partition++) {
                produce(topic, partition, "alone");
            }
            first.awaitValues(PARTITIONS / 2 + PARTITIONS);
            assertThat(first.values()).filteredOn("shared"::equals).hasSize(PARTITIONS / 2);
        }
    }

    private static void assertDescribed(
            String group, boolean kip848, Set<Set<TopicPartition>> assignments) throws Exception {
        ConsumerGroupDescription described = describe(group);
        assertThat(described.type()).isEqualTo(kip848 ? GroupType.CONSUMER : GroupType.CLASSIC);
        assertThat(described.members())
                .extracting(member -> member.assignment().topicPartitions())
                .containsExactlyInAnyOrderElementsOf(assignments);
        GetGroupResponse overGrpc = describeOverGrpc(group);
        assertThat(overGrpc.getSummary().getType()).isEqualTo(kip848 ? "consumer" : "classic");
        assertThat(overGrpc.getSummary().getProtocolType()).isEqualTo("consumer");
        assertThat(overGrpc.getMembersList())
                .hasSize(2)
                .allSatisfy(member -> {
                    assertThat(member.getTopicsList()).containsExactly(group);
                    assertThat(member.getAssignedList()).hasSize(PARTITIONS / 2);
                    assertThat(member.getClientHost()).isEqualTo("/127.0.0.1");
                });
        assertThatThrownBy(() -> admin.deleteConsumerGroups(List.of(group)).all().get())
                .hasCauseInstanceOf(GroupNotEmptyException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {EAGER, KIP_848})
    @Tag("heavy")
    void staticMemberRestartsWithoutARebalance(String protocol) throws Exception {
        String topic = newTopic();
        try (PollingConsumer steady =
                PollingConsumer.start(
                        cluster, topic, topic, protocol, "group.instance.id=steady")) {
            steady.awaitPartitions(PARTITIONS);
            Set<TopicPartition> before;
            try (PollingConsumer old =
                    PollingConsumer.start(
                            cluster, topic, topic, protocol, "group.instance.id=pod")) {
                old.awaitPartitions(PARTITIONS / 2);
                steady.awaitPartitions(PARTITIONS / 2);
                before = old.assigned();
            }
            int epoch = describeOverGrpc(topic).getGroupEpoch();
            try (PollingConsumer next =
                    PollingConsumer.start(
                            cluster, topic, topic, protocol, "group.instance.id=pod")) {
                next.awaitPartitions(PARTITIONS / 2);
                assertThat(next.assigned()).isEqualTo(before);
                assertThat(describeOverGrpc(topic).getGroupEpoch()).isEqualTo(epoch);
            }
        }
    }

    @Test
    @Tag("heavy")
    void patternPicksUpNewTopicsAndPartitions() throws Exception {
        create("logs-a");
        try (PollingConsumer consumer =
                PollingConsumer.start(
                        cluster, "logs", "logs-.*", KIP_848, "group.remote.assignor=range")) {
            consumer.awaitPartitions(PARTITIONS);
            create("logs-b");
            admin.createPartitions(Map.of("logs-a", NewPartitions.increaseTo(PARTITIONS + 1)))
                    .all()
                    .get();
            consumer.awaitPartitions(2 * PARTITIONS + 1);
            assertThat(describe("logs").partitionAssignor()).isEqualTo("range");
        }
    }

    @Test
    void resetPolicyAppliesToATopicThatIsCreatedWhileTheGroupIsStopped() throws Exception {
        create("alerts-a");
        try (PollingConsumer first =
                PollingConsumer.start(cluster, "alerts", "alerts-.*", KIP_848)) {
            first.awaitPartitions(PARTITIONS);
        }
        create("alerts-b");
        produce("alerts-b", 0, "old");

        Map<String, String> latest =
                Map.of(
                        "group.id",
                        "alerts",
                        "group.protocol",
                        "consumer",
                        "auto.offset.reset",
                        "latest");
        try (KafkaConsumer<byte[], byte[]> second = cluster.consumer(latest)) {
            TopicPartition created = new TopicPartition("alerts-b", 0);
            second.subscribe(new SubscriptionPattern("alerts-.*"));
            eventually(
                    "the new topic is assigned",
                    () -> {
                        assertThat(second.poll(Duration.ofMillis(50))).isEmpty();
                        return second.assignment().contains(created);
                    });
            assertThat(second.position(created)).isOne();
        }
    }

    @Test
    @Tag("heavy")
    void groupKeepsItsOffsetsAcrossProtocols() throws Exception {
        String topic = newTopic();
        produce(topic, 0, "classic");
        try (PollingConsumer classic = PollingConsumer.start(cluster, topic, topic, EAGER)) {
            classic.awaitValues(1);
        }
        produce(topic, 0, "grpc");
        produce(topic, 0, "kip-848");
        try (GrpcMember grpc = new GrpcMember(cluster.channel(0), topic, topic)) {
            assertThat(grpc.awaitPartitions(PARTITIONS).getAssigned(0).getCommittedOffset())
                    .isEqualTo(1);
            grpc.commit(topic, 0, 2);
            try (PollingConsumer kip848 = PollingConsumer.start(cluster, topic, topic, KIP_848)) {
                grpc.awaitPartitions(PARTITIONS / 2);
                kip848.awaitPartitions(PARTITIONS / 2);
                grpc.leave();
                kip848.awaitValues(1);
                assertThat(kip848.values()).containsExactly("kip-848");
            }
        }
        produce(topic, 0, "classic again");
        try (PollingConsumer classic = PollingConsumer.start(cluster, topic, topic, EAGER)) {
            classic.awaitValues(1);
            assertThat(classic.values()).containsExactly("classic again");
        }
    }

    @Test
    void consumerWithoutMembershipAndTheAdminClientManageOffsets() throws Exception {
        String group = newTopic();
        TopicPartition first = new TopicPartition(group, 0);
        TopicPartition second = new TopicPartition(group, 1);
        OffsetAndMetadata committed = new OffsetAndMetadata(3, Optional.of(15), "note");
        try (KafkaConsumer<byte[], byte[]> consumer =
                cluster.consumer(Map.of("group.id", group, "enable.auto.commit", "false"))) {
            consumer.assign(List.of(first, second));
            consumer.commitSync(Map.of(first, committed));
            assertThat(consumer.committed(Set.of(first, second)))
                    .containsEntry(first, committed)
                    .containsEntry(second, null);
        }
        assertThat(describe(group).isSimpleConsumerGroup()).isTrue();
        admin.alterConsumerGroupOffsets(group, Map.of(second, new OffsetAndMetadata(9)))
                .all()
                .get();
        admin.deleteConsumerGroupOffsets(group, Set.of(first)).all().get();
        assertThat(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get())
                .isEqualTo(Map.of(second, new OffsetAndMetadata(9)));
        assertThat(admin.listGroups().all().get())
                .anyMatch(listed -> listed.groupId().equals(group));
        admin.deleteConsumerGroups(List.of(group)).all().get();
        assertThat(admin.listGroups().all().get())
                .noneMatch(listed -> listed.groupId().equals(group));
    }

    @Test
    void workersOfAnotherProtocolTypeExchangeTheirOwnBytes() throws Exception {
        try (Worker first = new Worker(cluster, "workers", "first")) {
            Eventually.eventually(
                    "the first worker leads alone",
                    () -> first.assignment().equals("first of [first]"));
            try (Worker second = new Worker(cluster, "workers", "second")) {
                Eventually.eventually(
                        "both workers have the leader's assignment",
                        () ->
                                first.assignment().equals("first of [first, second]")
                                        && second.assignment().equals("second of [first, second]"));
                assertThat(admin.describeClassicGroups(List.of("workers")).all().get().values())
                        .singleElement()
                        .matches(group -> group.protocol().equals(Worker.PROTOCOL_TYPE));
                GetGroupResponse overGrpc = describeOverGrpc("workers");
                assertThat(overGrpc.getSummary().getProtocolType()).isEqualTo(Worker.PROTOCOL_TYPE);
                assertThat(overGrpc.getMembersList())
                        .hasSize(2)
                        .allMatch(member -> member.getAssignedCount() == 0);
            }
        }
    }
}
