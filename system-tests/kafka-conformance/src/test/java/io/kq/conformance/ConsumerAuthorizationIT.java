package io.kq.conformance;

import static io.kq.runtime.Eventually.eventually;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_USER1;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_USER1_PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterTest;
import org.junit.jupiter.api.AfterEach;

/**
 * The cases of Kafka's {@code GroupAuthorizerIntegrationTest}, which gets its principal from a
 * plug-in. Here the client logs in. Each protocol has a topic and a group of its own name.
 */
class ConsumerAuthorizationIT {

    private static final Duration POLL = Duration.ofSeconds(30);
    private static final String LOGIN =
            "%s required username=\"%s\" password=\"%s\";"
                    .formatted(
                            PlainLoginModule.class.getName(),
                            KAFKA_PLAIN_USER1,
                            KAFKA_PLAIN_USER1_PASSWORD);

    private final ClusterInstance cluster;
    private final Admin admin;

    ConsumerAuthorizationIT(ClusterInstance cluster) {
        this.cluster = cluster;
        this.admin = cluster.admin();
    }

    @AfterEach
    void closeAdmin() {
        admin.close();
    }

    private AclBinding allow(AclOperation operation, ResourceType type, String name)
            throws Exception {
        AclBinding acl =
                new AclBinding(
                        new ResourcePattern(type, name, PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:" + KAFKA_PLAIN_USER1,
                                "*",
                                operation,
                                AclPermissionType.ALLOW));
        admin.createAcls(List.of(acl)).all().get();
        return acl;
    }

    private void send(String topic) throws Exception {
        try (Producer<byte[], byte[]> producer =
                cluster.producer(Map.of("sasl.jaas.config", LOGIN))) {
            producer.send(new ProducerRecord<>(topic, new byte[1])).get();
        }
    }

    private Consumer<byte[], byte[]> consumer(GroupProtocol protocol) {
        return cluster.consumer(
                Map.of(
                        "sasl.jaas.config",
                        LOGIN,
                        "group.protocol",
                        protocol.name,
                        "group.id",
                        protocol.name,
                        "enable.auto.commit",
                        "false"));
    }

    /** Creates a topic that the user may write and read, with one record. */
    private void fill(String topic) throws Exception {
        cluster.createTopic(topic, 1, (short) 1);
        allow(AclOperation.WRITE, ResourceType.TOPIC, topic);
        allow(AclOperation.READ, ResourceType.TOPIC, topic);
        send(topic);
    }

    @ClusterTest(brokerSecurityProtocol = SecurityProtocol.SASL_PLAINTEXT)
    void aclOnTheGroupGrantsNothingOnTheTopic() throws Exception {
        for (GroupProtocol protocol : cluster.supportedGroupProtocols()) {
            String name = protocol.name;
            cluster.createTopic(name, 1, (short) 1);
            allow(AclOperation.CREATE, ResourceType.TOPIC, name);
            allow(AclOperation.READ, ResourceType.GROUP, name);

            assertThatThrownBy(() -> send(name))
                    .cause()
                    .isInstanceOfSatisfying(
                            TopicAuthorizationException.class,
                            denied -> assertThat(denied.unauthorizedTopics()).containsOnly(name));
            try (Consumer<byte[], byte[]> consumer = consumer(protocol)) {
                consumer.assign(List.of(new TopicPartition(name, 0)));
                assertThatExceptionOfType(TopicAuthorizationException.class)
                        .isThrownBy(() -> consumer.poll(POLL))
                        .extracting(TopicAuthorizationException::unauthorizedTopics)
                        .isEqualTo(Set.of(name));
            }
        }
    }

    @ClusterTest(brokerSecurityProtocol = SecurityProtocol.SASL_PLAINTEXT)
    void memberNeedsReadOnItsGroupToJoinCommitAndLeave() throws Exception {
        for (GroupProtocol protocol : cluster.supportedGroupProtocols()) {
            String name = protocol.name;
            fill(name);
            try (Consumer<byte[], byte[]> denied = consumer(protocol)) {
                denied.subscribe(List.of(name));
                assertThatExceptionOfType(GroupAuthorizationException.class)
                        .isThrownBy(() -> denied.poll(POLL));
            }

            allow(AclOperation.READ, ResourceType.GROUP, name);
            try (Consumer<byte[], byte[]> consumer = consumer(protocol)) {
                consumer.assign(List.of(new TopicPartition(name, 0)));
                assertThat(consumer.poll(POLL)).hasSize(1);
                consumer.unsubscribe();
                consumer.subscribe(List.of(name));
                assertThat(consumer.poll(POLL)).hasSize(1);
                consumer.unsubscribe();
                awaitEmpty(name);

                consumer.subscribe(List.of(name));
                assertThat(consumer.poll(POLL)).hasSize(1);
                consumer.commitSync();
            }
            awaitEmpty(name);
            assertThat(admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get())
                    .hasEntrySatisfying(
                            new TopicPartition(name, 0),
                            committed -> assertThat(committed.offset()).isEqualTo(1));
        }
    }

    private void awaitEmpty(String group) {
        eventually(
                group + " has no members",
                // Less than the session timeout, so that the member must have left.
                Duration.ofSeconds(30),
                () ->
                        admin.describeConsumerGroups(List.of(group))
                                .all()
                                .get()
                                .get(group)
                                .members()
                                .isEmpty());
    }

    @ClusterTest(brokerSecurityProtocol = SecurityProtocol.SASL_PLAINTEXT)
    void memberThatLosesItsAclCannotCommitButUnsubscribes() throws Exception {
        for (GroupProtocol protocol : cluster.supportedGroupProtocols()) {
            String name = protocol.name;
            fill(name);
            AclBinding read = allow(AclOperation.READ, ResourceType.GROUP, name);
            try (Consumer<byte[], byte[]> consumer = consumer(protocol)) {
                consumer.subscribe(List.of(name));
                assertThat(consumer.poll(POLL)).hasSize(1);

                admin.deleteAcls(List.of(read.toFilter())).all().get();

                assertThatExceptionOfType(GroupAuthorizationException.class)
                        .isThrownBy(consumer::commitSync);
                assertThatCode(consumer::unsubscribe).doesNotThrowAnyException();
            }
        }
    }
}
