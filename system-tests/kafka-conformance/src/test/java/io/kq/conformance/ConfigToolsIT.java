package io.kq.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.tools.KafkaTool;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.admin.ConfigCommand;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterTest;
import org.apache.kafka.tools.AclCommand;
import org.junit.jupiter.api.io.TempDir;

/**
 * kafka-configs and kafka-acls. They need classes of Kafka's broker, which only this module has;
 * KafkaToolsIT runs the other tools.
 */
class ConfigToolsIT {

    private final ClusterInstance cluster;
    private final Path clientConfig;

    ConfigToolsIT(ClusterInstance cluster, @TempDir Path directory) throws IOException {
        this.cluster = cluster;
        this.clientConfig = directory.resolve("client.properties");
        Properties login = new Properties();
        login.putAll(
                cluster.setClientSaslConfig(
                        Map.of("bootstrap.servers", cluster.bootstrapServers())));
        try (Writer file = Files.newBufferedWriter(clientConfig)) {
            login.store(file, null);
        }
    }

    private List<String> run(KafkaTool.Main tool, String arguments) throws Exception {
        return KafkaTool.run(
                tool,
                "--bootstrap-server %s --command-config %s %s"
                        .formatted(cluster.bootstrapServers(), clientConfig, arguments),
                "");
    }

    private String configs(String arguments) throws Exception {
        return String.join("\n", run(ConfigCommand::main, arguments));
    }

    private void assertSetAndDeleted(String entity, String key, String value) throws Exception {
        configs("--alter " + entity + " --add-config " + key + "=" + value);
        assertThat(configs("--describe " + entity)).contains(key + "=" + value);
        configs("--alter " + entity + " --delete-config " + key);
        assertThat(configs("--describe " + entity)).doesNotContain(key);
    }

    @ClusterTest
    void topicBrokerAndGroupConfigsAreAltered() throws Exception {
        cluster.createTopic("orders", 1, (short) 1);

        assertSetAndDeleted("--topic orders", "retention.ms", "60000");
        assertSetAndDeleted("--broker 0", "log.retention.ms", "70000");
        assertSetAndDeleted("--broker-defaults", "message.max.bytes", "2000000");
        assertSetAndDeleted("--group billing", "consumer.session.timeout.ms", "60000");
        assertThat(configs("--describe --all --topic orders")).contains("cleanup.policy=delete");
        assertThat(configs("--describe --all --broker 0")).contains("num.partitions=1");
        assertThat(configs("--describe --entity-type topics")).contains("orders");
    }

    @ClusterTest(brokerSecurityProtocol = SecurityProtocol.SASL_PLAINTEXT)
    void quotasAndUsersAreAltered() throws Exception {
        assertSetAndDeleted("--user alice", "producer_byte_rate", "1024");
        assertSetAndDeleted("--client-defaults", "consumer_byte_rate", "2048");

        configs(
                "--alter --user alice --add-config"
                        + " SCRAM-SHA-512=[iterations=4096,password=secret]");
        assertThat(configs("--describe --user alice")).contains("SCRAM-SHA-512=iterations=4096");
        configs("--alter --user alice --delete-config SCRAM-SHA-512");
        assertThat(configs("--describe --entity-type users")).doesNotContain("alice");
    }

    @ClusterTest(brokerSecurityProtocol = SecurityProtocol.SASL_PLAINTEXT)
    void aclsAreAddedAndRemoved() throws Exception {
        String roles =
                " --allow-principal User:alice --producer --consumer --topic orders --group g";

        run(AclCommand::main, "--add" + roles);
        assertThat(run(AclCommand::main, "--list --topic orders"))
                .contains(
                        "(principal=User:alice, host=*, operation=READ, permissionType=ALLOW)",
                        "(principal=User:alice, host=*, operation=WRITE, permissionType=ALLOW)");

        run(AclCommand::main, "--remove --force" + roles);
        assertThat(run(AclCommand::main, "--list")).isEmpty();
    }
}
