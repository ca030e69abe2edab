package io.kq.broker.kafka.transaction;

import static io.kq.broker.kafka.transaction.TransactionalClients.transform;
import static io.kq.broker.kafka.transaction.TransactionalClients.write;
import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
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
    private static final Pattern OPEN_STREAM =
            Pattern.compile("kq_request_open_streams.*Multiplex.* [1-9]");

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

    /** Without a stream the calls are ordinary ones, so no result would show that it is missing. */
    @Test
    void nodesCallEachOtherOverStreams(@TempDir Path directory) throws Exception {
        int[] adminPorts = IntStream.generate(FreePorts::next).limit(NODES).toArray();
        IntFunction<List<String>> settings =
                id -> List.of("admin.listener=127.0.0.1:" + adminPorts[id]);
        try (KafkaCluster cluster = KafkaCluster.start(directory, NODES, NODES, settings)) {
            TransactionalClients clients = new TransactionalClients(cluster);
            clients.createTopics(NODES, "in");
            try (var producer = clients.producer("writer", 600_000)) {
                write(producer, "in", List.of("a", "b"));
                producer.commitTransaction();
            }

            // At least one of the two leaders is not the coordinator.
            eventually(
                    "enlistments and markers have a stream each",
                    () -> nodesWithStreams(adminPorts) >= 2);
        }
    }

    private static int nodesWithStreams(int[] adminPorts) throws IOException {
        int nodes = 0;
        for (int port : adminPorts) {
            URI uri = URI.create("http://127.0.0.1:" + port + "/metrics");
            try (InputStream body = uri.toURL().openStream()) {
                String metrics = new String(body.readAllBytes(), StandardCharsets.UTF_8);
                nodes += OPEN_STREAM.matcher(metrics).find() ? 1 : 0;
            }
        }
        return nodes;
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
