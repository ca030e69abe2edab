package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.client.ClientConfig;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchPartition;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchTopic;
import io.kq.v1.Acks;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.HealthFinding;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.Records;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A follower stops replicating but stays in the ISRs, so the metadata shows nothing wrong. Each
 * other node leads one topic, which is written in another way. kq's producer times out and retries
 * before its request is overdue.
 */
@Tag("slow")
class StalledReplicationIT {

    private static final int FOLLOWER = 3;
    private static final List<String> TOPICS = List.of("kafka", "stream", "unary");

    @Test
    void healthNamesTheWaitsUntilTheWritesAreCommitted(@TempDir Path directory) throws Exception {
        try (KafkaCluster cluster =
                        KafkaCluster.start(
                                directory,
                                4,
                                "replica.lag.time.max=1h",
                                "broker.session.timeout=60s");
                KafkaProducer<byte[], byte[]> kafka = cluster.producer(Map.of());
                KqProducer stream =
                        KqProducer.open(
                                ClientConfig.of(cluster.bootstrapServers()),
                                ProducerConfig.defaults());
                RawKafkaClient longPoll = cluster.connect(0)) {
            createTopics(cluster);
            for (Future<?> write : write(cluster, kafka, stream)) {
                write.get();
            }
            // It is older than the writes, so it would be named in their place if it counted.
            startLongPoll(longPoll);

            cluster.node(FOLLOWER).stopPartitions();
            List<Future<?>> writes = write(cluster, kafka, stream);

            List<String> expected =
                    List.of(
                            "Node 0 has waited for the in-sync replicas of a partition.",
                            "Node 0 has waited for the response to a client's request (Produce).",
                            "Node 1 has waited for the response to a client's request (Produce).",
                            "Node 2 has waited for the response to a client's request"
                                    + " (ProduceOnce).");
            eventually(
                    "the waits are findings",
                    Duration.ofSeconds(45),
                    () -> overdue(cluster).containsAll(expected));
            assertThat(writes).noneMatch(Future::isDone);

            cluster.stopNode(FOLLOWER);

            for (Future<?> write : writes) {
                write.get();
            }
            eventually("the findings are gone", () -> overdue(cluster).isEmpty());
        }
    }

    private static void createTopics(KafkaCluster cluster) throws Exception {
        try (Admin admin = cluster.admin()) {
            for (String name : TOPICS) {
                NewTopic topic =
                        new NewTopic(name, Map.of(0, List.of(TOPICS.indexOf(name), FOLLOWER)))
                                .configs(Map.of("min.insync.replicas", "1"));
                admin.createTopics(List.of(topic)).all().get();
            }
        }
        cluster.awaitApplied();
    }

    private static List<Future<?>> write(
            KafkaCluster cluster, KafkaProducer<byte[], byte[]> kafka, KqProducer stream) {
        ProduceBatch batch =
                ProduceBatch.newBuilder()
                        .setTopic("unary")
                        .setAcks(Acks.ACKS_ALL)
                        .setTimeoutMs(120_000)
                        .setPlain(
                                Records.newBuilder()
                                        .addRecords(io.kq.v1.Record.getDefaultInstance()))
                        .build();
        return List.of(
                kafka.send(new ProducerRecord<>("kafka", new byte[1])),
                stream.send(io.kq.client.ProducerRecord.to("stream", 0, null, new byte[1])),
                LogServiceGrpc.newFutureStub(cluster.channel(2))
                        .produceOnce(ProduceOnceRequest.newBuilder().addBatches(batch).build()));
    }

    /** It wants more bytes than will come. */
    private static void startLongPoll(RawKafkaClient client) {
        FetchPartition partition = new FetchPartition().setPartitionMaxBytes(1 << 20);
        FetchTopic topic = new FetchTopic().setTopic("kafka").setPartitions(List.of(partition));
        client.send(
                new FetchRequestData()
                        .setMaxWaitMs(120_000)
                        .setMinBytes(1 << 19)
                        .setTopics(List.of(topic)),
                12);
    }

    /** The problems, without their ages. */
    private static List<String> overdue(KafkaCluster cluster) {
        return ClusterServiceGrpc.newBlockingStub(cluster.channel(0))
                .getHealth(GetHealthRequest.getDefaultInstance())
                .getFindingsList()
                .stream()
                .filter(finding -> finding.getCode().equals("work_overdue"))
                .map(HealthFinding::getProblem)
                .map(problem -> problem.replaceFirst(" \\d+ s ", " "))
                .toList();
    }
}
