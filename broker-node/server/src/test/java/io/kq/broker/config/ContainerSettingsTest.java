package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.NodeConfig;
import io.kq.broker.config.translation.ZooKeeperBroker;
import io.kq.runtime.text.Property;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The variables of Kafka's images take effect, or stop the node and are named. */
class ContainerSettingsTest {

    private static final String SASL =
            """
            KAFKA_NODE_ID=1
            KAFKA_PROCESS_ROLES=broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:9093
            KAFKA_LISTENERS=MY_APP://:9092,CONTROLLER://:9093
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=MY_APP:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
            KAFKA_SASL_ENABLED_MECHANISMS=PLAIN
            KAFKA_LOG_RETENTION_HOURS=-1
            """;

    private static final String APACHE =
            """
            KAFKA_NODE_ID=1
            KAFKA_PROCESS_ROLES=broker,controller
            KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:9093
            KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093
            """;

    private static final String BITNAMI = APACHE.replace("KAFKA_", "KAFKA_CFG_");

    private static final String JAAS =
            "KAFKA_LISTENER_NAME_MY__APP_PLAIN_SASL_JAAS_CONFIG=M required ";

    private final List<String> notes = new ArrayList<>();

    private Optional<ZooKeeperBroker> zooKeeperBroker = Optional.empty();
    @TempDir private Path root;

    @BeforeEach
    void mountNothing() throws IOException {
        write("proc/self/mounts", "overlay / overlay rw 0 0\n");
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.writeString(root.resolve(path), text);
    }

    /** The translated settings, which a node has to accept. */
    private List<String> settings(String variables) {
        Map<String, String> environment = new HashMap<>();
        variables
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(parts -> environment.put(parts[0], parts[1]));
        SettingsFile file =
                ContainerSettings.read(
                        ContainerSettings.variables(environment),
                        new ContainerFiles(root),
                        notes::add);
        zooKeeperBroker = file.zooKeeperBroker();
        List<Property> lines = file.properties();
        var _ =
                NodeConfig.from(
                        ConfigSources.ofNode().resolve(lines, environment, List.of()),
                        Host.local(Map.of()));
        assertThat(notes.toString()).doesNotContain("hunter2");
        return lines.stream().map(line -> line.key() + "=" + line.value()).toList();
    }

    @Test
    void securedSingleNodeKeepsItsUsersAndHidesItsNodePorts() {
        assertThat(settings(SASL + JAAS + "user_a=\"hunter2 ;x\" /* user_b=\"b\" */;"))
                .contains(
                        "listener.security.protocol.map=MY_APP:SASL_PLAINTEXT",
                        "auth.bootstrap.users=a=hunter2 ;x",
                        "log.retention=-1",
                        "node.listener=127.0.0.1:9194",
                        "metadata.listener=127.0.0.1:9193");
    }

    @Test
    void usersComeFromTheServerSectionOfAJaasFile() throws IOException {
        write(
                "jaas",
                """
                KafkaServer { a.PlainLoginModule required user_a="hunter2"
                  /*
                  user_gone="x" */; };
                Server { a.PlainLoginModule required user_zookeeper="x"; };
                """);

        assertThat(settings(SASL + "KAFKA_OPTS=-Djava.security.auth.login.config=/jaas -Da=b"))
                .contains("auth.bootstrap.users=a=hunter2");
    }

    @Test
    void bitnamisUsersStoresAndVolumeApply() throws IOException {
        write("proc/self/mounts", "/dev/a /bitnami ext4 rw 0 0\n");
        write("opt/bitnami/kafka/config/certs/kafka.keystore.jks", "");

        assertThat(
                        settings(
                                """
                                KAFKA_CFG_LISTENERS=SASL_SSL://:9092
                                KAFKA_CFG_ZOOKEEPER_CONNECT=zookeeper:2181
                                KAFKA_CFG_BROKER_ID=1
                                KAFKA_CLIENT_USERS=a,b
                                KAFKA_CLIENT_PASSWORDS=hunter2,other
                                KAFKA_CERTIFICATE_PASSWORD=hunter2
                                KAFKA_INTER_BROKER_PASSWORD=hunter2
                                """))
                .contains(
                        "auth.bootstrap.users=a=hunter2\nb=other",
                        "ssl.keystore.password=hunter2",
                        "data.dirs=/bitnami/kafka/data");
    }

