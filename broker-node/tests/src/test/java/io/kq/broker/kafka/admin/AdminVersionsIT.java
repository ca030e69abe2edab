package io.kq.broker.kafka.admin;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.AlterConfigsResponseData;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsResponseData;
import io.kq.kafka.shaded.common.message.CreatePartitionsResponseData;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableTopic;
import io.kq.kafka.shaded.common.message.CreateTopicsResponseData;
import io.kq.kafka.shaded.common.message.DeleteTopicsResponseData;
import io.kq.kafka.shaded.common.message.DescribeClusterRequestData;
import io.kq.kafka.shaded.common.message.DescribeClusterResponseData;
import io.kq.kafka.shaded.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import io.kq.kafka.shaded.common.message.DescribeConfigsResponseData;
import io.kq.kafka.shaded.common.message.DescribeLogDirsRequestData;
import io.kq.kafka.shaded.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import io.kq.kafka.shaded.common.message.DescribeLogDirsResponseData;
import io.kq.kafka.shaded.common.message.DescribeQuorumResponseData;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsResponseData;
import io.kq.kafka.shaded.common.message.ElectLeadersResponseData;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsResponseData;
import io.kq.kafka.shaded.common.message.ListConfigResourcesRequestData;
import io.kq.kafka.shaded.common.message.ListConfigResourcesResponseData;
import io.kq.kafka.shaded.common.message.ListPartitionReassignmentsRequestData;
import io.kq.kafka.shaded.common.message.ListPartitionReassignmentsResponseData;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponsePartition;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponseTopic;
import io.kq.kafka.shaded.common.message.UpdateFeaturesResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.record.FeatureLevel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every admin API at every advertised version. The requests go to node 1, which is not the
 * controller and must forward them although {@code forward.enabled} is false.
 */
class AdminVersionsIT {

