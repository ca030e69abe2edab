package io.kq.system.migration;

import static io.kq.runtime.Eventually.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Shell;
import io.kq.system.harness.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Runs Apache Kafka's programs, each in a small JVM. */
final class KafkaInstallation {

    private static final String STARTED = "Kafka Server started";

    private static final String LOGGING =
            """
            rootLogger.level=warn
            rootLogger.appenderRef.stderr.ref=stderr
            logger.server.name=kafka.server.KafkaRaftServer
            logger.server.level=info
            appender.stderr.type=Console
            appender.stderr.name=stderr
            appender.stderr.target=SYSTEM_ERR
            """;

    private KafkaInstallation() {}

    /** The start of a command line, to which a main class is added. */
    static String java(Path directory) throws IOException {
        return java(directory, "kq.kafka.classpath");
    }

    /** A file that system-tests/migration.sh has prepared. */
    static String prepared(String property) {
        return requireNonNull(System.getProperty(property), "run system-tests/migration.sh");
    }

    /** The same with the jars that a system property names. */
    static String java(Path directory, String jarsProperty) throws IOException {
        String jars = prepared(jarsProperty);
        return String.join(
                " ",
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info",
                "-Dlog4j2.configurationFile="
                        + Files.writeString(directory.resolve("log4j2.properties"), LOGGING),
                "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=file:"
                        + directory.resolve("clients/jwks.json"),
                "-cp \"$(<" + jars + "):" + Path.of("target/test-classes").toAbsolutePath() + "\"");
    }

    /** Formats and starts a broker, whose first SCRAM user is {@code admin}. */
    static Window startBroker(Shell shell, String file) throws IOException {
        return awaitStarted(launchBroker(shell, file, "kq.kafka.classpath"));
    }

    /** The same without waiting, from the jars that a system property names. */
    static Window launchBroker(Shell shell, String file, String jarsProperty) throws IOException {
        return shell.open(
                "exec %s %s %s %s"
                        .formatted(
                                java(shell.directory(), jarsProperty),
                                KafkaMain.class.getName(),
                                file,
                                Login.passwordOf("admin")));
    }

    static Window awaitStarted(Window broker) {
        try {
            eventually(
                    "Kafka has started",
                    Duration.ofMinutes(3),
                    () -> broker.err().contains(STARTED) || !broker.isAlive());
            assertThat(broker.err()).contains(STARTED);
        } catch (AssertionError failed) {
            broker.close();
            throw failed;
        }
        return broker;
    }
}