    @Test
    void storesAndPasswordsComeFromTheSecretsDirectory() throws IOException {
        write("etc/kafka/secrets/creds", "hunter2\n");

        assertThat(
                        settings(
                                """
                                KAFKA_ADVERTISED_LISTENERS=SSL://kafka:9093
                                KAFKA_SSL_KEYSTORE_FILENAME=k.jks
                                KAFKA_SSL_KEYSTORE_CREDENTIALS=creds
                                """))
                .contains(
                        "listeners=0.0.0.0:9093",
                        "ssl.keystore.location=/etc/kafka/secrets/k.jks",
                        "ssl.keystore.password=hunter2");
    }

    @ParameterizedTest
    @ValueSource(ints = {9092, 9094})
    void peersDoNotDependOnANodesOwnPorts(int port) {
        assertThat(
                        settings(
                                "KAFKA_NODE_ID=2\n"
                                    + "KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:9093,2@b:9093,3@c:9093\n"
                                    + "KAFKA_LISTENERS=CONTROLLER://:9093,PLAINTEXT://:"
                                        + port))
                .contains(
                        "metadata.peers=1@a:9194,2@b:9194,3@c:9194", "node.listener=0.0.0.0:9194");
    }

    @Test
    void ownPeersResolveAZooKeeperCluster() {
        String variables = "KAFKA_BROKER_ID=2\nKAFKA_ZOOKEEPER_CONNECT=zookeeper:2181\n";

        assertThatThrownBy(() -> settings(variables))
                .hasMessageContaining("KAFKA_ZOOKEEPER_CONNECT");
        assertThat(settings(variables + "KQ_CONF_METADATA_PEERS=1@a:9194")).contains("node.id=2");
        assertThat(zooKeeperBroker).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ALLOW_PLAINTEXT_LISTENER=yes, false",
        "KAFKA_BROKER_ID=-1, false",
        "KAFKA_BROKER_ID=0, false",
        "KAFKA_BROKER_ID=1, true",
        "KAFKA_CFG_BROKER_ID=1001, false",
        "KAFKA_CFG_NODE_ID=2, false"
    })
    void anyZooKeeperBrokerMayAskToStartAlone(String variable, boolean isFirst) {
        assertThat(settings("KAFKA_CFG_ZOOKEEPER_CONNECT=zookeeper:2181\n" + variable))
                .noneMatch(line -> line.startsWith("metadata.peers"));
        assertThat(zooKeeperBroker.map(ZooKeeperBroker::isFirst)).contains(isFirst);
    }

    @Test
    void variablesOverrideAMountedFileAndOnlyDroppedSettingsAreNamed() throws IOException {
        write("mnt/shared/config/server.properties", "num.partitions=2\nlog.retention.hours=-1\n");

        assertThat(
                        settings(
                                """
                                KAFKA_NUM_PARTITIONS=3
                                KAFKA_NUM_IO_THREADS=8
                                KAFKA_HEAP_OPTS=-Xmx1g
                                KAFKA_PORT=tcp://192.0.2.1:9092
                                KAFKA_PORT_9092_TCP_ADDR=192.0.2.1
                                KAFKA_SERVICE_PORT_TLS=9093
                                KAFKA_AUTH_SERVICE_HOST=192.0.2.2
                                """))
                .contains("num.partitions=3", "log.retention=-1");
        assertThat(notes).singleElement().asString().startsWith("KAFKA_NUM_IO_THREADS");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    KAFKA_SASL_ENABLED_MECHANISMS=SCRAM-SHA-512      | KQ_CONF_AUTH_BOOTSTRAP_USERS
                    KAFKA_SASL_ENABLED_MECHANISMS=GSSAPI             | KAFKA_SASL_ENABLED_MECHANISMS
                    KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:1,2@b:1,3@c:1 | KQ_CONF_TLS_CERT
                    KQ_CONF_NODE_LISTENER=0.0.0.0:9194               | KQ_CONF_TLS_CERT
                    KAFKA_PROCESS_ROLES=controller                   | KAFKA_PROCESS_ROLES
                    KAFKA_LOG_RETENTION_HOURS=                       | KAFKA_LOG_RETENTION_HOURS: it is empty
                    KAFKA_CONTROLLER_QUORUM_VOTERS=                  | VOTERS: it is empty
                    KAFKA_LOG_RETENTION_DAYS=365                     | KAFKA_LOG_RETENTION_DAYS
                    KAFKA_LOG_RETENTION_HOURS=long                   | KAFKA_LOG_RETENTION_HOURS
                    KAFKA_SSL_KEY_CREDENTIALS=hunter2                | KAFKA_SSL_KEY_CREDENTIALS
                    KAFKA_CLIENT_PASSWORDS_FILE=/run/hunter2         | KAFKA_CLIENT_PASSWORDS_FILE
                    KAFKA_CONTROLLER_LISTENER_NAMES="CONTROLLER"     | names none of the listeners
                    KAFKA_LISTENERS=                                 | KAFKA_LISTENERS
                    """)
    void whatCannotBeObeyedStopsTheNode(String variable, String named) {
        assertThatThrownBy(() -> settings(SASL + JAAS + "user_a=\"hunter2\";\n" + variable))
                .isInstanceOfSatisfying(
                        StartRefusedException.class,
                        e -> assertThat(e.forPeople()).contains(named).doesNotContain("hunter2"));
    }

    @ParameterizedTest
    @CsvSource({
        "false, KAFKA_LOG_RETENTION_HOURS=720 KAFKA_CFG_LOG_RETENTION_HOURS=1",
        "true, KAFKA_LOG_RETENTION_HOURS=720 KAFKA_CFG_LOG_RETENTION_HOURS=1",
        "false, KAFKA_CFG_LOG_RETENTION_MS=1000",
        "true, KAFKA_LOG_RETENTION_MS=1000",
        "false, KAFKA_CFG_LOG_CLEANUP_POLICY=compact",
        "false, KAFKA_CFG_ALLOW_EVERYONE_IF_NO_ACL_FOUND=true",
        "true, KAFKA_SUPER_USERS=User:a",
        "true, KAFKA_NODE_ID_COMMAND=hostname"
    })
    void retentionAndAccessNeverDependOnAGuess(boolean isBitnami, String variables) {
        assertThatThrownBy(() ->
                        settings((isBitnami ? BITNAMI : APACHE) + variables.replace(' ', '\n')))
                .hasMessageContainingAll(variables.replaceAll("=\\S*", "").split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "false, KAFKA_CFG_DEFAULT_REPLICATION_FACTOR=3",
        "false, KAFKA_CFG_MIN_INSYNC_REPLICAS=2 KAFKA_MIN_INSYNC_REPLICAS=1",
        "true, KAFKA_MIN_INSYNC_REPLICAS=2",
        "true, KAFKA_CFG_DEFAULT_REPLICATION_FACTOR=3 KAFKA_DEFAULT_REPLICATION_FACTOR=1"
    })
    void ignoredVariableNeverLowersReplication(boolean isBitnami, String variables) {
        String all = (isBitnami ? BITNAMI : APACHE) + variables.replace(' ', '\n');

        assertThatThrownBy(() -> settings(all))
                .hasMessageContainingAll(variables.replaceAll("=\\S*", "").split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_CFG_MIN_INSYNC_REPLICAS=1",
                "KAFKA_CFG_MIN_INSYNC_REPLICAS=2\nKQ_CONF_MIN_INSYNC_REPLICAS=1"
            })
    void ignoredVariableThatLowersNothingIsOnlyNamed(String variables) {
        assertThat(settings(APACHE + variables)).noneMatch(line -> line.startsWith("min.insync"));
        assertThat(notes.toString()).contains("KAFKA_CFG_MIN_INSYNC_REPLICAS");
    }

    @Test
    void otherSettingsAreThoseOfTheImageThatWasMeant() {
        String both =
                """
                KAFKA_NUM_PARTITIONS=2
                KAFKA_CFG_NUM_PARTITIONS=3
                KAFKA_MIN_INSYNC_REPLICAS=3
                KAFKA_CFG_MIN_INSYNC_REPLICAS=2
                KAFKA_LOG_RETENTION_MS=-1
                KAFKA_CFG_LOG_RETENTION_MS=-1
                KAFKA_CFG_AUTO_CREATE_TOPICS_ENABLE=true
                KAFKA_CREATE_TOPICS=a:1:1
                """;

        assertThat(settings(APACHE + both))
                .contains("num.partitions=2", "min.insync.replicas=3", "log.retention=-1");
        assertThat(notes.toString()).contains("KAFKA_CFG_NUM_PARTITIONS", "KAFKA_CREATE_TOPICS");
        // Bitnami's image copies KAFKA_NUM_PARTITIONS over its own variable.
        assertThat(settings(BITNAMI + both))
                .contains("num.partitions=2", "min.insync.replicas=2", "log.retention=-1");
        assertThatThrownBy(() -> settings(APACHE + BITNAMI + both))
                .hasMessageContainingAll(
                        "KAFKA_MIN_INSYNC_REPLICAS", "KAFKA_CFG_MIN_INSYNC_REPLICAS");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ZOOKEEPER_CONNECT",
                "KAFKA_CREATE_TOPICS",
                "KAFKA_ADVERTISED_HOST_NAME",
                "ADV_HOST",
                "NODE_ID"
            })
    void variableOfAnotherImageStopsTheNode(String name) {
        assertThatThrownBy(() -> settings(name + "=2")).hasMessageStartingWith(name + ": ");
    }

    @Test
    void bitnamisMountedFileReplacesItsVariables() throws IOException {
        write(
                "bitnami/kafka/config/server.properties",
                "process.roles=broker,controller\nlog.retention.hours=720\nnum.partitions=2\n");

        assertThat(settings("KAFKA_CFG_NUM_PARTITIONS=3")).contains("num.partitions=2");
        assertThatThrownBy(() -> settings("KAFKA_CFG_MIN_INSYNC_REPLICAS=2"))
                .hasMessageContaining("KAFKA_CFG_MIN_INSYNC_REPLICAS");
        assertThatThrownBy(() -> settings("KAFKA_CFG_LOG_RETENTION_MS=1000"))
                .hasMessageContainingAll("KAFKA_CFG_LOG_RETENTION_MS", "server.properties");
    }

    @Test
    void fileThatApachesImageWouldOverwriteIsOnlyNamed() throws IOException {
        write(
                "opt/kafka/config/server.properties",
                "process.roles=broker\nlog.retention.hours=1\n");

        assertThat(settings(APACHE)).noneMatch(line -> line.startsWith("log.retention"));
        assertThat(notes.toString()).contains("/opt/kafka/config/server.properties: ignored");
    }

    @Test
    void appendedLinesApplyUnlessTheyCouldDeleteRecords() throws IOException {
        write("etc/kafka/kafka.properties", "num.partitions=4\n");
        assertThat(settings(APACHE)).contains("num.partitions=4", "metadata.peers=1@kafka:9194");

        write("etc/kafka/kafka.properties", "log.retention.hours=1\n");
        assertThatThrownBy(() -> settings(APACHE)).hasMessageContaining("kafka.properties line 1");
    }

    @Test
    void editsOfAGeneratedFileOverrideTheVariables() throws IOException {
        String variables = APACHE + "KAFKA_LOG_RETENTION_HOURS=1\nKAFKA_LOG_RETENTION_BYTES=5\n";
        String generated = "log.retention.hours=1\nlog.retention.bytes=5\nlog.dirs=/sample\n";
        write("etc/kafka/kafka.properties.generated", generated);
        write("etc/kafka/kafka.properties", generated);
        assertThat(settings(variables)).contains("log.retention=1h", "log.retention.bytes=5");

        write(
                "etc/kafka/kafka.properties",
                "log.retention.hours=720\nlog.dirs=/sample\nlog.cleanup.policy=compact\n");

        assertThat(settings(variables))
                .contains("log.retention=720h", "log.cleanup.policy=compact")
                .doesNotContain("log.retention.bytes=5", "data.dirs=/sample");
    }

    @Test
    void settingsThatKqCannotReadStopTheNode() throws IOException {
        assertThatThrownBy(() -> settings(BITNAMI + "KAFKA_MOUNTED_CONF_DIR=/conf"))
                .hasMessageContaining("KAFKA_MOUNTED_CONF_DIR");

        write("etc/confluent/docker/kafka.properties.template", "log.retention.hours=-1\n");
        assertThatThrownBy(() -> settings(APACHE)).hasMessageContaining("template");
    }

    @Test
    void dataStaysInTheVolumeUnlessTheWorkingDirectoryHasSome() throws IOException {
        assertThat(settings(APACHE)).contains("data.dirs=/var/lib/kq/kafka");

        write("proc/self/cwd/kafka/meta.properties", "");
        assertThat(settings(APACHE)).contains("data.dirs=kafka");
    }

    @Test
    void clientsProtocolIsOnlyNamed() {
        assertThat(settings(APACHE + "KAFKA_SECURITY_PROTOCOL=PLAINTEXT")).contains("node.id=1");
        assertThat(notes.toString()).contains("KAFKA_SECURITY_PROTOCOL");
    }

    @Test
    void leftoverVariableNeverDecidesOnClientCertificates() {
        String variables =
                APACHE.replace("PLAINTEXT", "SSL")
                        + "KAFKA_SSL_KEYSTORE_LOCATION=/k\nKAFKA_CFG_NUM_PARTITIONS=2\n";

        assertThatThrownBy(() -> settings(variables)).hasMessageContaining("KAFKA_SSL_CLIENT_AUTH");
        assertThat(settings(variables + "KAFKA_SSL_CLIENT_AUTH=none"))
                .contains("ssl.keystore.location=/k");
    }

    @Test
    void usersOfBitnamisJaasFileAndOfTheStorageToolApply() throws IOException {
        String variables = "KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:9092\n";
        write(
                "opt/bitnami/kafka/config/kafka_jaas.conf",
                "KafkaServer { a.PlainLoginModule required user_a=\"hunter2\"; };");
        assertThat(settings(variables)).contains("auth.bootstrap.users=a=hunter2");

        write("tmp/kq-scram-users", "b=x=y\nb=x=y\n");
        String more = variables + "KAFKA_CLIENT_PASSWORDS=z\nKAFKA_CLIENT_USERS=";

        assertThat(settings(more + "c")).contains("auth.bootstrap.users=a=hunter2\nb=x=y\nc=z");
        assertThat(settings(more + "c\nKAFKA_CFG_SASL_ENABLED_MECHANISMS=PLAIN"))
                .contains("auth.bootstrap.users=a=hunter2");
        assertThatThrownBy(() -> settings(more + "a")).hasMessageContaining("two passwords");
    }

    @Test
    void referenceToAProviderNeverBecomesAPassword() {
        assertThatThrownBy(() -> settings(SASL + JAAS + "user_a=\"${env:A}\";"))
                .hasMessageContaining("no config providers");
    }

    @Test
    void bitnamisPemFilesApply() throws IOException {
        String variables = "KAFKA_CFG_LISTENERS=SSL://:9092\nKAFKA_TLS_TYPE=PEM";
        write("bitnami/kafka/config/certs/kafka.keystore.pem", "the\r\nchain\r\n");
        write("bitnami/kafka/config/certs/kafka.truststore.pem", "");
        assertThatThrownBy(() -> settings(variables)).hasMessageContaining("kafka.keystore.key");

        write("bitnami/kafka/config/certs/kafka.keystore.key", "hunter2\n");

        assertThat(settings(variables))
                .contains(
                        "ssl.keystore.key=hunter2",
                        "ssl.keystore.certificate.chain=the chain",
                        "ssl.truststore.type=PEM",
                        "ssl.client.auth=required");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_ZOOKEEPER_CONNECT=",
                "KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=",
                "KAFKA_INITIAL_CONTROLLERS=1@a:9093:x,2@b:9093:y,3@c:9093:z",
                "KAFKA_DEFAULT_REPLICATION_FACTOR=3"
            })
    void aSignOfOtherNodesStopsANodeWithoutVoters(String variable) {
        String node = "KAFKA_NODE_ID=1\n" + variable;

        assertThatThrownBy(() -> settings(node))
                .hasMessageContainingAll(variable.split("=", 2)[0], "a cluster of its own");
        assertThat(settings(node + "\nKAFKA_CONTROLLER_QUORUM_VOTERS=1@a:9093"))
                .contains("metadata.peers=1@a:9194");
    }
}
