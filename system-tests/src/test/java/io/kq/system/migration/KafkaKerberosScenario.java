package io.kq.system.migration;

import static io.kq.system.migration.Credentials.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Shell;
import io.kq.system.harness.Window;
import java.io.IOException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Runs the {@link KerberosCases} and one of Kafka's own tools, on Kafka and on a node. */
class KafkaKerberosScenario {

    /** Kafka tells a replay from a wrong ticket only if it can read the JDK's error code. */
    private static final String OPENS =
            "--add-opens=java.security.jgss/sun.security.krb5=ALL-UNNAMED";

    abstract static class WithKafkasTool extends KerberosCases {

        @Test
        void kafkaTopicsLogsInWithTheJaasFile() throws IOException {
            String topics =
                    KafkaInstallation.java(directory, "kq.tools.classpath")
                            + " $KAFKA_OPTS org.apache.kafka.tools.TopicCommand --list"
                            + " --command-config client.properties --bootstrap-server "
                            + address;
            assertThat(succeed(withKafkaOpts(), topics).out().lines()).containsExactly("alice");
        }
    }

    @Nested
    class OnKafka extends WithKafkasTool {
        @Override
        Window startBroker(Shell withKafkaOpts) throws IOException {
            return KafkaInstallation.awaitStarted(
                    withKafkaOpts.open(
                            "exec %s %s $KAFKA_OPTS %s server.properties unused"
                                    .formatted(
                                            KafkaInstallation.java(
                                                    directory, "kq.brokers.classpath"),
                                            OPENS,
                                            KafkaMain.class.getName())));
        }
    }

    @Nested
    class OnKq extends WithKafkasTool {
        @Override
        Window startBroker(Shell withKafkaOpts) throws IOException {
            return startNode(withKafkaOpts);
        }
    }
}
