package io.kq.broker.admin;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes together serve what one kafka_exporter would. */
@Tag("rotation")
class KafkaMetricsIT {

    private static final int NODES = 3;

    /** Followed by a node's id, this is its admin port. */
    private final int portPrefix = (FreePorts.row(9 + NODES) + 9) / 10;

    /** Sums each series over the nodes, as dashboards do. */
    private Map<String, Double> scrape() throws IOException {
        Map<String, Double> sums = new HashMap<>();
        for (int node = 0; node < NODES; node++) {
            URI metrics = URI.create("http://127.0.0.1:" + portPrefix + node + "/metrics");
            try (InputStream body = metrics.toURL().openStream()) {
                ExpositionText.parse(new String(body.readAllBytes(), StandardCharsets.UTF_8))
                        .samples()
                        .forEach((series, value) -> sums.merge(series, value, Double::sum));
            }
        }
        return sums;
    }

    /** Partition P gets 10 * (P + 1) records, of which group g commits 4. */
    private static void produceAndCommit(KafkaCluster cluster) throws Exception {
        try (Admin admin = cluster.admin();
                KafkaProducer<byte[], byte[]> producer = cluster.producer(Map.of());
                KafkaConsumer<byte[], byte[]> consumer =
                        cluster.consumer(Map.of("group.id", "g", "enable.auto.commit", "false"))) {
            eventually(
                    "all brokers are up",
                    () -> admin.describeCluster().nodes().get().size() == NODES);
            admin.createTopics(List.of(new NewTopic("t", NODES, (short) NODES))).all().get();
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (int partition = 0; partition < NODES; partition++) {
                for (int i = 0; i < 10 * (partition + 1); i++) {
                    var _ = producer.send(new ProducerRecord<>("t", partition, null, new byte[8]));
                }
                offsets.put(new TopicPartition("t", partition), new OffsetAndMetadata(4));
            }
            producer.flush();
            consumer.assign(offsets.keySet());
            consumer.seekToBeginning(offsets.keySet());
            List<Object> read = new ArrayList<>();
            eventually(
                    "all records are read",
                    () -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(read::add);
                        return read.size() == 60;
                    });
            consumer.commitSync(offsets);
        }
    }

    @Test
    void scrapingEveryNodeCountsNothingTwice(@TempDir Path directory) throws Exception {
        Map<String, Double> expected = new HashMap<>();
        expected.put("kafka_brokers", 3.0);
        expected.put("kafka_controller_kafkacontroller_activecontrollercount", 1.0);
        expected.put("kafka_topic_partitions{topic=\"t\"}", 3.0);
        expected.put("kafka_server_brokertopicmetrics_messagesin_total{topic=\"t\"}", 60.0);
        expected.put("kq_topic_fetch_records_total{topic=\"t\"}", 60.0);
        expected.put("kafka_consumergroup_members{consumergroup=\"g\"}", 0.0);
        expected.put(
                "kafka_consumergroup_current_offset_sum{consumergroup=\"g\",topic=\"t\"}", 12.0);
        expected.put("kafka_consumergroup_lag_sum{consumergroup=\"g\",topic=\"t\"}", 48.0);
        for (int partition = 0; partition < NODES; partition++) {
            String labels = "partition=\"" + partition + "\",topic=\"t\"}";
            double end = 10.0 * (partition + 1);
            expected.put("kafka_topic_partition_current_offset{" + labels, end);
            expected.put("kafka_topic_partition_in_sync_replica{" + labels, 3.0);
            expected.put("kafka_consumergroup_current_offset{consumergroup=\"g\"," + labels, 4.0);
            expected.put("kafka_consumergroup_lag{consumergroup=\"g\"," + labels, end - 4);
        }
        try (KafkaCluster cluster =
                KafkaCluster.start(
                        directory,
                        NODES,
                        "metrics.kafka.names.enable=true",
                        "admin.listener=127.0.0.1:" + portPrefix + "{id}")) {
            produceAndCommit(cluster);

            eventually(
                    "the coordinator knows all log ends",
                    () ->
                            scrape().getOrDefault(
                                                    "kafka_consumergroup_lag_sum{consumergroup=\"g\",topic=\"t\"}",
                                                    0.0)
                                    >= 48);
            assertThat(scrape()).containsAllEntriesOf(expected);
        }
    }
}
