package io.kq.broker.kafka.differential;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.kafka.shaded.common.Uuid;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One Apache Kafka process on loopback, from the jars that system-tests/differential.sh fetches.
 */
final class ReferenceKafka implements AutoCloseable {

    private final Path directory;
    private final int port = FreePorts.row(2);
    private Process process;

    ReferenceKafka(Path directory) {
        this.directory = directory;
    }

    int port() {
        return port;
    }

    /**
     * @param expires whether offsets expire after a minute. Otherwise empty groups stay too.
     */
    void start(boolean expires) throws IOException, InterruptedException {
        List<String> settings = new ArrayList<>(Brokers.SETTINGS);
        settings.addAll(
                List.of(
                        "node.id=0",
                        "process.roles=broker,controller",
                        "listeners=PLAINTEXT://127.0.0.1:"
                                + port
                                + ",CONTROLLER://127.0.0.1:"
                                + (port + 1),
                        "controller.listener.names=CONTROLLER",
                        "controller.quorum.voters=0@127.0.0.1:" + (port + 1),
                        "broker.session.timeout.ms=60000",
                        "log.dirs=data",
                        "log.index.size.max.bytes=4096",
                        "offsets.topic.num.partitions=1",
                        "offsets.topic.replication.factor=1",
                        "offsets.commit.timeout.ms=30000",
                        "transaction.state.log.num.partitions=1",
                        "transaction.state.log.replication.factor=1",
                        "transaction.state.log.min.isr=1",
                        "offsets.retention.minutes=" + (expires ? 1 : 10_080),
                        "offsets.retention.check.interval.ms=" + (expires ? 10_000 : 86_400_000)));
        Files.createDirectories(directory);
        Files.write(directory.resolve("server.properties"), settings);
        launch(
                "kafka.tools.StorageTool",
                "format",
                "-c",
                "server.properties",
                "--cluster-id=" + Uuid.randomUuid());
        assertThat(process.waitFor()).as("formatting in " + directory).isZero();
        launch("kafka.Kafka", "server.properties");
        eventually(
                "Kafka has started in " + directory,
                Duration.ofMinutes(2),
                () ->
                        !process.isAlive()
                                || Files.readString(directory.resolve("kafka.log"))
                                        .contains("Kafka Server started"));
        assertThat(process.isAlive()).as("Kafka runs in " + directory).isTrue();
    }

    private void launch(String... arguments) throws IOException {
        Path jars =
                Path.of(
                        requireNonNull(
                                System.getProperty("kq.kafka.classpath"),
                                "run system-tests/differential.sh"));
        List<String> command =
                new ArrayList<>(
                        List.of(
                                System.getProperty("java.home") + "/bin/java",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Xms512m",
                                "-Xmx512m",
                                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                                "-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info",
                                "-cp",
                                Files.readString(jars)));
        command.addAll(List.of(arguments));
        process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("kafka.log").toFile())
                        .start();
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