    private static KafkaCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster =
                KafkaCluster.start(
                        directory, 2, "forward.enabled=false", "num.partitions=2", "rack.id=r{id}");
        try (RawKafkaClient client = cluster.connect()) {
            eventually(
                    "both brokers are up",
                    () ->
                            client.call(Requests.metadata(), 1, MetadataResponseData.class)
                                            .brokers()
                                            .size()
                                    == 2);
            create(client, "shared");
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Stream<DynamicTest> everyVersion(ApiKeys api, KafkaCluster.VersionTest test) {
        return cluster.everyVersion(
                api,
                (controller, version) -> {
                    try (RawKafkaClient client = cluster.connect(1)) {
                        test.run(client, version);
                    }
                });
    }

    /** With one partition, on node 1 only. */
    private static String create(RawKafkaClient client, String name) {
        CreatableTopic topic = Requests.topic(name, -1, -1);
        topic.assignments()
                .add(
                        new CreatableReplicaAssignment()
                                .setPartitionIndex(0)
                                .setBrokerIds(List.of(1)));
        assertThat(
                        client.call(Requests.create(topic), 7, CreateTopicsResponseData.class)
                                .topics()
                                .find(name)
                                .errorCode())
                .isZero();
        return name;
    }

    private static MetadataResponseTopic describe(RawKafkaClient client, String topic) {
        return client.call(
                        Requests.metadata(topic).setAllowAutoTopicCreation(false),
                        13,
                        MetadataResponseData.class)
                .topics()
                .find(topic);
    }

    /** A value is null if the setting is absent. */
    private static Map<String, String> configs(RawKafkaClient client, byte type, String name) {
        Map<String, String> values = new HashMap<>();
        client.call(Requests.describeConfigs(type, name), 4, DescribeConfigsResponseData.class)
                .results()
                .get(0)
                .configs()
                .forEach(config -> values.put(config.name(), config.value()));
        return values;
    }

    @TestFactory
    Stream<DynamicTest> metadataCreatesAMissingTopicAndReturnsItsLeaders() {
        return everyVersion(
                ApiKeys.METADATA,
                (client, version) -> {
                    String name = "auto-" + version;
                    MetadataRequestData request =
                            Requests.metadata(name)
                                    .setIncludeTopicAuthorizedOperations(version >= 8)
                                    .setIncludeClusterAuthorizedOperations(
                                            version >= 8 && version <= 10);
                    MetadataResponseData response =
                            client.call(request, version, MetadataResponseData.class);

                    assertThat(response.brokers().find(1).port()).isEqualTo(cluster.port(1));
                    assertThat(response.brokers().find(1).rack())
                            .isEqualTo(version >= 1 ? "r1" : null);
                    assertThat(response.controllerId()).isEqualTo(version >= 1 ? 0 : -1);
                    MetadataResponseTopic topic = response.topics().find(name);
                    assertThat(topic.partitions())
                            .extracting(MetadataResponsePartition::leaderId)
                            .containsExactlyInAnyOrder(0, 1);
                    assertThat(topic.partitions().get(0).leaderEpoch())
                            .isEqualTo(version >= 7 ? 0 : -1);
                    assertThat(topic.topicAuthorizedOperations() > 0).isEqualTo(version >= 8);
                    if (version >= 12) {
                        assertThat(
                                        client.call(
                                                        Requests.metadata(topic.topicId()),
                                                        version,
                                                        MetadataResponseData.class)
                                                .topics()
                                                .find(name)
                                                .partitions())
                                .hasSize(2);
                    }
                });
    }

    @TestFactory
    Stream<DynamicTest> createTopics() {
        return everyVersion(
                ApiKeys.CREATE_TOPICS,
                (client, version) -> {
                    String name = "created-" + version;
                    var request =
                            Requests.create(
                                            Requests.topic(name, -1, -1),
                                            Requests.topic("shared", 1, 1))
                                    .setTimeoutMs(0);
                    var results =
                            client.call(request, version, CreateTopicsResponseData.class).topics();

                    assertThat(results)
                            .extracting(result -> Errors.forCode(result.errorCode()))
                            .containsExactly(Errors.NONE, Errors.TOPIC_ALREADY_EXISTS);
                    assertThat(results.find(name).numPartitions()).isEqualTo(version >= 5 ? 2 : -1);
                    assertThat(results.find(name).topicId())
                            .isEqualTo(
                                    version >= 7
                                            ? describe(client, name).topicId()
                                            : Uuid.ZERO_UUID);
                });
    }

    @TestFactory
    Stream<DynamicTest> deleteTopics() {
        return everyVersion(
                ApiKeys.DELETE_TOPICS,
                (client, version) -> {
                    String name = create(client, "deleted-" + version);
                    assertThat(
                                    client.call(
                                                    Requests.delete(version, name, "missing"),
                                                    version,
                                                    DeleteTopicsResponseData.class)
                                            .responses())
                            .extracting(result -> Errors.forCode(result.errorCode()))
                            .containsExactly(Errors.NONE, Errors.UNKNOWN_TOPIC_OR_PARTITION);
                    assertThat(describe(client, name).errorCode())
                            .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
                });
    }

    @TestFactory
    Stream<DynamicTest> createPartitions() {
        return everyVersion(
                ApiKeys.CREATE_PARTITIONS,
                (client, version) -> {
                    String name = create(client, "grown-" + version);
                    assertThat(
                                    client.call(
                                                    Requests.grow(name, 3),
                                                    version,
                                                    CreatePartitionsResponseData.class)
                                            .results()
                                            .get(0)
                                            .errorCode())
                            .isZero();
                    assertThat(describe(client, name).partitions()).hasSize(3);
                });
    }

    @TestFactory
    Stream<DynamicTest> describeCluster() {
        return everyVersion(
                ApiKeys.DESCRIBE_CLUSTER,
                (client, version) -> {
                    var response =
                            client.call(
                                    new DescribeClusterRequestData(),
                                    version,
                                    DescribeClusterResponseData.class);
                    assertThat(response.clusterId()).isNotEmpty();
                    assertThat(response.brokers())
                            .extracting(DescribeClusterBroker::port)
                            .containsExactly(cluster.port(0), cluster.port(1));
                });
    }

    @TestFactory
    Stream<DynamicTest> describeTopicPartitions() {
        return everyVersion(
                ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                (client, version) -> {
                    var topics =
                            client.call(
                                            Requests.topicPartitions("shared", "missing"),
                                            version,
                                            DescribeTopicPartitionsResponseData.class)
                                    .topics();
                    assertThat(topics.find("missing").errorCode())
                            .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
                    assertThat(topics.find("shared").partitions().get(0).isrNodes())
                            .containsExactly(1);
                });
    }

    @TestFactory
    Stream<DynamicTest> describeConfigsOfAnotherBroker() {
        return everyVersion(
                ApiKeys.DESCRIBE_CONFIGS,
                (client, version) -> {
                    var request =
                            Requests.describeConfigs(ConfigCodes.BROKER, "0")
                                    .setIncludeDocumentation(version >= 3);
                    request.resources().get(0).setConfigurationKeys(List.of("broker.rack"));
                    assertThat(
                                    client.call(request, version, DescribeConfigsResponseData.class)
                                            .results()
                                            .get(0)
                                            .configs())
                            .extracting(
                                    config -> config.value(),
                                    config -> config.readOnly(),
                                    config -> config.synonyms().size())
                            .containsExactly(tuple("r0", true, 2));
                });
    }

    @TestFactory
    Stream<DynamicTest> alterConfigsAcceptsWhatWasDescribedAndResetsWhatItOmits() {
        return everyVersion(
                ApiKeys.ALTER_CONFIGS,
                (client, version) -> {
                    writeBackAndReset(client, version, ConfigCodes.TOPIC, "shared", "retention.ms");
                    writeBackAndReset(client, version, ConfigCodes.BROKER, "0", "log.retention.ms");
                });
    }

    private static void writeBackAndReset(
            RawKafkaClient client, short version, byte type, String name, String key) {
        Map<String, String> original = configs(client, type, name);
        Map<String, String> edited = new HashMap<>(original);
        edited.put(key, "123456789");
        for (Map<String, String> values : List.of(edited, Map.<String, String>of())) {
            var result =
                    client.call(
                                    Requests.replaceConfigs(type, name, values),
                                    version,
                                    AlterConfigsResponseData.class)
                            .responses()
                            .get(0);
            assertThat(result.errorMessage()).isNull();
            assertThat(configs(client, type, name)).isEqualTo(values.isEmpty() ? original : edited);
        }
    }

    @TestFactory
    Stream<DynamicTest> incrementalAlterConfigs() {
        return everyVersion(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                (client, version) -> {
                    String name = create(client, "altered-" + version);
                    var request =
                            Requests.setConfig(ConfigCodes.TOPIC, name, "segment.ms", "60000");
                    assertThat(
                                    client.call(
                                                    request,
                                                    version,
                                                    IncrementalAlterConfigsResponseData.class)
                                            .responses()
                                            .get(0)
                                            .errorCode())
                            .isZero();
                    assertThat(configs(client, ConfigCodes.TOPIC, name))
                            .containsEntry("segment.ms", "60000");
                });
    }

    @TestFactory
    Stream<DynamicTest> listConfigResources() {
        return everyVersion(
                ApiKeys.LIST_CONFIG_RESOURCES,
                (client, version) -> {
                    var request =
                            new ListConfigResourcesRequestData()
                                    .setResourceTypes(
                                            version == 0 ? List.of() : List.of(ConfigCodes.BROKER));
                    assertThat(
                                    client.call(
                                                    request,
                                                    version,
                                                    ListConfigResourcesResponseData.class)
                                            .configResources())
                            .extracting(resource -> resource.resourceName())
                            .isEqualTo(version == 0 ? List.of() : List.of("0", "1"));
                });
    }

    @TestFactory
    Stream<DynamicTest> describeLogDirs() {
        return everyVersion(
                ApiKeys.DESCRIBE_LOG_DIRS,
                (client, version) -> {
                    DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
                    request.topics()
                            .add(
                                    new DescribableLogDirTopic()
                                            .setTopic("shared")
                                            .setPartitions(List.of(0, 9)));
                    var directory =
                            client.call(request, version, DescribeLogDirsResponseData.class)
                                    .results()
                                    .get(0);
                    assertThat(directory.logDir()).contains("node-1");
                    assertThat(directory.totalBytes() > 0).isEqualTo(version >= 4);
                    assertThat(directory.topics())
                            .extracting(topic -> topic.name(), topic -> topic.partitions().size())
                            .containsExactly(tuple("shared", 1));
                });
    }

    @TestFactory
    Stream<DynamicTest> describeQuorum() {
        return everyVersion(
                ApiKeys.DESCRIBE_QUORUM,
                (client, version) -> {
                    var response =
                            client.call(
                                    Requests.quorum(), version, DescribeQuorumResponseData.class);
                    var quorum = response.topics().get(0).partitions().get(0);
                    assertThat(quorum.leaderEpoch()).isPositive();
                    assertThat(quorum.currentVoters())
                            .extracting(voter -> voter.replicaId(), voter -> voter.logEndOffset())
                            .containsExactly(tuple(0, quorum.highWatermark()));
                    assertThat(response.nodes()).hasSize(version >= 2 ? 1 : 0);
                });
    }

    @TestFactory
    Stream<DynamicTest> electLeaders() {
        return everyVersion(
                ApiKeys.ELECT_LEADERS,
                (client, version) ->
                        assertThat(
                                        client.call(
                                                        Requests.elect("shared", 9, 0),
                                                        version,
                                                        ElectLeadersResponseData.class)
                                                .replicaElectionResults()
                                                .iterator()
                                                .next()
                                                .partitionResult())
                                .extracting(result -> Errors.forCode(result.errorCode()))
                                .containsExactly(
                                        Errors.UNKNOWN_TOPIC_OR_PARTITION,
                                        Errors.ELECTION_NOT_NEEDED));
    }

    @TestFactory
    Stream<DynamicTest> alterPartitionReassignments() {
        return everyVersion(
                ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                (client, version) -> {
                    String name = create(client, "moved-" + version);
                    var response =
                            client.call(
                                    Requests.reassign(name, List.of(0), 9, 0),
                                    version,
                                    AlterPartitionReassignmentsResponseData.class);
                    assertThat(response.responses().get(0).partitions())
                            .extracting(partition -> Errors.forCode(partition.errorCode()))
                            .containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NONE);
                    eventually(
                            "the replica has moved",
                            () ->
                                    describe(client, name)
                                            .partitions()
                                            .get(0)
                                            .replicaNodes()
                                            .equals(List.of(0)));
                });
    }

