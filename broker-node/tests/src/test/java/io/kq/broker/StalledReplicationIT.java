package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.HealthFinding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower stops replicating but stays in the ISR, so the metadata shows nothing wrong. */
@Tag("slow")
class StalledReplicationIT {

    @Test
    void healthNamesTheWaitUntilTheWriteIsCommitted(@TempDir Path directory) throws Exception {
        try (KafkaCluster cluster =
                        KafkaCluster.start(
                                directory,
                                2,
                                "replica.lag.time.max=1h",
                                "broker.session.timeout=60s");
                Admin admin = cluster.admin();
                KafkaProducer<byte[], byte[]> producer = cluster.producer(Map.of())) {
            NewTopic topic =
                    new NewTopic("t", Map.of(0, List.of(0, 1)))
                            .configs(Map.of("min.insync.replicas", "1"));
            admin.createTopics(List.of(topic)).all().get();
            producer.send(new ProducerRecord<>("t", new byte[1])).get();

            cluster.node(1).stopPartitions();
            Future<RecordMetadata> write = producer.send(new ProducerRecord<>("t", new byte[1]));

            eventually("the wait is a finding", Duration.ofSeconds(45), () -> isOverdue(cluster));
            assertThat(write).isNotDone();

            cluster.stopNode(1);

            assertThat(write.get().offset()).isOne();
            eventually("the finding is gone", () -> !isOverdue(cluster));
        }
    }

    private static boolean isOverdue(KafkaCluster cluster) {
        return ClusterServiceGrpc.newBlockingStub(cluster.channel(0))
                .getHealth(GetHealthRequest.getDefaultInstance())
                .getFindingsList()
                .stream()
                .filter(finding -> finding.getCode().equals("work_overdue"))
                .map(HealthFinding::getProblem)
                .anyMatch(
                        problem ->
                                problem.matches(
                                        "Node 0 has waited \\d+ s for the in-sync replicas.*"));
    }
}
