package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * One broker of Apache Kafka on loopback, with SASL and ACLs, and before version 3 its ZooKeeper.
 */
final class ApacheKafka implements AutoCloseable {

    private static final String PLAIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required";

    private final Path directory;
    private final String version;
    private final int port = FreePorts.row(3);
    private final Deque<Process> processes = new ArrayDeque<>();

    ApacheKafka(Path directory, String version) {
        this.directory = directory;
        this.version = version;
    }

    boolean usesZooKeeper() {
        return version.startsWith("2.");
    }

    /** Whether its file has {@code allow.everyone.if.no.acl.found}, whose value it hides. */
    boolean setsDefaultAccess() {
        return !version.startsWith("3.");
    }

    /** The users are {@code admin}, a super user, and {@code app}. */
    Map<String, String> client(String user) {
        return Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + " username=\"" + user + "\" password=\"secret\";");
    }

    void start() throws Exception {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("server.properties"), settings());
        if (usesZooKeeper()) {
            Files.write(
                    directory.resolve("zoo.cfg"),
                    List.of(
                            "dataDir=zookeeper",
                            "clientPortAddress=127.0.0.1",
                            "clientPort=" + (port + 2),
                            "admin.enableServer=false"));
            launch("zookeeper", "org.apache.zookeeper.server.ZooKeeperServerMain", "zoo.cfg");
        } else {
            launch(
                    "format",
                    "kafka.tools.StorageTool",
                    "format",
                    "-c",
                    "server.properties",
                    "--cluster-id=" + Uuid.randomUuid());
            assertThat(processes.pop().waitFor()).as("formatting in " + directory).isZero();
        }
        launch("kafka", "kafka.Kafka", "server.properties");
    }

    void awaitStarted() {
        eventually(
                "Kafka has started in " + directory,
                Duration.ofMinutes(2),
                () ->
                        Files.readString(directory.resolve("kafka.log"))
                                        .matches("(?s).*(Kafka Server|KafkaServer id=0]) started.*")
                                || !processes.getFirst().isAlive());
        assertThat(processes.getFirst().isAlive()).as("Kafka runs in " + directory).isTrue();
    }

    void killZooKeeper() {
        processes.removeLast().destroyForcibly().onExit().join();
    }

    private String settings() {
        String listeners = "CLIENT://127.0.0.1:" + port + ",BROKER://127.0.0.1:" + (port + 1);
        String quorum =
                usesZooKeeper()
                        ? """
                        broker.id=0
                        listeners=%1$s
                        zookeeper.connect=127.0.0.1:%2$d
                        zookeeper.connection.timeout.ms=60000
                        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
                        """
                        : """
                        node.id=0
                        process.roles=broker,controller
                        listeners=%1$s,CONTROLLER://127.0.0.1:%2$d
                        controller.listener.names=CONTROLLER
                        controller.quorum.voters=0@127.0.0.1:%2$d
                        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                        """;
        return (quorum
                        + (setsDefaultAccess() ? "allow.everyone.if.no.acl.found=false\n" : "")
                        + """
                        advertised.listeners=%1$s
                        listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT
                        inter.broker.listener.name=BROKER
                        sasl.enabled.mechanisms=PLAIN
                        listener.name.client.plain.sasl.jaas.config=%3$s user_admin="secret" user_app="secret";
                        super.users=User:admin;User:ANONYMOUS
                        auto.create.topics.enable=false
                        log.dirs=data
                        log.retention.hours=720
                        log.cleaner.backoff.ms=100
                        log.cleaner.dedupe.buffer.size=4000000
                        offsets.topic.num.partitions=1
                        offsets.topic.replication.factor=1
                        transaction.state.log.num.partitions=1
                        transaction.state.log.replication.factor=1
                        transaction.state.log.min.isr=1
                        share.coordinator.state.topic.num.partitions=1
                        share.coordinator.state.topic.replication.factor=1
                        share.coordinator.state.topic.min.isr=1
                        """)
                .formatted(listeners, port + 2, PLAIN);
    }

    private void launch(String name, String... arguments) throws IOException {
        Path jars =
                Path.of(
                        requireNonNull(
                                System.getProperty("kq.kafka.jars"), "run system-tests/mirror.sh"));
        List<String> command =
                new ArrayList<>(
                        List.of(
                                System.getProperty("java.home") + "/bin/java",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Xmx512m",
                                "-cp",
                                Files.readString(jars.resolve(version + ".classpath"))));
        command.addAll(List.of(arguments));
        processes.push(
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(name + ".log").toFile())
                        .start());
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