    @TestFactory
    Stream<DynamicTest> listPartitionReassignments() {
        return everyVersion(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                (client, version) -> {
                    var response =
                            client.call(
                                    new ListPartitionReassignmentsRequestData(),
                                    version,
                                    ListPartitionReassignmentsResponseData.class);
                    assertThat(response.errorCode()).isZero();
                    assertThat(response.topics()).isEmpty();
                });
    }

    @TestFactory
    Stream<DynamicTest> updateFeatures() {
        return everyVersion(
                ApiKeys.UPDATE_FEATURES,
                (client, version) -> {
                    int latest = FeatureLevel.METADATA_LATEST;
                    assertThat(
                                    Stream.of(
                                            Requests.feature(UpdateFeaturesHandler.FEATURE, latest),
                                            Requests.feature(
                                                    UpdateFeaturesHandler.FEATURE, latest - 1),
                                            Requests.feature(
                                                    UpdateFeaturesHandler.FEATURE, latest + 1),
                                            Requests.feature("metadata.version", latest)))
                            .extracting(request ->
                                    Errors.forCode(
                                            client.call(
                                                            request,
                                                            version,
                                                            UpdateFeaturesResponseData.class)
                                                    .errorCode()))
                            .containsExactly(
                                    Errors.NONE,
                                    Errors.INVALID_UPDATE_VERSION,
                                    Errors.INVALID_UPDATE_VERSION,
                                    Errors.INVALID_UPDATE_VERSION);
                });
    }
}
