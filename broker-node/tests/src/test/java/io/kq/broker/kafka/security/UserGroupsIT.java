package io.kq.broker.kafka.security;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.broker.rest.RestClient;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.protocol.rpc.MembershipCodec;
import io.kq.runtime.FreePorts;
import io.kq.v1.AlterMembershipsRequest;
import io.kq.v1.AlterMembershipsResponse;
import io.kq.v1.ListMembershipsRequest;
import io.kq.v1.ListMembershipsResponse;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.UserServiceGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The ACLs of a group, for its stored and claimed members, on each protocol. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UserGroupsIT {

    private final RestClient http = new RestClient(FreePorts.next());
    private SecuredCluster cluster;
    private Admin kafka;
    private UserServiceGrpc.UserServiceBlockingStub root;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = new SecuredCluster(directory, 1, "admin.listener=127.0.0.1:" + http.port());
        root = UserServiceGrpc.newBlockingStub(cluster.grpcAs(0, SecuredCluster.ROOT));
        kafka = cluster.rootAdmin();
        cluster.createTopic("orders");
        cluster.createTopic("payroll");
        cluster.add(
                List.of(
                        read("sales", ResourceType.TOPIC, "orders"),
                        read("sales", ResourceType.GROUP, "*"),
                        read("sales", ResourceType.SUBJECT, "*"),
                        read("hr", ResourceType.TOPIC, "payroll")));
    }

    @AfterAll
    void stop() {
        kafka.close();

        cluster.close();
    }

    private static AclBinding read(String group, ResourceType type, String name) {
        return new AclBinding(
                type,
                name,
                PatternType.LITERAL,
                Principal.group(group),
                AclOperation.READ,
                AclPermission.ALLOW);
    }

    private static List<String> topics(RawKafkaClient client) {
        return client
                .call(new MetadataRequestData().setTopics(null), 12, MetadataResponseData.class)
                .topics()
                .stream()
                .map(topic -> topic.name())
                .toList();
    }

    private AlterMembershipsResponse alter(
            List<UserMembership> added, List<UserMembership> removed) {
        return root.alterMemberships(
                AlterMembershipsRequest.newBuilder()
                        .addAllAdded(MembershipCodec.toProto(added))
                        .addAllRemoved(MembershipCodec.toProto(removed))
                        .build());
    }

    private RestClient as(String user, String... groups) {
        return http.with(
                "Authorization", CallHeaders.BEARER + cluster.token(user, List.of(groups)));
    }

    @Test
    void aStoredMembershipAppliesToAnOpenConnection() throws Exception {
        List<UserMembership> bob = List.of(new UserMembership("hr", "bob"));
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        kafka.alterUserScramCredentials(
                        List.of(new UserScramCredentialUpsertion("bob", scram, "secret")))
                .all()
                .get();

        try (Admin client =
                cluster.nodes().admin(SecuredCluster.login("SCRAM-SHA-256", "bob", "secret"))) {
            assertThat(alter(bob, List.of()).getWarningsList()).isEmpty();
            assertThat(client.listTopics().names().get()).containsExactly("payroll");
            alter(List.of(), bob);
            assertThat(client.listTopics().names().get()).isEmpty();
        }
        assertThat(cluster.audited("AlterMemberships", "bob", "OK")).hasSize(2);
    }

    @Test
    void reauthenticationReplacesTheClaimedGroups() {
        try (RawKafkaClient client = cluster.nodes().connect()) {
            SecuredCluster.logIn(client, cluster.token("alice", List.of("sales")));
            assertThat(topics(client)).containsExactly("orders");
            SecuredCluster.logIn(client, cluster.token("alice", List.of("hr")));
            assertThat(topics(client)).containsExactly("payroll");
        }
    }

    @Test
    void claimedGroupsApplyToGrpcAndTheRegistry() {
        as(SecuredCluster.ROOT).register("orders-value", "JSON", "{}");
        Channel channel =
                cluster.grpc(0, CallHeaders.BEARER + cluster.token("alice", List.of("sales")));

        assertThat(
                        TopicServiceGrpc.newBlockingStub(channel)
                                .listTopics(ListTopicsRequest.getDefaultInstance())
                                .getTopicsList())
                .extracting(topic -> topic.getName())
                .containsExactly("orders");
        assertThat(as("alice", "sales").get("/subjects").ok()).contains("orders-value");
        assertThat(as("alice").get("/subjects").body()).doesNotContain("orders-value");
        assertThat(as("alice", "sales").get("/api/v1/memberships").status()).isEqualTo(403);
    }

    @Test
    void aPatternSubscriptionFollowsTheMemberships() throws Exception {
        Map<String, String> settings =
                new HashMap<>(
                        SecuredCluster.login(
                                "PLAIN", "token", cluster.token("carol", List.of("sales"))));
        settings.putAll(
                Map.of(
                        "group.id",
                        "pattern",
                        "group.protocol",
                        "consumer",
                        "enable.auto.commit",
                        "false"));
        try (KafkaConsumer<byte[], byte[]> consumer = cluster.nodes().consumer(settings)) {
            consumer.subscribe(new SubscriptionPattern(".*"));
            awaitTopics(consumer, Set.of("orders"));
            alter(List.of(new UserMembership("hr", "carol")), List.of());
            awaitTopics(consumer, Set.of("orders", "payroll"));
        }
    }

    private static void awaitTopics(KafkaConsumer<?, ?> consumer, Set<String> topics) {
        eventually(
                "the member has " + topics,
                () -> {
                    consumer.poll(Duration.ofMillis(50));
                    return consumer.assignment().stream()
                            .map(TopicPartition::topic)
                            .collect(Collectors.toSet())
                            .equals(topics);
                });
    }

    @Test
    void membershipsAreListedInPagesAndNamesAreChecked() throws Exception {
        List<UserMembership> many =
                IntStream.range(0, 1_001)
                        .mapToObj(i -> new UserMembership("Straße 1", "CN=" + i))
                        .toList();
        alter(many, List.of());

        ListMembershipsRequest.Builder request = ListMembershipsRequest.newBuilder();
        List<UserMembership> listed = new ArrayList<>();
        do {
            ListMembershipsResponse page = root.listMemberships(request.build());
            listed.addAll(MembershipCodec.fromProto(page.getMembershipsList()));
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());

        assertThat(listed).doesNotHaveDuplicates().containsAll(many);
        for (String name : List.of("", "*", "a\tb", "User:bob", "x".repeat(256))) {
            assertThatThrownBy(() -> alter(List.of(new UserMembership("hr", name)), List.of()))
                    .hasMessageContaining("INVALID_ARGUMENT");
        }
    }

    @Test
    void aGroupsLagInTheConsoleLeavesOutHiddenTopics() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.nodes()
                        .producer(
                                SecuredCluster.login(
                                        "PLAIN", "token", cluster.token(SecuredCluster.ROOT)))) {
            for (String topic : List.of("orders", "payroll", "payroll")) {
                producer.send(new ProducerRecord<>(topic, 0, null, new byte[1])).get();
                kafka.alterConsumerGroupOffsets(
                                "billing",
                                Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
        }
        String path = "/api/v1/history/groups";
        eventually(
                "the lag is sampled",
                () -> as("dave", "sales", "hr").get(path).ok().contains("[3.0]"));

        assertThat(as("dave", "sales").get(path).ok()).contains("[1.0]").doesNotContain("3.0");
        assertThat(as("dave", "sales").get(path + "/billing").ok())
                .contains("1.0]")
                .doesNotContain("3.0", "payroll");
    }
}
