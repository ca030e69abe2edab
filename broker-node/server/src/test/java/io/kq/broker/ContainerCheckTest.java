package io.kq.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.StartRefusedException;
import io.kq.runtime.RandomSource;
import io.kq.runtime.text.TextFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code check-config} says of env files and Compose files. */
class ContainerCheckTest {

    private static final String VARIABLES =
            """
            KAFKA_NODE_ID=1
            KAFKA_PROCESS_ROLES=broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:9093
            KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_LOG_RETENTION_HOURS=-1
            """;

    private static final String SERVICE = "services:\n  kafka:\n    image: apache/kafka:4.0.0\n";

    private record Result(int exitCode, String output) {}

    @TempDir private Path directory;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).resolveSibling(""));
        return Files.writeString(directory.resolve(name), text);
    }

    private Result check(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int exitCode = 0;
        try {
            TextFile file =
                    ConfigSources.load(Optional.of(write("input", text))).container().orElseThrow();
            new ContainerCheck(out, out)
                    .run(file, Map.of("SET", "a", "EMPTY", "", "KAFKA_NUM_PARTITIONS", "5"));
        } catch (StartRefusedException refused) {
            out.println(refused.forPeople());
            exitCode = refused.exitCode();
        }
        assertThat(bytes.toString(UTF_8)).doesNotContain("hunter2");
        return new Result(exitCode, bytes.toString(UTF_8));
    }

    private void assertResult(String text, int exitCode, String... parts) throws IOException {
        Result result = check(text);
        assertThat(result.output()).contains(parts);
        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
    }

    private static String service(String lines) {
        return SERVICE + lines.indent(4);
    }

    @Test
    void envFileGetsTheContainersVerdict() throws IOException {
        assertResult(
                VARIABLES + "no_proxy=kafka",
                0,
                "would start",
                "log.retention=-1",
                "metadata.peers=1@kafka:9194");
        assertResult(VARIABLES + "KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:1,2@b:1", 2, "1, 3 or 5");
        assertResult(VARIABLES + "KAFKA_LOG_RETENTION_HOURS=1", 0, "HOURS is set twice");
        assertResult(VARIABLES + "KQ_CONF_NO_SUCH=1", 2, "KQ_CONF_NO_SUCH");
        assertResult("KAFKA_CFG_ZOOKEEPER_CONNECT=zookeeper:2181", 0, "asks ZooKeeper");
        assertResult("ZOOKEEPER_CONNECT=zookeeper:2181", 2, "KAFKA_ADVERTISED_LISTENERS");
        assertResult("KAFKA_HEAP_OPTS=-Xmx1g", 0, "development node");
    }

    @Test
    void everySpellingOfTheVariablesHasTheSameResult() throws IOException {
        List<String> spellings =
                List.of("$1=$2\r", "export $1=\"$2\"", "  $1: '$2' # why", " - $1=$2\n# c");
        Result alone = check(VARIABLES);
        Result inCompose = check(service("environment:\n" + VARIABLES.replaceAll("(?m)^", "- ")));
        for (long seed = 0; seed < 50; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            String text =
                    VARIABLES
                            .lines()
                            .map(line ->
                                    line.replaceFirst(
                                            "(\\w+)=(.*)",
                                            spellings.get(random.nextInt(spellings.size()))))
                            .collect(Collectors.joining("\n"));
            assertThat(check(text)).as(text).isEqualTo(alone);
            write("kafka.env", text.replace(" - ", ""));
            assertThat(check(service("env_file: kafka.env"))).as(text).isEqualTo(inCompose);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "$SET, a",
        "${EMPTY:-b}, b",
        "x${EMPTY-b}, x",
        "${NO:-${SET}b}c, abc",
        "${SET:+b}${NO+c}, b",
        "$FILE, a-f",
        "yes, yes"
    })
    void referencesAreReplacedAsByCompose(String written, String value) throws IOException {
        write(".env", "SET=overridden\nFILE=${SET}-f # comment\n");

        assertThat(check(service("environment:\n  KAFKA_BROKER_RACK: " + written)).output().lines())
                .contains("rack.id=" + value);
    }

    @Test
    void onlyOneBrokerOfAZooKeeperWouldStart() throws IOException {
        assertResult(
                """
                x-common: &common
                  KAFKA_CFG_ZOOKEEPER_CONNECT: zookeeper:2181
                  KAFKA_CFG_BROKER_ID: 1
                services:
                  app: {image: app, env_file: missing.env}
                  one: {image: bitnami/kafka, environment: {KAFKA_CFG_BROKER_ID: 7, <<: *common}}
                  two: {image: bitnami/kafka, environment: *common}
                  init: {image: bitnami/kafka, command: kafka-topics.sh --zookeeper zookeeper --list}
                """,
                2,
                "one: would start",
                "node.id=7",
                "two: would not start",
                "init: seems to start no broker",
                "--bootstrap-server");
    }

    @Test
    void filesAreReadThroughTheMounts() throws IOException {
        String jaas = "KafkaServer { a.PlainLoginModule required user_a=\"hunter2\"; };";
        write("secrets/jaas", jaas);
        write("old/bootstrap.checkpoint", "");
        String sasl =
                """
                environment:
                  KAFKA_LISTENERS: SASL_PLAINTEXT://:9092
                  KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
                  KAFKA_OPTS: -Djava.security.auth.login.config=/etc/s/jaas
                """;

        assertResult(service(sasl), 2, "/etc/s/jaas is missing");
        assertResult(
                service(sasl + "volumes: ['./secrets:/etc/s/:ro', 'v:/var/lib/kafka']"),
                0,
                "data.dirs=/var/lib/kafka/data");
        assertResult(
                service(sasl + "configs: [{source: c, target: /etc/s/jaas}]")
                        + "configs: {c: {content: '"
                        + jaas
                        + "'}}",
                0,
                "would start");
        assertResult(service(sasl + "volumes: ['v:/etc/s']"), 1, "cannot tell");
        assertResult(service(sasl + "command: sh -c './prepare; /run.sh'"), 1, "cannot tell");
        assertResult(
                service(sasl + "command: sh -c 'cat /users > /etc/s/jaas; /run.sh'"),
                0,
                "must write a PLAIN user",
                "scripts are not checked");
        assertResult(
                service(sasl + "volumes: ['./secrets:/etc/s', './old:/var/lib/kafka/data']"),
                2,
                "has Kafka's data");
    }

    @Test
    void kafkaServerStartTakesKafkasFileOrANodes() throws IOException {
        String start = "volumes: ['./f:/f']\ncommand: kafka-server-start.sh /f --override ";

        write("f", "node.id=4\nprocess.roles=broker,controller\nlog.retention.hours=1\n");
        assertResult(
                service(start + "log.retention.hours=720"), 0, "node.id=4", "log.retention=720h");

        write("f", "node.id=4\n");
        assertResult(service(start + "listeners=0.0.0.0:9092"), 2, "INSECURE_LISTENER");
    }

    @Test
    void apachesMissingSampleIsNotReplacedByTheVariables() throws IOException {
        String start = "command: kafka-server-start.sh /opt/kafka/config/server.properties";

        assertResult(
                service("environment: [KAFKA_LOG_RETENTION_HOURS=1]\n" + start), 2, "no sample");
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER_ID", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"})
    void clusterIdIsNotDroppedSilently(String name) throws IOException {
        assertResult(
                VARIABLES + name + "=abc", 0, "note: " + name + ": kq generates its cluster id");
    }

    @Test
    void singleBrokerThatLooksLikeOneOfThreeIsToldItsRemedy() throws IOException {
        String broker =
                "KAFKA_ZOOKEEPER_CONNECT=z:2181\nKAFKA_ADVERTISED_LISTENERS=PLAINTEXT://k:9092\n";

        assertResult(broker, 2, "for a single broker, set it to 1");
        assertResult(broker + "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1", 0, "would start");
    }

    @Test
    void envFileTakesANameWithoutAValueFromTheShell() throws IOException {
        assertResult(VARIABLES + "TZ\nKAFKA_NUM_PARTITIONS", 0, "num.partitions=5");
        assertResult(VARIABLES + "KAFKA_LOG_RETENTION_HOURS", 0, "log.retention=-1");
    }

    @Test
    void mountedScriptShowsWhetherAServiceStartsABroker() throws IOException {
        write("scripts/start.sh", "kafka-topics.sh --list &\nexec /entrypoint.sh /run.sh\n");
        write("scripts/topics.sh", "# after /run.sh\nkafka-topics.sh --zookeeper z --list\n");
        write("all.env", "KAFKA_CFG_ZOOKEEPER_CONNECT=z:1\nKAFKA_CFG_LISTENERS=PLAINTEXT://:9092");

        assertResult(
                """
                x-base: &base {image: bitnami/kafka, volumes: ['./scripts:/s']}
                services:
                  one: {<<: *base, command: /s/start.sh, environment: [KAFKA_CFG_ZOOKEEPER_CONNECT=z:1]}
                  init: {<<: *base, command: 'sh -c "/s/topics.sh"', env_file: all.env}
                  idle: {<<: *base, entrypoint: /bin/sleep infinity, env_file: all.env}
                """,
                0,
                "one: would start",
                "init: seems to start no broker",
                "init: a tool with --zookeeper",
                "idle: seems to start no broker");
    }

    @ParameterizedTest
    @CsvSource({
        "., /opt/bitnami/scripts/libkafka.sh",
        "source, /opt/bitnami/scripts/kafka-env.sh",
        "sed -i s/168/720/, /opt/kafka/config/kraft/server.properties",
        "sed -i s/168/720/, /etc/kafka/server.properties"
    })
    void scriptThatNeedsAFileOfKafkasImageLeavesTheVerdictOpen(String verb, String path)
            throws IOException {
        String broker = "environment: [KAFKA_NODE_ID=1]\n";
        String command = broker + "command: sh -c '" + verb + " " + path + " && /run.sh'\n";
        String init = broker + "volumes: ['./init:/docker-entrypoint-initdb.d']";
        write("init/a.sh", verb + " " + path);

        assertResult(service(command), 1, path, "cannot tell");
        assertResult(service(init), 1, path, "cannot tell");
        assertResult(service(command + "volumes: ['./init/a.sh:" + path + "']"), 0, "would start");
        write("init/a.sh", "# " + path + "\nkafka-storage format -c /etc/kafka/server.properties");
        assertResult(service(init), 0, "would start");
    }

    @Test
    void serviceInheritsFromTheOneThatItExtends() throws IOException {
        write("base/kafka.env", VARIABLES + "KAFKA_NUM_PARTITIONS=2");
        write(
                "base/common.yaml",
                service("env_file: kafka.env\nenvironment: [KAFKA_BROKER_RACK=a]"));

        assertResult(
                """
                services:
                  one:
                    extends: {file: base/common.yaml, service: kafka}
                    environment: {KAFKA_NUM_PARTITIONS: 3}
                """,
                0,
                "one: would start",
                "log.retention=-1",
                "rack.id=a",
                "num.partitions=3");
    }

    @Test
    void whatIsNotUnderstoodIsNamedWithItsLine() throws IOException {
        assertResult(service("extends: other"), 2, "line 4", "no service other");
        assertResult(service("extends: kafka"), 2, "nested");
        assertResult("include: [other.yaml]", 2, "line 1", "docker compose config");
        assertResult(service("environment: [A=hunter2: b: c"), 2, "line 4", "not valid YAML");
        assertResult(service("environment: &a {<<: *a}"), 2, "nested");
        assertResult("services: {db: {image: postgres}}", 2, "no service");
    }

    @Test
    void damagedComposeFileNeverCrashesTheCheck() throws IOException {
        String valid =
                service(
                        """
                        environment: &e {KAFKA_NODE_ID: '${A:-1}'}
                        volumes: ['./a:/b', {type: bind, source: a, target: /c}]
                        secrets: [s]
                        """);
        String marks = " \n:-[]{}'\"$*&#!,";
        int start = "services:".length();
        for (long seed = 0; seed < 200; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            StringBuilder text = new StringBuilder(valid);
            text.setCharAt(
                    start + random.nextInt(valid.length() - start),
                    marks.charAt(random.nextInt(marks.length())));

            assertThat(check(text.toString()).output())
                    .as("seed %d", seed)
                    .containsAnyOf("would start", "next: ");
        }
    }
}
