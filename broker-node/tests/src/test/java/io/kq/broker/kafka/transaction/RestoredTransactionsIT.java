package io.kq.broker.kafka.transaction;

import static io.kq.broker.kafka.transaction.TransactionalClients.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.HostPort;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.restore.ClusterRestore;
import io.kq.broker.restore.DiskBackupFile;
import io.kq.broker.restore.StoppedNode;
import io.kq.log.LogConfig;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.PartitionLog;
import io.kq.log.producer.AppendOrigin;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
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

    @Test
    void completesACommitThatReachedOnlyOnePartition(@TempDir Path directory) throws Exception {
        try (KafkaCluster cluster = KafkaCluster.start(directory, 1)) {
            TransactionalClients clients = new TransactionalClients(cluster);
            clients.createTopics(1, "orders");
            try (var producer = clients.producer("writer", 600_000)) {
                write(producer, "orders", List.of("a", "b"));
                producer.close(Duration.ZERO);
            }
            try (var producer = clients.producer("other", 600_000)) {
                write(producer, "orders", List.of("c"));
                producer.commitTransaction();
                // Partition 0 ends with the previous commit, which must not count for this one.
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", 1, null, new byte[] {'x'})).get();
                producer.close(Duration.ZERO);
            }
            UUID topicId = topicId(cluster, "orders");

            cluster.stopNode(0);
            commitIn(directory.resolve("node-0"), new TopicIdPartition(topicId, 0));
            restore(directory, cluster.port(0));
            cluster.startNode(0);

            assertThat(clients.readCommitted("orders")).containsExactlyInAnyOrder("a", "b", "c");
        }
    }

    private static UUID topicId(KafkaCluster cluster, String name) throws Exception {
        try (Admin admin = cluster.admin()) {
            Uuid id =
                    Objects.requireNonNull(
                                    admin.describeTopics(List.of(name))
                                            .allTopicNames()
                                            .get()
                                            .get(name))
                            .topicId();
            return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
        }
    }

    /** Writes the commit marker of the partition's open transaction, as its coordinator would. */
    private static void commitIn(Path dataDirectory, TopicIdPartition partition) {
        List<Throwable> faults = new CopyOnWriteArrayList<>();
        try (LogStore store =
                LogStore.open(
                        dataDirectory,
                        LogStoreConfig.defaults(),
                        Clock.system(),
                        (where, cause) -> faults.add(cause))) {
            PartitionLog log = store.open(partition, "orders", LogConfig.defaults());
            long producerId = log.transactions().openTransactions().keySet().iterator().next();
            short epoch = Objects.requireNonNull(log.producers().get(producerId)).epoch();
            long now = Clock.system().epochMillis();
            TransactionMarker marker =
                    new TransactionMarker(producerId, (short) (epoch + 1), true, 1);
            log.transactions()
                    .append(
                            List.of(marker.toBatch(now)),
                            new AppendOrigin.Coordinator(true),
                            log.lastLeaderEpoch(),
                            now);
        }
        assertThat(faults).isEmpty();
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
