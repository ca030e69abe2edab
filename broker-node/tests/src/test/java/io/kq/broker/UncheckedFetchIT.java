package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.log.layout.StoreLayout;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code log.fetch.check.crcs=false}, a damaged backlog reaches the client, as in Kafka. */
class UncheckedFetchIT {

    private static final int VALUE_BYTES = 300_000;

    @TempDir private Path directory;

    @Test
    void theConsumersOwnCheckFindsTheDamage() throws Exception {
        try (KafkaCluster cluster =
                KafkaCluster.start(
                        directory,
                        1,
                        "log.fetch.check.crcs=false",
                        "log.scrub.bytes.per.second=0")) {
            try (Admin admin = cluster.admin();
                    KafkaProducer<byte[], byte[]> producer = cluster.producer(Map.of())) {
                admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get();
                producer.send(new ProducerRecord<>("t", new byte[VALUE_BYTES])).get();
            }
            // Makes a backlog of the record: the node no longer counts it as recent.
            cluster.stopNode(0);
            cluster.startNode(0);
            damageTheValue();

            try (KafkaConsumer<byte[], byte[]> consumer = cluster.consumer(Map.of())) {
                TopicPartition partition = new TopicPartition("t", 0);
                consumer.assign(List.of(partition));
                consumer.seek(partition, 0);

                assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(60)))
                        .hasStackTraceContaining("Record is corrupt (stored crc");
            }
        }
    }

    private void damageTheValue() throws IOException {
        Path partitions = new StoreLayout(directory.resolve("node-0")).partitions();
        try (Stream<Path> files = Files.walk(partitions)) {
            Path segment =
                    files.filter(file -> file.toFile().length() > VALUE_BYTES)
                            .findAny()
                            .orElseThrow();
            try (RandomAccessFile open = new RandomAccessFile(segment.toFile(), "rw")) {
                open.seek(VALUE_BYTES / 2);
                open.write(1);
            }
            // Puts all of it into the page cache.
            Files.readAllBytes(segment);
        }
    }
}
