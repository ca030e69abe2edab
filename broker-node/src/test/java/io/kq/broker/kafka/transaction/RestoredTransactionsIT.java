package io.kq.broker.kafka.transaction;

import static io.kq.broker.kafka.transaction.TransactionalClients.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.restore.ClusterRestore;
import io.kq.broker.restore.DiskBackupFile;
import io.kq.broker.restore.StoppedNode;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that is restored from a backup while a transaction is open. */
class RestoredTransactionsIT {

    @Test
    void abortsTheOpenTransactionAndServesNewOnes(@TempDir Path directory) throws Exception {
        try (KafkaCluster cluster = KafkaCluster.start(directory, 1)) {
            TransactionalClients clients = new TransactionalClients(cluster);
            clients.createTopics(1, "orders");
            try (var producer = clients.producer("writer", 600_000)) {
                write(producer, "orders", List.of("a", "b"));
                producer.commitTransaction();
                write(producer, "orders", List.of("open", "open"));
                producer.close(Duration.ZERO);
            }

            cluster.stopNode(0);
            restore(directory, cluster.port(0));
            cluster.startNode(0);

            try (var producer = clients.producer("writer", 600_000)) {
                write(producer, "orders", List.of("c", "d"));
                producer.commitTransaction();
            }
            assertThat(clients.readCommitted("orders"))
                    .containsExactlyInAnyOrder("a", "b", "c", "d");
        }
    }

    private static void restore(Path directory, int clientPort) {
        StoppedNode node =
                new StoppedNode(
                        0,
                        List.of(directory.resolve("node-0")),
                        List.of(new Peer(0, new HostPort("127.0.0.1", clientPort + 2))),
                        new HostPort("127.0.0.1", clientPort + 1),
                        1);
        Path backup = directory.resolve("backup");
        long now = Clock.system().epochMillis();
        DiskBackupFile.write(backup, node, now, new PrintStream(OutputStream.nullOutputStream()));
        ClusterRestore.plan(backup, node).execute(RandomSource.secure(), now);
    }
}
