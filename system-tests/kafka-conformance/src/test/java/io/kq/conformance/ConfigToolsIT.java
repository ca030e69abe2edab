package io.kq.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import kafka.admin.ConfigCommand;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterTest;
import org.apache.kafka.common.utils.Exit;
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

    /** Not with the test kit's {@code KafkaTool}, which needs the {@code Exit} of Kafka 4.4. */
    private List<String> run(Consumer<String[]> tool, String arguments) {
        String line =
                "--bootstrap-server %s --command-config %s %s"
                        .formatted(cluster.bootstrapServers(), clientConfig, arguments);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = System.out;
        Exit.setExitProcedure(
                (code, message) -> assertThat(code).as("exit code of %s", arguments).isZero());
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            tool.accept(line.split(" ", -1));
        } finally {
            System.setOut(out);
            Exit.resetExitProcedure();
        }
        return output.toString(UTF_8)
                .lines()
                .map(String::strip)
                .filter(printed -> !printed.isEmpty())
                .toList();
    }

    private String configs(String arguments) {
        return String.join("\n", run(ConfigCommand::main, arguments));
    }

    private void assertSetAndDeleted(String entity, String key, String value) {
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
    void quotasAndUsersAreAltered() {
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
    void aclsAreAddedAndRemoved() {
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
