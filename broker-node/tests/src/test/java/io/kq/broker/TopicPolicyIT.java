package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.TopicCreator;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.runtime.Clock;
import io.kq.v1.AlterReplicaAssignmentsRequest;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.CreateTopicResult;
import io.kq.v1.CreateTopicsRequest;
import io.kq.v1.PartitionServiceGrpc;
import io.kq.v1.TopicServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules for topics, set at runtime in a cluster that has a topic which breaks them all. */
class TopicPolicyIT {

    private static final String NAME = "topic.policy.name.pattern=app\\..+";
    private static final String PARTITIONS = "topic.policy.max.partitions=3";
    private static final String REPLICAS = "topic.policy.min.replicas=2";

    private static KafkaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        // The controller's default breaks a rule, and that of node 1 does not.
        cluster =
                KafkaCluster.start(
                        directory, 2, 1, id -> List.of("default.replication.factor=" + (id + 1)));
        admin = cluster.admin();
        create(new NewTopic("old", 4, (short) 1), false).get();
        for (String rule : List.of(NAME, PARTITIONS, REPLICAS)) {
            set(rule).get();
        }
        cluster.awaitApplied();
        for (int node = 0; node < 2; node++) {
            int id = node;
            eventually(
                    "the rules apply",
                    () ->
                            admin.describeConfigs(List.of(broker(String.valueOf(id))))
                                            .all()
                                            .get()
                                            .values()
                                            .iterator()
                                            .next()
                                            .get("topic.policy.min.replicas")
                                            .source()
                                    == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
        }
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static ConfigResource broker(String id) {
        return new ConfigResource(ConfigResource.Type.BROKER, id);
    }

    private static KafkaFuture<Void> set(String setting) {
        String[] parts = setting.split("=", 2);
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry(parts[0], parts[1]), AlterConfigOp.OpType.SET);
        return admin.incrementalAlterConfigs(Map.of(broker(""), List.of(change))).all();
    }

    private static KafkaFuture<Void> create(NewTopic topic, boolean validateOnly) {
        return admin.createTopics(
                        List.of(topic), new CreateTopicsOptions().validateOnly(validateOnly))
                .all();
    }

    private static KafkaFuture<Void> reassign(String topic, Integer... replicas) {
        return admin.alterPartitionReassignments(
                        Map.of(
                                new TopicPartition(topic, 0),
                                Optional.of(new NewPartitionReassignment(List.of(replicas)))))
                .all();
    }

    private static void assertBreaks(String rule, KafkaFuture<?> change) {
        assertThatThrownBy(change::get)
                .hasCauseInstanceOf(PolicyViolationException.class)
                .hasMessageContaining(rule);
    }

    @Test
    void creationNamesTheBrokenRule() throws Exception {
        for (boolean validateOnly : List.of(true, false)) {
            assertBreaks(NAME, create(new NewTopic("my-app.x", 1, (short) 2), validateOnly));
            assertBreaks(PARTITIONS, create(new NewTopic("app.x", 4, (short) 2), validateOnly));
            assertBreaks(REPLICAS, create(new NewTopic("app.x", 1, (short) 1), validateOnly));
            assertBreaks(
                    REPLICAS, create(new NewTopic("app.x", Map.of(0, List.of(0))), validateOnly));
            List<Integer> both = List.of(0, 1);
            assertBreaks(
                    PARTITIONS,
                    create(
                            new NewTopic("app.x", Map.of(0, both, 1, both, 2, both, 3, both)),
                            validateOnly));
            create(new NewTopic("app.x", 3, (short) 2), validateOnly).get();
        }
    }

    @Test
    void laterChangesCannotBreakARule() throws Exception {
        create(new NewTopic("app.later", 1, (short) 2), false).get();
        cluster.awaitApplied();

        admin.createPartitions(Map.of("app.later", NewPartitions.increaseTo(3))).all().get();
        assertBreaks(
                PARTITIONS,
                admin.createPartitions(Map.of("app.later", NewPartitions.increaseTo(4))).all());
        assertBreaks(REPLICAS, reassign("app.later", 0));
        AlterReplicaAssignmentsRequest.Builder shrink = AlterReplicaAssignmentsRequest.newBuilder();
        shrink.addReassignmentsBuilder()
                .addReplicaIds(0)
                .getPartitionBuilder()
                .setTopic("app.later");
        assertThatThrownBy(() ->
                        PartitionServiceGrpc.newBlockingStub(cluster.channel(1))
                                .alterReplicaAssignments(shrink.build()))
                .hasMessageContaining(REPLICAS);
    }

