package io.kq.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.translation.ImageVariables;
import io.kq.deploy.Distribution.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the images' entry point starts, with a {@code kq} that prints its arguments. {@code
 * system-tests/container/run.sh} runs the real one.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "runs the image's scripts on the host")
class ContainerIT {

    private static final String WARNING = "this development node is not secured";

    @TempDir private Path bin;
    @TempDir private Path volume;

    @BeforeEach
    void installKqThatPrintsItsArguments() throws IOException {
        Path kq =
                Files.writeString(
                        bin.resolve("kq"), "#!/bin/sh\nprintf '%s\\n' \"$@\" $KQ_KAFKA_ENV\n");
        assertThat(kq.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void argumentsGoToTheCommandUnchanged() throws Exception {
        Run run = entryPoint(Map.of("KQ_DEV", "true"), "produce", "--key", "a b", "");

        assertThat(run.lines()).containsExactly("produce", "--key", "a b", "");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void explicitServerStartIsNeverADevelopmentNode() throws Exception {
        assertConfigured(entryPoint(Map.of(), "server", "start"));
    }

    @Test
    void withoutVariablesItStartsADevelopmentNodeAndWarns() throws Exception {
        assertDevelopment(entryPoint(Map.of()));
    }

    @Test
    void developmentNodeStartsAgainOnItsVolume() throws Exception {
        create("development/meta.properties");
        create("lost+found/1");
        create("hs_err_pid1.log");

        assertDevelopment(entryPoint(Map.of("KQ_HEAP_OPTS", "-Xmx1g")));
    }

    @Test
    void configuredNodeStartsWithoutAMessage() throws Exception {
        Run run = entryPoint(Map.of("KQ_CONF_NODE_ID", "auto", "KUBERNETES_SERVICE_HOST", "api"));

        assertConfigured(run);
        assertThat(run.err()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "KQ_CONF_TLS_CERT, node.pem, KQ_CONF_TLS_CERT is set",
        "KQ_CONF_NODE_ID, '', KQ_CONF_NODE_ID is set",
        "KUBERNETES_SERVICE_HOST, api, it runs in Kubernetes"
    })
    void incompleteConfigurationIsNotADevelopmentNode(String name, String value, String reason)
            throws Exception {
        Run run = entryPoint(Map.of(name, value));

        assertConfigured(run);
        assertThat(run.err()).contains(reason, "KQ_DEV=true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "kq-data/", "data/", "my disks/1/"})
    void volumeOfAConfiguredNodeIsNotADevelopmentNode(String directory) throws Exception {
        create("development/meta.properties");
        create(directory + "meta.properties");

        Run run = entryPoint(Map.of());

        assertConfigured(run);
        assertThat(run.err()).contains(directory + "meta.properties belongs to a configured node");
    }

    @Test
    void variableDecidesEitherWay() throws Exception {
        Run run = entryPoint(Map.of("KQ_DEV", "true", "KQ_CONF_ADVERTISED_LISTENERS", "box:1"));

        assertDevelopment(run);
        assertThat(run.err()).contains("box:1");
        assertConfigured(entryPoint(Map.of("KQ_DEV", "false")));
    }

    @Test
    void otherValueOfTheVariableStartsNothing() throws Exception {
        Run run = entryPoint(Map.of("KQ_DEV", "no"));

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("KQ_DEV is 'no', but must be true or false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_LISTENERS", "KAFKA_CFG_NODE_ID", "KAFKA_LOG_RETENTION_HOURS"})
    void kafkasVariableIsTranslatedOrNamed(String name) throws Exception {
        assertThat(entryPoint(Map.of(name, "1")).lines())
                .containsExactly("server", "start", "true");

        Run own = entryPoint(Map.of(name, "1", "KQ_CONF_NODE_ID", "0"));
        assertConfigured(own);
        assertThat(own.err()).contains("ignores " + name);
        assertThat(entryPoint(Map.of(name, "1", "KQ_DEV", "true")).err())
                .contains("ignores " + name);
    }

    @Test
    void serviceNamedKafkaConfiguresNothing() throws Exception {
        assertDevelopment(
                entryPoint(
                        Map.of(
                                "KAFKA_PORT",
                                "tcp://a:1",
                                "KAFKA_SERVICE_HOST",
                                "a",
                                "KAFKA_PORT_1_TCP_PORT",
                                "1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"development", "kq-data"})
    void kafkasVariablesDoNotHideAnotherNodesData(String directory) throws Exception {
        create(directory + "/meta.properties");

        Run run = entryPoint(Map.of("KAFKA_NODE_ID", "1"));

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(directory, "KAFKA_NODE_ID");
    }

    @Test
    void shellCommandRunsAsItIs() throws Exception {
        assertThat(entryPoint(Map.of(), "sh", "-c", "echo a").lines()).containsExactly("a");
    }

    @Test
    void programRunsUnlessKqHasACommandOfItsName() throws Exception {
        assertThat(entryPoint(Map.of(), "echo", "a").lines()).containsExactly("a");
        assertThat(entryPoint(Map.of(), "/no/such/run.sh").err()).contains("/no/such/run.sh");
        for (String command : List.of("groups", "users", "top", "--help")) {
            assertThat(entryPoint(Map.of(), command).lines()).containsExactly(command);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, ZOOKEEPER_CONNECT ZOOKEEPER_HOST ALLOW_PLAINTEXT_LISTENER BROKER_ID NODE_ID"
                + " NODE_ROLE",
        "true, ADVERTISED_HOST ADVERTISED_HOST_NAME ADVERTISED_PORT ADVERTISED_LISTENERS ADV_HOST",
        "true, CREATE_TOPICS KRAFT_CREATE_TOPICS KAFKA_CREATE_TOPICS KAFKA_ENABLE_KRAFT",
        "true, HOSTNAME_COMMAND PORT_COMMAND BROKER_ID_COMMAND RACK_COMMAND",
        "false, KAFKA_OPTS KAFKA_HEAP_OPTS KAFKA_LOG4J_LOGGERS KAFKA_JMX_PORT KAFKA_HOME",
        "false, KAFKA_BROKERS KAFKA_BOOTSTRAP_SERVERS KAFKA_TOPIC KAFKA_SERVICE_HOST CLUSTER_ID"
    })
    void entryPointAndCheckConfigAgreeOnWhatConfiguresABroker(boolean expected, String names)
            throws Exception {
        for (String name : names.split(" ", -1)) {
            assertThat(entryPoint(Map.of(name, "1")).lines().contains("true"))
                    .as(name)
                    .isEqualTo(expected);
            assertThat(ImageVariables.configuresBroker(name, "1")).as(name).isEqualTo(expected);
        }
    }

    @Test
    void kafkaServerStartAsksForTheTranslationOfItsFile() throws Exception {
        assertThat(tool("kafka-server-start file --override a=b").lines())
                .containsExactly("server", "start", "file", "--override", "a=b", "true");
    }

    @Test
    void cubWaitsForTheExpectedBrokers() throws Exception {
        Files.writeString(bin.resolve("kq"), "#!/bin/sh\necho \"$*\" >&2; echo a; echo b\n");

        Run ready = tool("cub kafka-ready 2 20 -b kafka:9092 --config=client.properties");

        assertThat(ready.exitCode()).isZero();
        assertThat(ready.err())
                .contains("--bootstrap-server=kafka:9092 --command-config=client.properties");
        assertThat(tool("cub kafka-ready -b kafka:9092 3 1").exitCode()).isEqualTo(1);
        assertThat(tool("cub kafka-ready -z zookeeper:2181 1 1").exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-z @", "-vzw2 @", "-z @ -w 2", "@ -z", "-4 -znv @"})
    void ncTakesItsOptionsInAnyPlace(String form) throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Run run = tool("nc " + form.replace("@", "127.0.0.1 " + port.getLocalPort()));

            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(tool("nc " + form.replace("@", "127.0.0.1 0")).exitCode()).isEqualTo(1);
        }
    }

    @Test
    void storageToolDropsNoUserAndNoVoter() throws Exception {
        assertThat(Base64.getUrlDecoder().decode(tool("kafka-storage random-uuid").out().strip()))
                .hasSize(16);
        assertThat(tool("kafka-storage format --ignore-formatted -t id -c file").exitCode())
                .isZero();
        for (String option :
                List.of("--add-scram=hunter2", "-S hunter2", "--initial-controllers 1@a", "-N")) {
            Run run = tool("kafka-storage format -t id " + option);
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err()).contains("KQ_CONF_").doesNotContain("hunter2");
        }
    }

    @Test
    void generatedFileHasTheVariablesAndNeverReplacesAMountedOne() throws Exception {
        Path confluent = volume.resolve("kafka.properties");
        Path mounted = Files.writeString(volume.resolve("mounted.properties"), "a=b\n");
        Path bitnami = Files.createDirectories(volume.resolve("opt/bitnami")).resolve("settings");
        Map<String, String> variables =
                Map.of("KAFKA_A_B__C___D", "1\n2", "KAFKA_CFG_NUM_PARTITIONS", "3");
        for (Path file : List.of(confluent, mounted, bitnami)) {
            Run run =
                    Distribution.run(
                            variables, List.of("container/kq-properties", file.toString()));
            assertThat(run.exitCode()).as(run.err()).isZero();
        }

        assertThat(Files.readAllLines(confluent))
                .containsExactlyInAnyOrder("a.b_c-d=1 2", "cfg.num.partitions=3");
        assertThat(volume.resolve("kafka.properties.generated")).hasSameTextualContentAs(confluent);
        assertThat(Files.readAllLines(bitnami))
                .contains("num.partitions=3", "log.retention.hours=168")
                .doesNotContain("num.partitions=1");
        assertThat(mounted).hasContent("a=b");
    }

    private Run tool(String line) throws Exception {
        return Distribution.run(
                Map.of("PATH", bin + ":/usr/bin:/bin"),
                List.of(("container/" + line).split(" ", -1)));
    }

    /** The Dockerfile copies one distribution into the images of both architectures. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "rocksdbjni",
                "zstd-jni",
                "lz4-java",
                "snappy-java",
                "netty-transport-native-epoll",
                "netty-tcnative-boringssl-static",
                "ratis-thirdparty-misc"
            })
    void nodeHasNativeLibrariesForAmd64AndArm64(String library) throws IOException {
        List<String> entries = new ArrayList<>();
        for (String name : Distribution.classPath("server")) {
            if (name.startsWith(library + "-")) {
                Path file = Distribution.home().resolve("lib").resolve(name);
                try (ZipFile jar = new ZipFile(file.toFile())) {
                    jar.stream().map(ZipEntry::getName).forEach(entries::add);
                }
            }
        }

        assertThat(entries)
                .filteredOn(entry -> entry.endsWith(".so") && !entry.matches(".*(musl|(?i)bsd).*"))
                .anyMatch(entry -> entry.matches(".*(amd64|x86.64|linux64).*"))
                .anyMatch(entry -> entry.matches(".*aarch_?64.*"));
    }

    private static void assertDevelopment(Run run) {
        assertThat(run.lines()).hasSize(4).startsWith("server", "start", "--config");
        assertThat(run.lines().get(3)).endsWith("/development.properties");
        assertThat(run.err()).contains(WARNING);
    }

    private static void assertConfigured(Run run) {
        assertThat(run.lines()).containsExactly("server", "start");
        assertThat(run.err()).doesNotContain(WARNING);
    }

    private void create(String name) throws IOException {
        Path file = volume.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.createFile(file);
    }

    private Run entryPoint(Map<String, String> variables, String... arguments) throws Exception {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("PATH", bin + ":/usr/bin:/bin");
        String script = Path.of("container/kq-entrypoint").toAbsolutePath().toString();
        Stream<String> inVolume =
                Stream.of("sh", "-c", "cd \"$0\" && exec \"$@\"", volume.toString(), script);
        return Distribution.run(
                environment, Stream.concat(inVolume, Stream.of(arguments)).toList());
    }
}
