package io.kq.broker.kafka.admin;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.ConfigChange;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.TopicServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Static and dynamic defaults of topic configs, on three nodes. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TopicDefaultsIT {

    private static final ConfigResource ALL = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final ConfigResource ONE = new ConfigResource(ConfigResource.Type.BROKER, "1");

    private static KafkaCluster cluster;
    private static Admin admin;
    private static KafkaProducer<byte[], byte[]> producer;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster =
                KafkaCluster.start(
                        directory,
                        3,
                        "min.insync.replicas=3",
                        "log.retention.hours=720",
                        "log.message.timestamp.type=LogAppendTime",
                        "delete.topic.enable=false");
        admin = cluster.admin();
        producer =
                cluster.producer(
                        Map.of("enable.idempotence", "false", "acks", "all", "retries", "0"));
        eventually("all brokers are up", () -> admin.describeCluster().nodes().get().size() == 3);
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        cluster.close();
    }

    private static ConfigResource create(String name, Integer... replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(replicas))))).all().get();
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    private static ConfigEntry entry(ConfigResource resource, String name) throws Exception {
        var options = new DescribeConfigsOptions().includeSynonyms(true);
        return requireNonNull(
                        admin.describeConfigs(List.of(resource), options).all().get().get(resource))
                .get(name);
    }

    private static List<String> synonyms(ConfigEntry entry) {
        return entry.synonyms().stream()
                .map(one -> one.source() + ":" + one.name() + "=" + one.value())
                .toList();
    }

    private static Future<?> alter(
            ConfigResource resource, OpType type, String name, String value) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), type);
        return admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all();
    }

    /** Writes a record without a key, and returns its timestamp or its error's class. */
    private static Object write(String topic) throws InterruptedException {
        try {
            return producer.send(new ProducerRecord<>(topic, 0, 5L, null, new byte[1]))
                    .get()
                    .timestamp();
        } catch (ExecutionException e) {
            return requireNonNull(e.getCause()).getClass();
        }
    }

    private static void assertFails(Future<?> result, Class<?> type, String message) {
        assertThatThrownBy(result::get).cause().isInstanceOf(type).hasMessageContaining(message);
    }

    @Test
    void staticDefaultsApplyAndAreDescribedWithTheirSynonyms() throws Exception {
        ConfigResource topic = create("static", 0);

        eventually("the log append time", () -> write("static") instanceof Long time && time > 5);
        assertThat(entry(topic, "retention.ms").value()).isEqualTo("2592000000");
        assertThat(synonyms(entry(topic, "retention.ms")))
                .containsExactly(
                        "STATIC_BROKER_CONFIG:log.retention.hours=720",
                        "DEFAULT_CONFIG:log.retention.ms=604800000");
        assertThat(entry(ONE, "log.retention.ms").value()).isEqualTo("2592000000");
        assertThat(synonyms(entry(ONE, "min.insync.replicas")))
                .containsExactly(
                        "STATIC_BROKER_CONFIG:min.insync.replicas=3",
                        "DEFAULT_CONFIG:min.insync.replicas=2");
        assertFails(
                admin.deleteTopics(List.of("static")).all(),
                TopicDeletionDisabledException.class,
                "delete.topic.enable is false");
    }

    @Test
    void aDynamicDefaultAppliesToExistingTopicsWithoutAnOverride() throws Exception {
        ConfigResource plain = create("plain", 0);
        ConfigResource own = create("own", 0);
        alter(own, OpType.SET, "cleanup.policy", "delete").get();

        alter(ALL, OpType.SET, "log.cleanup.policy", "compact").get();
        try {
            eventually(
                    "a key is required", () -> write("plain").equals(InvalidRecordException.class));
            assertThat(write("own")).isInstanceOf(Long.class);
            var deletion = Map.of(new TopicPartition("plain", 0), RecordsToDelete.beforeOffset(0));
            assertThatThrownBy(admin.deleteRecords(deletion).all()::get)
                    .hasMessageContaining("Policy");

            alter(plain, OpType.APPEND, "cleanup.policy", "delete").get();
            assertThat(synonyms(entry(plain, "cleanup.policy")))
                    .containsExactly(
                            "DYNAMIC_TOPIC_CONFIG:cleanup.policy=compact,delete",
                            "DYNAMIC_DEFAULT_BROKER_CONFIG:log.cleanup.policy=compact",
                            "DEFAULT_CONFIG:log.cleanup.policy=delete");
            alter(ALL, OpType.APPEND, "log.cleanup.policy", "delete").get();
            assertThat(entry(ALL, "log.cleanup.policy").value()).isEqualTo("compact,delete");
        } finally {
            alter(ALL, OpType.DELETE, "log.cleanup.policy", "").get();
        }
    }

    @Test
    void grpcTakesKafkasNamesToo() throws Exception {
        ConfigResource topic = create("grpc", 0);
        ConfigServiceGrpc.newBlockingStub(cluster.channel(1))
                .alterConfigs(
                        AlterConfigsRequest.newBuilder()
                                .setResource(
                                        io.kq.v1.ConfigResource.newBuilder()
                                                .setType(
                                                        ConfigResourceType
                                                                .CONFIG_RESOURCE_TYPE_BROKER))
                                .addChanges(
                                        ConfigChange.newBuilder()
                                                .setName("message.max.bytes")
                                                .setValue("100MiB"))
                                .addChanges(
                                        ConfigChange.newBuilder()
                                                .setName("log.roll.ms")
                                                .setValue("1h"))
                                .build());

        eventually("the new default", () -> entry(topic, "segment.ms").value().equals("3600000"));
        assertThat(entry(ONE, "log.roll.ms").value()).isEqualTo("3600000");
        assertThat(entry(ONE, "message.max.bytes").value()).isEqualTo("104857600");
    }

    @Test
    void invalidDefaultsAndTopicsAreRejected() throws Exception {
        Class<?> invalid = InvalidConfigurationException.class;
        assertFails(alter(ONE, OpType.SET, "min.insync.replicas", "1"), invalid, "one broker");
        assertFails(alter(ALL, OpType.SET, "min.insync.replicas", "0"), invalid, "at least 1");
        assertFails(alter(ALL, OpType.SET, "log.roll.hours", "1"), invalid, "needs a restart");
        alter(ALL, OpType.SET, "log.cleaner.min.compaction.lag.ms", "5000").get();
        assertFails(
                alter(ALL, OpType.SET, "log.cleaner.max.compaction.lag.ms", "1000"),
                invalid,
                "more than");
        NewTopic lags =
                new NewTopic("lags", 1, (short) 1)
                        .configs(
                                Map.of(
                                        "min.compaction.lag.ms",
                                        "5000",
                                        "max.compaction.lag.ms",
                                        "1000"));
        assertFails(admin.createTopics(List.of(lags)).all(), invalid, "more than");
    }

    @Test
    void aTopicsCompactionLagIsCheckedAgainstTheInheritedOne() throws Exception {
        Class<?> invalid = InvalidConfigurationException.class;
        String min = "log.cleaner.min.compaction.lag.ms";
        String conflict =
                "max.compaction.lag.ms=1000 is less than the broker setting " + min + "=5000";
        ConfigResource topic = create("inherits", 0);
        alter(ALL, OpType.SET, min, "5000").get();
        for (int id = 0; id < 3; id++) {
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "" + id);
            eventually("the default", () -> entry(broker, min).value().equals("5000"));
        }

        NewTopic brief =
                new NewTopic("brief", 1, (short) 1).configs(Map.of("max.compaction.lag.ms", "1s"));
        assertFails(admin.createTopics(List.of(brief)).all(), invalid, conflict);
        CreateTopicRequest overGrpc =
                CreateTopicRequest.newBuilder()
                        .setName("brief")
                        .putAllConfigs(brief.configs())
                        .build();
        assertThatThrownBy(() ->
                        TopicServiceGrpc.newBlockingStub(cluster.channel(1)).createTopic(overGrpc))
                .hasMessageContaining(conflict);
        assertFails(alter(topic, OpType.SET, "max.compaction.lag.ms", "1000"), invalid, conflict);

        List<AlterConfigOp> both =
                List.of(
                        new AlterConfigOp(
                                new ConfigEntry("min.compaction.lag.ms", "0"), OpType.SET),
                        new AlterConfigOp(
                                new ConfigEntry("max.compaction.lag.ms", "1000"), OpType.SET));
        admin.incrementalAlterConfigs(Map.of(topic, both)).all().get();
        assertFails(alter(topic, OpType.DELETE, "min.compaction.lag.ms", ""), invalid, conflict);
    }

    /** Last, because it stops a node. */
    @Test
    @Order(Integer.MAX_VALUE)
    void leadersApplyTheClustersMinIsr() throws Exception {
        create("three", 0, 1, 2);
        eventually("a write to three replicas", () -> write("three") instanceof Long);

        cluster.stopNode(2);
        eventually(
                "too few replicas", () -> write("three").equals(NotEnoughReplicasException.class));
        alter(ALL, OpType.SET, "min.insync.replicas", "2").get();

        eventually("a write to two replicas", () -> write("three") instanceof Long);
        io.kq.v1.Topic topic =
                TopicServiceGrpc.newBlockingStub(cluster.channel(0))
                        .getTopic(GetTopicRequest.newBuilder().setName("three").build())
                        .getTopic();
        assertThat(topic.getDefaultMinInsyncReplicas()).isEqualTo(2);
        assertThat(topic.getPartitions(0).getElrIdsList()).isEmpty();
    }
}