    @Test
    void anOlderTopicStillExistsAndMoves() throws Exception {
        assertThatThrownBy(create(new NewTopic("old", 4, (short) 1), false)::get)
                .hasCauseInstanceOf(TopicExistsException.class);
        reassign("old", 1).get();
        reassign("old", 0).get();
    }

    private static CreateTopicRequest ifNotExists(String name) {
        return CreateTopicRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setName(name)
                .setPartitionCount(5)
                .setReplicationFactor(2)
                .setIfNotExists(true)
                .build();
    }

    @Test
    void ifNotExistsReturnsAnOlderTopicButCreatesNoneThatBreaksARule() {
        for (int node = 0; node < 2; node++) {
            var topics = TopicServiceGrpc.newBlockingStub(cluster.channel(node));

            CreateTopicResponse old = topics.createTopic(ifNotExists("old"));

            assertThat(old.getCreated()).isFalse();
            assertThat(old.getTopic().getPartitionsCount()).isEqualTo(4);
            assertThatThrownBy(() -> topics.createTopic(ifNotExists("app.big")))
                    .hasMessageContaining(PARTITIONS);
            CreateTopicRequest strict = ifNotExists("old").toBuilder().clearIfNotExists().build();
            assertThatThrownBy(() -> topics.createTopic(strict))
                    .hasMessageStartingWith("ALREADY_EXISTS");
        }
    }

    @Test
    void ifNotExistsAppliesToEachTopicOfABatch() {
        CreateTopicsRequest batch =
                CreateTopicsRequest.newBuilder()
                        .addTopics(ifNotExists("app.big"))
                        .addTopics(ifNotExists("app.small").toBuilder().setPartitionCount(2))
                        .addTopics(ifNotExists("old"))
                        .build();

        List<CreateTopicResult> results =
                TopicServiceGrpc.newBlockingStub(cluster.channel(1))
                        .createTopics(batch)
                        .getResultsList();

        assertThat(results)
                .extracting(
                        CreateTopicResult::hasError,
                        CreateTopicResult::getCreated,
                        CreateTopicResult::getPartitionCount)
                .containsExactly(
                        tuple(true, false, 0), tuple(false, true, 2), tuple(false, false, 4));
        assertThat(results.get(0).getError().getMessage()).contains(PARTITIONS);
    }

    @Test
    void automaticCreationFollowsTheRulesExceptForInternalTopics() {
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(true);
        for (String name : List.of("auto", "app.auto", "__consumer_offsets")) {
            request.topics().add(new MetadataRequestData.MetadataRequestTopic().setName(name));
        }
        try (RawKafkaClient client = cluster.connect(1)) {
            assertThat(
                            client.call(request, 12, MetadataResponseData.class)
                                    .topics()
                                    .find("auto")
                                    .errorCode())
                    .isEqualTo(Errors.POLICY_VIOLATION.code());
        }
        eventually(
                "the others exist",
                () ->
                        admin.listTopics(new ListTopicsOptions().listInternal(true))
                                .names()
                                .get()
                                .containsAll(List.of("app.auto", "__consumer_offsets")));
    }

    @Test
    void theDefaultsThatWereCheckedApply() {
        CreateTopicRequest request =
                CreateTopicRequest.newBuilder().setName("app.defaults").build();

        // Clients that do not know the reason take it from this status.
        assertThatThrownBy(() ->
                        TopicServiceGrpc.newBlockingStub(cluster.channel(0)).createTopic(request))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        e ->
                                assertThat(e.getStatus().getCode())
                                        .isEqualTo(Status.Code.FAILED_PRECONDITION))
                .hasMessageContaining(REPLICAS);
        assertThat(
                        TopicServiceGrpc.newBlockingStub(cluster.channel(1))
                                .createTopic(request)
                                .getTopic()
                                .getPartitions(0)
                                .getReplicaIdsCount())
                .isEqualTo(2);
    }

    @Test
    void aNodeCreatesItsOwnTopicsWhateverTheRules() {
        CreateTopic deadLetters =
                new CreateTopic("dlq.jobs", 4, 1, List.of(), Map.of(), false, true);

        assertThat(
                        cluster.node(1)
                                .node()
                                .requests()
                                .admin()
                                .creator()
                                .create(
                                        RequestContext.internal("dead letters", Clock.system()),
                                        new TopicCreator.Request(new UUID(1, 2), deadLetters))
                                .join()
                                .created())
                .isTrue();
    }

    @Test
    void aMalformedPatternIsRejected() {
        assertThatThrownBy(set("topic.policy.name.pattern=(a")::get)
                .hasMessageContaining("not an RE2 expression");
    }
}
