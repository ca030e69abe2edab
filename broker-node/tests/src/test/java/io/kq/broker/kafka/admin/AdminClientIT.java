package io.kq.broker.kafka.admin;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.TopicServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own Admin client against three nodes. */
class AdminClientIT {

    private static KafkaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = KafkaCluster.start(directory, 3, "log.retention.bytes=1GiB");
        admin = cluster.admin();
        eventually("all brokers are up", () -> admin.describeCluster().nodes().get().size() == 3);
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static void create(NewTopic topic) throws Exception {
        admin.createTopics(List.of(topic)).all().get();
    }

    private static TopicDescription describe(String topic) throws Exception {
        return requireNonNull(
                admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic));
    }

    private static List<Integer> replicas(String topic, int partition) throws Exception {
        return describe(topic).partitions().get(partition).replicas().stream()
                .map(Node::id)
                .toList();
    }

    private static Config configs(ConfigResource resource) throws Exception {
        return requireNonNull(
                admin.describeConfigs(
                                List.of(resource),
                                new DescribeConfigsOptions().includeSynonyms(true))
                        .all()
                        .get()
                        .get(resource));
    }

    private static KafkaFuture<Void> alter(
            ConfigResource resource, OpType type, String name, @Nullable String value) {
        return admin.incrementalAlterConfigs(
                        Map.of(
                                resource,
                                List.of(new AlterConfigOp(new ConfigEntry(name, value), type))))
                .all();
    }

    private static void assertFails(
            KafkaFuture<?> result, Class<? extends Exception> type, String message) {
        assertThatThrownBy(result::get).cause().isInstanceOf(type).hasMessageContaining(message);
    }

    @Test
    void createsTopicsWithDefaultsAndRejectsEachInvalidOneAlone() throws Exception {
        CreateTopicsResult result =
                admin.createTopics(
                        List.of(
                                new NewTopic("defaults", Optional.empty(), Optional.empty())
                                        .configs(Map.of("retention.ms", "1000")),
                                new NewTopic("placed", Map.of(1, List.of(2, 0), 0, List.of(1, 2))),
                                new NewTopic("too-wide", 1, (short) 4),
                                new NewTopic("in valid", 1, (short) 1),
                                new NewTopic("misspelt", 1, (short) 1)
                                        .configs(Map.of("retension.ms", "1"))));

        assertThat(result.replicationFactor("defaults").get()).isEqualTo(3);
        assertThat(result.topicId("defaults").get()).isEqualTo(describe("defaults").topicId());
        assertThat(result.config("defaults").get().get("retention.ms").source())
                .isEqualTo(ConfigSource.DYNAMIC_TOPIC_CONFIG);
        assertThat(replicas("placed", 1)).containsExactly(2, 0);
        assertFails(result.topicId("too-wide"), InvalidReplicationFactorException.class, "3");
        assertFails(result.topicId("in valid"), InvalidTopicException.class, "");
        assertFails(
                result.topicId("misspelt"),
                InvalidConfigurationException.class,
                "Did you mean 'retention.ms'?");
    }

    @Test
    void validationChangesNothing() throws Exception {
        CreateTopicsResult result =
                admin.createTopics(
                        List.of(new NewTopic("dry", Optional.empty(), Optional.empty())),
                        new CreateTopicsOptions().validateOnly(true));
        assertThat(result.numPartitions("dry").get()).isEqualTo(1);
        assertThat(admin.listTopics().names().get()).doesNotContain("dry");

        create(new NewTopic("dry", 1, (short) 1));
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "dry");
        admin.createPartitions(
                        Map.of("dry", NewPartitions.increaseTo(2)),
                        new CreatePartitionsOptions().validateOnly(true))
                .all()
                .get();
        AlterConfigOp compact =
                new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), OpType.SET);
        admin.incrementalAlterConfigs(
                        Map.of(topic, List.of(compact)),
                        new AlterConfigsOptions().validateOnly(true))
                .all()
                .get();

        assertThat(describe("dry").partitions()).hasSize(1);
        assertThat(configs(topic).get("cleanup.policy").value()).isEqualTo("delete");
    }

    @Test
    void everyBrokerServesANewTopicWhenItsCreationReturns() throws Exception {
        create(new NewTopic("fresh", 12, (short) 3));

        for (int nodeId = 0; nodeId < 3; nodeId++) {
            ListTopicsRequest request = ListTopicsRequest.newBuilder().addNames("fresh").build();
            assertThat(
                            TopicServiceGrpc.newBlockingStub(cluster.channel(nodeId))
                                    .listTopics(request)
                                    .getTopicsCount())
                    .isEqualTo(1);
        }
        assertThat(
                        admin
                                .describeLogDirs(List.of(0, 1, 2))
                                .allDescriptions()
                                .get()
                                .values()
                                .stream()
                                .flatMap(broker -> broker.values().stream())
                                .flatMap(directory -> directory.replicaInfos().keySet().stream()))
                .filteredOn(partition -> partition.topic().equals("fresh"))
                .as("at least the leaders have opened their logs")
                .hasSizeBetween(12, 36);
    }

    @Test
    void describesAndDeletesByIdAndSparesARecreatedTopic() throws Exception {
        create(new NewTopic("by-id", 1, (short) 1));
        Uuid id = describe("by-id").topicId();
        TopicCollection.TopicIdCollection ids = TopicCollection.ofTopicIds(List.of(id));
        assertThat(admin.describeTopics(ids).allTopicIds().get().values())
                .extracting(TopicDescription::name)
                .containsExactly("by-id");

        admin.deleteTopics(ids).all().get();
        create(new NewTopic("by-id", 1, (short) 1));

        assertFails(admin.deleteTopics(ids).all(), UnknownTopicIdException.class, "");
        assertFails(admin.describeTopics(ids).allTopicIds(), UnknownTopicIdException.class, "");
        assertThat(describe("by-id").topicId()).isNotEqualTo(id);
    }

    @Test
    void idempotentProducerContinuesOnARecreatedTopic() throws Exception {
        NewTopic topic = new NewTopic("recreated", 1, (short) 1);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic.name(), new byte[1]);
        create(topic);
        try (var producer = cluster.producer(Map.of())) {
            assertThat(producer.send(record).get().offset()).isZero();

            admin.deleteTopics(List.of(topic.name())).all().get();
            create(topic);

            assertThat(producer.send(record).get().offset()).isZero();
        }
    }

    @Test
    void addsPartitionsAndDescribesThemAcrossPages() throws Exception {
        create(new NewTopic("paged", 3, (short) 1));
        admin.createPartitions(
                        Map.of(
                                "paged",
                                NewPartitions.increaseTo(5, List.of(List.of(2), List.of(0)))))
                .all()
                .get();

        DescribeTopicsOptions options =
                new DescribeTopicsOptions().partitionSizeLimitPerResponse(2);
        assertThat(admin.describeTopics(List.of("paged"), options).allTopicNames().get().values())
                .flatExtracting(TopicDescription::partitions)
                .hasSize(5);
        assertThat(replicas("paged", 3)).containsExactly(2);
        assertFails(
                admin.createPartitions(Map.of("paged", NewPartitions.increaseTo(4))).all(),
                InvalidPartitionsException.class,
                "cannot be reduced");
    }

    @Test
    void topicConfigListsEverySourceInOrderOfPrecedence() throws Exception {
        create(new NewTopic("layers", 1, (short) 1).configs(Map.of("retention.bytes", "1000")));
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "layers");
        ConfigResource allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        alter(allBrokers, OpType.SET, "log.retention.bytes", "2000000").get();

        assertThat(configs(topic).get("retention.bytes").synonyms())
                .extracting(ConfigSynonym::name, ConfigSynonym::value, ConfigSynonym::source)
                .containsExactly(
                        tuple("retention.bytes", "1000", ConfigSource.DYNAMIC_TOPIC_CONFIG),
                        tuple(
                                "log.retention.bytes",
                                "2000000",
                                ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG),
                        tuple(
                                "log.retention.bytes",
                                "1073741824",
                                ConfigSource.STATIC_BROKER_CONFIG),
                        tuple("log.retention.bytes", "-1", ConfigSource.DEFAULT_CONFIG));
        assertThat(configs(allBrokers).entries())
                .extracting(ConfigEntry::name)
                .containsExactly("log.retention.bytes");

        alter(allBrokers, OpType.DELETE, "log.retention.bytes", null).get();
        alter(topic, OpType.DELETE, "retention.bytes", null).get();
        assertThat(configs(topic).get("retention.bytes").source())
                .isEqualTo(ConfigSource.STATIC_BROKER_CONFIG);
    }

    @Test
    void editsListsAndListsKqsOwnConfigOnlyWhereItIsSet() throws Exception {
        create(new NewTopic("lists", 1, (short) 1));
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "lists");

        alter(topic, OpType.APPEND, "cleanup.policy", "compact").get();
        assertThat(configs(topic).get("cleanup.policy").value()).isEqualTo("delete,compact");
        alter(topic, OpType.SUBTRACT, "cleanup.policy", "delete").get();
        assertThat(configs(topic).get("cleanup.policy").value()).isEqualTo("compact");
        assertFails(
                alter(topic, OpType.APPEND, "retention.ms", "1"),
                InvalidConfigurationException.class,
                "not a list");

        assertThat(configs(topic).get("message.downconversion.enable")).isNull();
        assertThat(configs(topic).get("remote.backup.enable")).isNull();
        assertThat(configs(topic).get("flush")).isNull();
        assertThat(configs(topic).get("value.schema.validation")).isNull();
        assertThat(configs(topic).get("key.subject.name.strategy")).isNull();
        assertThat(configs(topic).get("share.retention.hold.ms")).isNull();
        assertThat(configs(topic).get("share.retention.holders")).isNull();
        alter(topic, OpType.SET, "flush", "fsync").get();
        assertThat(configs(topic).get("flush").value()).isEqualTo("fsync");
        alter(topic, OpType.SET, "share.retention.holders", "none").get();
        assertThat(configs(topic).get("share.retention.holders")).as("without jobs").isNull();
    }

    @Test
    void brokerConfigsHaveKafkasNamesAndPlainNumbers() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "2");
        Config config = configs(broker);
        assertThat(
                        Stream.of(
                                "node.id",
                                "default.replication.factor",
                                "log.retention.ms",
                                "log.segment.bytes",
                                "broker.rack"))
                .extracting(name -> config.get(name).value())
                .containsExactly("2", "3", "604800000", "1073741824", null);
        String listener = "PLAINTEXT://127.0.0.1:" + cluster.port(2);
        Map.of(
                        "broker.id",
                        "2",
                        "min.insync.replicas",
                        "2",
                        "authorizer.class.name",
                        "",
                        "delete.topic.enable",
                        "true",
                        "offsets.retention.minutes",
                        "2147483647",
                        "inter.broker.protocol.version",
                        "4.0-IV3",
                        "log.retention.hours",
                        "168",
                        "process.roles",
                        "broker,controller",
                        "listeners",
                        listener,
                        "advertised.listeners",
                        listener)
                .forEach((name, value) ->
                        assertThat(config.get(name).value()).as(name).isEqualTo(value));

        alter(broker, OpType.SET, "message.max.bytes", "2000000").get();
        assertThat(configs(broker).get("message.max.bytes").source())
                .isEqualTo(ConfigSource.DYNAMIC_BROKER_CONFIG);
        alter(broker, OpType.DELETE, "message.max.bytes", null).get();
        assertFails(
                alter(broker, OpType.SET, "num.partitions", "7"),
                InvalidConfigurationException.class,
                "needs a restart");
    }

    @Test
    void reassignsReplicasAndElectsThePreferredLeader() throws Exception {
        create(new NewTopic("moved", Map.of(0, List.of(0, 1))));
        TopicPartition partition = new TopicPartition("moved", 0);
        Map<TopicPartition, Optional<NewPartitionReassignment>> wider =
                Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(2, 0, 1))));

        var fixed = new AlterPartitionReassignmentsOptions().allowReplicationFactorChange(false);
        assertFails(
                admin.alterPartitionReassignments(wider, fixed).all(),
                InvalidReplicationFactorException.class,
                "from 2 to 3");
        admin.alterPartitionReassignments(wider).all().get();
        eventually(
                "the reassignment is done",
                () -> describe("moved").partitions().get(0).isr().size() == 3);
        assertFails(
                admin.alterPartitionReassignments(Map.of(partition, Optional.empty())).all(),
                NoReassignmentInProgressException.class,
                "");

        // The controller may already have restored the preferred leader by itself.
        assertThat(
                        admin
                                .electLeaders(ElectionType.PREFERRED, Set.of(partition))
                                .partitions()
                                .get()
                                .values()
                                .stream()
                                .flatMap(Optional::stream))
                .allMatch(ElectionNotNeededException.class::isInstance);
        assertThat(describe("moved").partitions().get(0).leader().id()).isEqualTo(2);
    }

    @Test
    void listsAndCancelsAReassignmentToABrokerThatIsDown() throws Exception {
        int down = (admin.describeCluster().controller().get().id() + 1) % 3;
        int up = (down + 1) % 3;
        create(new NewTopic("stuck", Map.of(0, List.of(up))));
        TopicPartition partition = new TopicPartition("stuck", 0);
        cluster.stopNode(down);
        try {
            admin.alterPartitionReassignments(
                            Map.of(
                                    partition,
                                    Optional.of(new NewPartitionReassignment(List.of(down)))))
                    .all()
                    .get();

            PartitionReassignment ongoing =
                    requireNonNull(
                            admin.listPartitionReassignments()
                                    .reassignments()
                                    .get()
                                    .get(partition));
            assertThat(ongoing.addingReplicas()).containsExactly(down);
            assertThat(ongoing.removingReplicas()).containsExactly(up);
            assertThat(
                            admin.listPartitionReassignments(Set.of(new TopicPartition("stuck", 1)))
                                    .reassignments()
                                    .get())
                    .isEmpty();

            admin.alterPartitionReassignments(Map.of(partition, Optional.empty())).all().get();
            assertThat(replicas("stuck", 0)).containsExactly(up);
        } finally {
            cluster.startNode(down);
            eventually(
                    "all brokers are up", () -> admin.describeCluster().nodes().get().size() == 3);
        }
    }

    @Test
    void describesTheQuorumAndTheFeatureLevel() throws Exception {
        QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();

        assertThat(quorum.voters())
                .extracting(QuorumInfo.ReplicaState::replicaId)
                .containsExactly(0, 1, 2);
        assertThat(quorum.nodes()).containsKey(quorum.leaderId());
        assertThat(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
                .containsKey(UpdateFeaturesHandler.FEATURE)
                .containsEntry(
                        "metadata.version", new FinalizedVersionRange((short) 25, (short) 25));
    }
}
