package io.kq.broker.kafka.admin;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * MirrorMaker 2 copies a topic's configs in one request, which deletes each config that has its
 * default at the source. The source may be a Kafka with configs that kq does not have.
 */
class MirroredConfigsIT {

    private static final AlterConfigOp OF_KAFKA_3 = op(OpType.DELETE, "message.format.version");
    private static final AlterConfigOp OF_A_VENDOR = op(OpType.DELETE, "vendor.tier.enable");

    private static KafkaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = KafkaCluster.start(directory, 1);
        admin = cluster.admin();
        NewTopic topic = new NewTopic("t", 1, (short) 1).configs(Map.of("retention.bytes", "5"));
        admin.createTopics(List.of(topic)).all().get();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static AlterConfigOp op(OpType type, String name) {
        return new AlterConfigOp(new ConfigEntry(name, "7"), type);
    }

    private static ConfigResource topic(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    private static void alter(String name, AlterConfigOp... ops) throws Exception {
        admin.incrementalAlterConfigs(Map.of(topic(name), List.of(ops))).all().get();
    }

    private static String value(String name) throws Exception {
        return requireNonNull(
                        admin.describeConfigs(List.of(topic("t"))).all().get().get(topic("t")))
                .get(name)
                .value();
    }

    @Test
    void deletingAnUnknownConfigDoesNotKeepTheOthersFromChanging() throws Exception {
        alter(
                "t",
                OF_KAFKA_3,
                op(OpType.SET, "retention.ms"),
                op(OpType.DELETE, "retention.bytes"),
                OF_A_VENDOR);

        assertThat(value("retention.ms")).isEqualTo("7");
        assertThat(value("retention.bytes")).isEqualTo("-1");
    }

    @Test
    void deletingOnlyUnknownConfigsStillNeedsTheTopic() throws Exception {
        alter("t", OF_KAFKA_3);

        assertThatThrownBy(() -> alter("absent", OF_KAFKA_3))
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
    }

    @Test
    void settingAnUnknownConfigIsRejected() {
        assertThatThrownBy(() -> alter("t", op(OpType.SET, "message.format.version")))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("message.format.version");
    }
}
