package io.kq.broker.kafka.admin;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.message.ApiVersionsRequestData;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.ConfigChange;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.ExportMetadataRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 0 is the controller and the coordinator; node 1 is only a broker. */
class ControllersAndGroupConfigsIT {

    private static final String SESSION = "consumer.session.timeout.ms";
    private static final String HEARTBEAT = "consumer.heartbeat.interval.ms";
    private static final String ASSIGNMENT = "consumer.assignment.interval.ms";

    private static KafkaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = KafkaCluster.start(directory, 2, "group.consumer.session.timeout.ms=600000");
        admin = cluster.admin();
        eventually("all brokers are up", () -> admin.describeCluster().nodes().get().size() == 2);
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static ConfigResource group(String id) {
        return new ConfigResource(ConfigResource.Type.GROUP, id);
    }

    private static void alter(
            Admin client, ConfigResource resource, OpType type, String name, String value)
            throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), type);
        client.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private static Config describe(Admin client, ConfigResource resource) throws Exception {
        DescribeConfigsOptions options = new DescribeConfigsOptions().includeSynonyms(true);
        return requireNonNull(
                client.describeConfigs(List.of(resource), options).all().get().get(resource));
    }

    private static ConsumerGroupHeartbeatResponseData heartbeat(String group, int epoch) {
        return heartbeat(group, "m", epoch);
    }

    private static ConsumerGroupHeartbeatResponseData heartbeat(
            String group, String memberId, int epoch) {
        try (RawKafkaClient client = cluster.connect(0)) {
            return client.call(
                    heartbeatRequest(group, memberId, epoch),
                    1,
                    ConsumerGroupHeartbeatResponseData.class);
        }
    }

    private static ConsumerGroupHeartbeatRequestData heartbeatRequest(
            String group, String memberId, int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(memberId)
                .setMemberEpoch(epoch)
                .setRebalanceTimeoutMs(600_000)
                .setSubscribedTopicNames(List.of("t"))
                .setTopicPartitions(List.of());
    }

    private static int join(String group) {
        eventually("the member joins", () -> heartbeat(group, 0).errorCode() == 0);
        return heartbeat(group, 0).memberEpoch();
    }

    private static int memberCount(String group) throws Exception {
        return requireNonNull(admin.describeConsumerGroups(List.of(group)).all().get().get(group))
                .members()
                .size();
    }

    @Test
    void adminClientBootstrapsFromControllers() throws Exception {
        ConfigResource controller = new ConfigResource(ConfigResource.Type.BROKER, "0");
        try (Admin client =
                Admin.create(Map.of("bootstrap.controllers", "127.0.0.1:" + cluster.port(1)))) {
            assertThat(client.describeCluster().nodes().get())
                    .extracting(Node::id, Node::port)
                    .containsExactly(tuple(0, cluster.port(0)));
            assertThat(client.describeCluster().controller().get().id()).isZero();
            assertThat(client.describeMetadataQuorum().quorumInfo().get().leaderId()).isZero();
            assertThat(client.describeFeatures().featureMetadata().get().finalizedFeatures())
                    .containsKey("kq.metadata.version");
            assertThat(client.listPartitionReassignments().reassignments().get()).isEmpty();

            alter(client, controller, OpType.SET, "log.retention.ms", "86400000");

            assertThat(describe(client, controller).get("log.retention.ms").value())
                    .isEqualTo("86400000");
        }
    }

    @Test
    void groupConfigOverridesTheNodeSettingUntilItIsDeleted() throws Exception {
        ConfigResource group = group("described");
        alter(admin, group, OpType.SET, SESSION, "9000");

        ConfigEntry entry = describe(admin, group).get(SESSION);
        assertThat(entry.type()).isEqualTo(ConfigEntry.ConfigType.LONG);
        assertThat(entry.synonyms())
                .extracting(ConfigSynonym::name, ConfigSynonym::value, ConfigSynonym::source)
                .containsExactly(
                        tuple(SESSION, "9000", ConfigSource.DYNAMIC_GROUP_CONFIG),
                        tuple("group." + SESSION, "600000", ConfigSource.STATIC_BROKER_CONFIG),
                        tuple("group." + SESSION, "45000", ConfigSource.DEFAULT_CONFIG));
        assertThat(
                        admin.listConfigResources(
                                        Set.of(group.type()), new ListConfigResourcesOptions())
                                .all()
                                .get())
                .contains(group);
        assertThatThrownBy(() -> alter(admin, group, OpType.SET, HEARTBEAT, "3001"))
                .hasCauseInstanceOf(InvalidConfigurationException.class);

        alter(admin, group, OpType.DELETE, SESSION, "");

        assertThat(describe(admin, group).get(SESSION).value()).isEqualTo("600000");
    }

    @Test
    void runningMemberAdoptsTheConfigsOfItsGroupOnly() throws Exception {
        int epoch = join("tuned");
        int otherEpoch = join("other");

        alter(admin, group("tuned"), OpType.SET, HEARTBEAT, "20");

        assertThat(heartbeat("tuned", epoch).heartbeatIntervalMs()).isEqualTo(20);
        assertThat(heartbeat("other", otherEpoch).heartbeatIntervalMs()).isGreaterThan(20);

        alter(admin, group("tuned"), OpType.SET, SESSION, "500");
        heartbeat("tuned", epoch);

        eventually("the silent member is removed", () -> memberCount("tuned") == 0);
        assertThat(memberCount("other")).isOne();
    }

    @Test
    void assignmentIntervalOfTheBrokersAppliesUnlessTheGroupOverridesIt() throws Exception {
        ConfigResource brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        alter(admin, brokers, OpType.SET, "group." + ASSIGNMENT, "15000");
        try {
            int epoch = join("paced");
            assertThat(heartbeat("paced", "second", 0).memberEpoch()).isEqualTo(epoch);
            assertThat(describe(admin, group("paced")).get(ASSIGNMENT).value()).isEqualTo("15000");

            alter(admin, group("eager"), OpType.SET, ASSIGNMENT, "0");
            int eagerEpoch = join("eager");
            assertThat(heartbeat("eager", "second", 0).memberEpoch()).isEqualTo(eagerEpoch + 1);
        } finally {
            alter(admin, brokers, OpType.DELETE, "group." + ASSIGNMENT, "");
        }
    }

    @Test
    void grpcChangeIsForwardedAndBackedUpForClientsThatCanReadIt() throws Exception {
        AlterConfigsRequest.Builder request =
                AlterConfigsRequest.newBuilder()
                        .addChanges(ConfigChange.newBuilder().setName(SESSION).setValue("7000"));
        request.getResourceBuilder()
                .setType(ConfigResourceType.CONFIG_RESOURCE_TYPE_GROUP)
                .setName("forwarded");

        var response =
                ConfigServiceGrpc.newBlockingStub(cluster.channel(1)).alterConfigs(request.build());

        assertThat(response.getVersion()).isPositive();
        assertThat(backup(true)).contains("group-config forwarded " + SESSION + " 7000\n");
        assertThat(backup(false)).doesNotContain("group-config");
    }

    private static String backup(boolean complete) {
        return ClusterServiceGrpc.newBlockingStub(cluster.channel(1))
                .exportMetadata(
                        ExportMetadataRequest.newBuilder().setIncludeCredentials(complete).build())
                .getBackup();
    }

    @Test
    void disabledConsumerProtocolOnlyLetsMembersLeave() throws Exception {
        ConfigResource brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        int epoch = join("disabled");
        alter(admin, brokers, OpType.SET, "group.consumer.enabled", "false");
        try {
            for (int sent : List.of(epoch, 0)) {
                assertThat(Errors.forCode(heartbeat("disabled", sent).errorCode()))
                        .isEqualTo(Errors.UNSUPPORTED_VERSION);
            }
            assertThat(heartbeat("disabled", -1).errorCode()).isZero();
            assertThat(memberCount("disabled")).isZero();
        } finally {
            alter(admin, brokers, OpType.DELETE, "group.consumer.enabled", "");
        }
        assertThat(heartbeat("disabled", 0).errorCode()).isZero();
    }

    private static int firstHeartbeatInterval(String software) {
        try (RawKafkaClient client = cluster.connect(0)) {
            client.call(
                    new ApiVersionsRequestData()
                            .setClientSoftwareName(software)
                            .setClientSoftwareVersion("1"),
                    3,
                    ApiVersionsResponseData.class);
            return client.call(
                            heartbeatRequest(software, "m", 0),
                            1,
                            ConsumerGroupHeartbeatResponseData.class)
                    .heartbeatIntervalMs();
        }
    }

    @Test
    void onlyTheJavaClientGetsAShortHeartbeatInterval() {
        eventually(
                "the members join",
                () ->
                        firstHeartbeatInterval("apache-kafka-java") > 0
                                && firstHeartbeatInterval("librdkafka") > 0);

        assertThat(firstHeartbeatInterval("apache-kafka-java")).isEqualTo(100);
        assertThat(firstHeartbeatInterval("librdkafka")).isEqualTo(5_000);
    }
}
