package io.kq.broker.kafka.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.stub.StreamObserver;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.broker.request.Resource;
import io.kq.broker.request.TestPolicy;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData;
import io.kq.kafka.shaded.common.message.CreateTopicsResponseData;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.rpc.QuotaCodec;
import io.kq.runtime.Eventually;
import io.kq.v1.AclServiceGrpc;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.JoinGroup;
import io.kq.v1.ListAclsRequest;
import io.kq.v1.ListQuotasRequest;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.QuotaServiceGrpc;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import io.kq.v1.TopicServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Host ACLs, patterns under ACLs and quotas on work, as Kafka and gRPC clients meet them. Node 1
 * has to forward to the controller.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientLimitsIT {

    private SecuredCluster cluster;
    private Admin root;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = new SecuredCluster(directory, 2, "coordination.shards=1");
        root = cluster.rootAdmin();
    }

    @AfterAll
    void stop() {
        root.close();
        cluster.close();
    }

    /** Node 1 forwards the creation, and the controller must not see node 1's address instead. */
    @Test
    void anAclForOneHostAppliesToClientsAtThatAddressOnly() throws Exception {
        List<AclBinding> acls =
                List.of(
                        creation("here", "127.0.0.1", AclPermissionType.ALLOW),
                                creation("there", "10.1.2.3", AclPermissionType.ALLOW),
                        creation("not-here", "*", AclPermissionType.ALLOW),
                                creation("not-here", "127.0.0.1", AclPermissionType.DENY),
                        creation("not-there", "*", AclPermissionType.ALLOW),
                                creation("not-there", "10.1.2.3", AclPermissionType.DENY));
        root.createAcls(acls).all().get();
        for (int nodeId = 0; nodeId < 2; nodeId++) {
            var topics = TopicServiceGrpc.newBlockingStub(cluster.grpcAs(nodeId, "heidi"));
            String suffix = "-" + nodeId;
            Function<String, CreateTopicRequest> topic =
                    name -> CreateTopicRequest.newBuilder().setName(name + suffix).build();
            Eventually.eventually(
                    "the node has the ACLs",
                    () -> topics.createTopic(topic.apply("here")).hasTopic());
            assertThat(topics.createTopic(topic.apply("not-there")).hasTopic()).isTrue();
            for (String denied : List.of("there", "not-here")) {
                assertThatThrownBy(() -> topics.createTopic(topic.apply(denied)))
                        .hasMessageContaining("may not CREATE");
            }
            try (RawKafkaClient client = cluster.connect(nodeId, "heidi")) {
                assertThat(create(client, "here-kafka" + suffix, 1, 7).topics())
                        .allMatch(result -> result.errorCode() == 0);
                assertThat(create(client, "there-kafka" + suffix, 1, 7).topics())
                        .allMatch(result ->
                                result.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code());
            }
        }
    }

    private static AclBinding creation(String prefix, String host, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:heidi", host, AclOperation.CREATE, permission));
    }

    private static CreateTopicsResponseData create(
            RawKafkaClient client, String topic, int partitions, int version) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics()
                .add(
                        new CreateTopicsRequestData.CreatableTopic()
                                .setName(topic)
                                .setNumPartitions(partitions)
                                .setReplicationFactor((short) 1));
        return client.call(request, version, CreateTopicsResponseData.class);
    }

    /** Like Strimzi's User Operator, which names all four quotas in each change. */
    private void setOnly(String user, String key, @Nullable Double value) throws Exception {
        List<ClientQuotaAlteration.Op> ops =
                Stream.of(
                                "producer_byte_rate",
                                "consumer_byte_rate",
                                "request_percentage",
                                "controller_mutation_rate",
                                "unknown")
                        .map(one ->
                                new ClientQuotaAlteration.Op(one, one.equals(key) ? value : null))
                        .toList();
        root.alterClientQuotas(
                        List.of(
                                new ClientQuotaAlteration(
                                        new ClientQuotaEntity(Map.of("user", user)), ops)))
                .all()
                .get();
        for (int nodeId = 0; nodeId < 2; nodeId++) {
            var quotas =
                    QuotaServiceGrpc.newBlockingStub(cluster.grpcAs(nodeId, SecuredCluster.ROOT));
            Eventually.eventually(
                    "the node has the quota",
                    () ->
                            quotas
                                    .listQuotas(ListQuotasRequest.getDefaultInstance())
                                    .getQuotasList()
                                    .stream()
                                    .filter(quota -> quota.getEntity().getUser().equals(user))
                                    .map(quota -> QuotaCodec.fromProto(quota).value())
                                    .toList()
                                    .equals(Stream.ofNullable(value).toList()));
        }
    }

    @Test
    void aClientOverItsMutationRateIsRejectedOrIfOldOnlyThrottled() throws Exception {
        cluster.add(
                List.of(
                        TestPolicy.acl(
                                "ivan", io.kq.protocol.acl.AclOperation.ALL, Resource.topic("*"))));
        setOnly("ivan", "controller_mutation_rate", 0.001);
        try (RawKafkaClient client = cluster.connect("ivan");
                RawKafkaClient old = cluster.connect("ivan")) {
            assertThat(create(client, "first", 2, 7).topics())
                    .allMatch(topic -> topic.errorCode() == 0);
            CreateTopicsResponseData rejected = create(client, "second", 1, 7);
            assertThat(rejected.topics())
                    .allMatch(
                            topic -> topic.errorCode() == Errors.THROTTLING_QUOTA_EXCEEDED.code());
            assertThat(rejected.throttleTimeMs()).isGreaterThan(1_000_000);

            CreateTopicsResponseData throttled = create(old, "third", 1, 5);
            assertThat(throttled.topics()).allMatch(topic -> topic.errorCode() == 0);
            assertThat(throttled.throttleTimeMs()).isGreaterThan(rejected.throttleTimeMs());

            var topics = TopicServiceGrpc.newBlockingStub(cluster.grpcAs(0, "ivan"));
            assertThatThrownBy(() ->
                            topics.deleteTopic(
                                    DeleteTopicRequest.newBuilder().setName("first").build()))
                    .hasMessageContaining("controller_mutation_rate=0.001");
        } finally {
            setOnly("ivan", "", null);
        }
    }

    @Test
    void aClientOverItsRequestPercentageIsThrottledOnAnyApi() throws Exception {
        setOnly("judy", "request_percentage", 1e-6);
        try (RawKafkaClient client = cluster.connect("judy");
                RawKafkaClient other = cluster.connect("mallory")) {
            assertThat(
                            client.call(new MetadataRequestData(), 12, MetadataResponseData.class)
                                    .throttleTimeMs())
                    .isEqualTo(1000);
            assertThat(
                            other.call(new MetadataRequestData(), 12, MetadataResponseData.class)
                                    .throttleTimeMs())
                    .isZero();
            // This version has no field for the throttle time.
            assertThat(
                            client.call(new MetadataRequestData(), 1, MetadataResponseData.class)
                                    .brokers())
                    .isNotEmpty();
        } finally {
            setOnly("judy", "", null);
        }
    }

    /** One of the two nodes forwards the gRPC member's session to the coordinator. */
    @Test
    void aPatternMatchesTheTopicsThatTheMemberMayDescribeAndFollowsTheAcls() throws Exception {
        List.of("orders-eu", "orders-us", "orders-secret").forEach(cluster::createTopic);
        var read = io.kq.protocol.acl.AclOperation.READ;
        cluster.add(
                List.of(
                        TestPolicy.acl("kim", read, Resource.group("*")),
                        TestPolicy.acl("kim", read, Resource.topic("orders-eu"))
                                .withHost("127.0.0.1"),
                        TestPolicy.acl("kim", read, Resource.topic("orders-secret"))
                                .withHost("10.1.2.3")));
        Map<String, String> config =
                new HashMap<>(SecuredCluster.login("PLAIN", "token", cluster.token("kim")));
        config.putAll(Map.of("group.id", "kafka", "group.protocol", "consumer"));
        try (var consumer = cluster.nodes().consumer(config)) {
            Callable<Set<String>> assigned =
                    () -> {
                        var _ = consumer.poll(Duration.ofMillis(20));
                        return consumer.assignment().stream()
                                .map(TopicPartition::topic)
                                .collect(Collectors.toSet());
                    };
            awaitAcl("orders-secret");
            consumer.subscribe(new SubscriptionPattern("orders-(eu|us|secret)"));
            Eventually.eventually(
                    "the first topic is assigned",
                    () -> assigned.call().equals(Set.of("orders-eu")));
            for (int nodeId = 0; nodeId < 2; nodeId++) {
                assertThat(firstAssignment(nodeId).get(30, TimeUnit.SECONDS))
                        .contains("orders-eu")
                        .doesNotContain("orders-us", "orders-secret");
            }

            cluster.add(List.of(TestPolicy.acl("kim", read, Resource.topic("orders-us"))));
            Eventually.eventually(
                    "the second topic is assigned",
                    () -> assigned.call().equals(Set.of("orders-eu", "orders-us")));
        }
    }

    private void awaitAcl(String topic) {
        var acls = AclServiceGrpc.newBlockingStub(cluster.grpcAs(1, SecuredCluster.ROOT));
        Eventually.eventually(
                "node 1 has the ACL",
                () ->
                        acls.listAcls(ListAclsRequest.getDefaultInstance())
                                .toString()
                                .contains(topic));
    }

    private CompletableFuture<String> firstAssignment(int nodeId) {
        CompletableFuture<String> assignment = new CompletableFuture<>();
        StreamObserver<SessionRequest> session =
                GroupServiceGrpc.newStub(cluster.grpcAs(nodeId, "kim"))
                        .session(
                                new StreamObserver<SessionResponse>() {
                                    @Override
                                    public void onNext(SessionResponse response) {
                                        if (response.hasAssignment()) {
                                            assignment.complete(
                                                    response.getAssignment().toString());
                                        }
                                    }

                                    @Override
                                    public void onError(Throwable failure) {
                                        assignment.completeExceptionally(failure);
                                    }

                                    @Override
                                    public void onCompleted() {}
                                });
        session.onNext(
                SessionRequest.newBuilder()
                        .setJoin(
                                JoinGroup.newBuilder()
                                        .setGroup("grpc-" + nodeId)
                                        .setTopicPattern(".*"))
                        .build());
        return assignment.whenComplete((first, failure) -> session.onCompleted());
    }

    @Test
    void onlyAClientThatMayDescribeTheOffsetsTopicCreatesItAndOnlyOneWithReadFetchesIt() {
        GetTopicRequest lookup = GetTopicRequest.newBuilder().setName(OffsetsTopic.NAME).build();
        var topics = TopicServiceGrpc.newBlockingStub(cluster.grpcAs(0, "lee"));
        assertThatThrownBy(() -> topics.getTopic(lookup)).hasMessageContaining("does not exist");
        assertThat(
                        TopicServiceGrpc.newBlockingStub(cluster.grpcAs(0, SecuredCluster.ROOT))
                                .listTopics(ListTopicsRequest.getDefaultInstance())
                                .toString())
                .doesNotContain(OffsetsTopic.NAME);

        cluster.add(
                List.of(
                        TestPolicy.acl(
                                "lee",
                                io.kq.protocol.acl.AclOperation.DESCRIBE,
                                Resource.topic(OffsetsTopic.NAME))));
        Eventually.eventually(
                "the topic exists", () -> topics.getTopic(lookup).getTopic().getInternal());

        try (var consumer =
                cluster.nodes()
                        .consumer(SecuredCluster.login("PLAIN", "token", cluster.token("lee")))) {
            TopicPartition partition = new TopicPartition(OffsetsTopic.NAME, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(30)))
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }
}
