package io.kq.broker.kafka.transaction;

import static io.kq.broker.kafka.transaction.TransactionalClients.transform;
import static io.kq.broker.kafka.transaction.TransactionalClients.write;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka's Java client on three nodes, so that coordinators, groups and leaders are on different
 * ones.
 */
@Tag("slow")
class KafkaTransactionFailoverIT {

    private static final int NODES = 3;

    @Test
    void transformsEachRecordOnceWhileEveryNodeStopsInTheMiddleOfATransaction(
            @TempDir Path directory) throws Exception {
        List<String> values = IntStream.range(0, 30).mapToObj(Integer::toString).toList();
        try (KafkaCluster cluster =
                KafkaCluster.start(
                        directory,
                        NODES,
                        "coordination.shards=4",
                        "group.initial.rebalance.delay.ms=0")) {
            TransactionalClients clients = new TransactionalClients(cluster);
            clients.createTopics(NODES, "in", "out");
            try (var producer = clients.producer("copier", 600_000);
                    var consumer = clients.member("readers", "classic")) {
                write(producer, "in", values);
                producer.commitTransaction();
                consumer.subscribe(List.of("in"));
                int copied = 0;
                for (int node = 0; node < NODES; node++) {
                    awaitFullIsr(cluster);
                    copied += transform(consumer, producer, "out");
                    cluster.stopNode(node);
                    producer.commitTransaction();
                    copied += transform(consumer, producer, "out");
                    producer.commitTransaction();
                    cluster.startNode(node);
                }
                while (copied < values.size()) {
                    copied += transform(consumer, producer, "out");
                    producer.commitTransaction();
                }
            }
            assertThat(clients.readCommitted("out")).containsExactlyInAnyOrderElementsOf(values);
        }
    }

    private static void awaitFullIsr(KafkaCluster cluster) {
        try (Admin admin = cluster.admin()) {
            eventually(
                    "all replicas are in sync",
                    () ->
                            admin
                                    .describeTopics(List.of("in", "out"))
                                    .allTopicNames()
                                    .get()
                                    .values()
                                    .stream()
                                    .flatMap(topic -> topic.partitions().stream())
                                    .allMatch(partition -> partition.isr().size() == NODES));
        }
    }
}
