package io.kq.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.NewTopic;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples, with each partition on another broker. */
@Tag("rotation")
class ThreeBrokersIT {

    private static final Path EXAMPLES = Path.of("../examples").toAbsolutePath().normalize();

    @TempDir private static Path directory;

    private static Cluster cluster;
    private static Shell shell;

    @BeforeAll
    static void start() {
        cluster = Cluster.start(directory.resolve("cluster"), 3);
        shell = Shell.in(directory).against(cluster).embeddingCommands();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void eachTruckIsReadInTheOrderInWhichItDrove() {
        String line = EXAMPLES + "/run.sh TrucksGps " + cluster.bootstrap() + " 20 100";
        for (int time = 0; time < 2; time++) {
            Ran ran = shell.run(line);
            assertThat(ran.err()).isEmpty();
            assertThat(ran.exitCode()).isZero();
            assertThat(ran.out())
                    .isEqualTo(
                            """
                            sent 2000 positions of 20 trucks to 3 partitions
                            read 2000 positions, each truck's in order
                            """);
        }
    }

    @Test
    void jobQueueRetriesOneJobAndGivesUpAnother() {
        Ran ran = shell.run(EXAMPLES + "/run.sh JobQueue " + cluster.bootstrap());
        assertThat(ran.err()).isEmpty();
        assertThat(ran.out())
                .isEqualTo(
                        """
                        4 workers finished 19 of 20 jobs
                        redeliveries: 3, dead letters: 1
                        next: kq dead-letters list resizers
                        """);
    }

    /** As behind an address that leads to any of them. */
    @Test
    void topicIsThereForWhoeverAsksAnotherNodeNext() {
        List<KqAdmin> nodes =
                cluster.nodes().stream()
                        .map(node -> KqAdmin.open(ClientConfig.of(node.address())))
                        .toList();
        try {
            for (int i = 0; i < 60; i++) {
                String name = "new-" + i;
                KqAdmin other = nodes.get((i + 1) % 3);
                nodes.get(i % 3).createTopic(NewTopic.of(name, 3)).join();
                assertThat(other.describeTopic(name).join().name()).isEqualTo(name);
                ClientConfig third = ClientConfig.of(cluster.node((i + 2) % 3).address());
                try (KqProducer producer = KqProducer.open(third, ProducerConfig.defaults())) {
                    producer.send(ProducerRecord.of(name, new byte[1])).join();
                }
            }
        } finally {
            nodes.forEach(KqAdmin::close);
        }
    }

    @Test
    void exampleThatIsMisusedSaysSo() {
        Refusal.check(shell.run(EXAMPLES + "/run.sh"), 2);
        Refusal.check(shell.run(EXAMPLES + "/run.sh TrukcsGps"), 2);
        Refusal.check(shell.run(EXAMPLES + "/run.sh TrucksGps 127.0.0.1:9092 many"), 2);
        Refusal.check(shell.run(EXAMPLES + "/python/run.sh"), 2);
    }
}
