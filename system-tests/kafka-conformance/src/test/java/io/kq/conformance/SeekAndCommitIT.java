package io.kq.conformance;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Threads;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfigProperty;
import org.apache.kafka.common.test.api.ClusterTest;

/**
 * The cases of Kafka's {@code ConsumerBounceTest} that read the followers' high watermarks. This
 * one does not wait for them: a new leader must not report an earlier end either.
 */
class SeekAndCommitIT {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final int RECORDS = 1_000;

    @ClusterTest(
            brokers = 3,
            serverProperties =
                    @ClusterConfigProperty(key = "controlled.shutdown.enable", value = "false"))
    void positionsAndCommitsHoldWhileEachBrokerFails(ClusterInstance cluster) throws Exception {
        cluster.createTopic(PARTITION.topic(), 1, (short) 3);
        try (Producer<byte[], byte[]> producer = cluster.producer()) {
            for (int i = 1; i < RECORDS; i++) {
                var unused = producer.send(new ProducerRecord<>(PARTITION.topic(), new byte[1]));
            }
            producer.send(new ProducerRecord<>(PARTITION.topic(), new byte[1])).get();
        }
        ExecutorService thread = Threads.single("test-bounce");
        CompletableFuture<Void> bounces =
                CompletableFuture.runAsync(() -> bounceEach(cluster), thread);
        try (Consumer<byte[], byte[]> classic = consumer(cluster, "classic");
                Consumer<byte[], byte[]> kip848 = consumer(cluster, "consumer")) {
            int round = 0;
            do {
                round++;
                seekAndCommit(classic, round % RECORDS);
                seekAndCommit(kip848, round % RECORDS);
            } while (!bounces.isDone());
        } finally {
            thread.shutdown();
            bounces.join();
        }
    }

    private static Consumer<byte[], byte[]> consumer(ClusterInstance cluster, String protocol) {
        Consumer<byte[], byte[]> consumer =
                cluster.consumer(Map.of("group.protocol", protocol, "enable.auto.commit", "false"));
        consumer.assign(List.of(PARTITION));
        return consumer;
    }

    private static void seekAndCommit(Consumer<byte[], byte[]> consumer, long offset) {
        consumer.seekToEnd(List.of());
        assertThat(consumer.position(PARTITION)).isEqualTo(RECORDS);
        consumer.seek(PARTITION, offset);
        assertThat(consumer.position(PARTITION)).isEqualTo(offset);
        consumer.commitSync();
        assertThat(consumer.committed(Set.of(PARTITION)).get(PARTITION).offset()).isEqualTo(offset);
    }

    /** The partition's leader and the groups' coordinator are each among the brokers that fail. */
    private static void bounceEach(ClusterInstance cluster) {
        try (Admin admin = cluster.admin()) {
            for (int id : cluster.brokerIds()) {
                cluster.shutdownBroker(id);
                awaitIsr(admin, 2);
                cluster.startBroker(id);
                awaitIsr(admin, 3);
            }
        }
    }

    private static void awaitIsr(Admin admin, int size) {
        eventually(
                "the ISR has " + size + " replicas",
                () ->
                        admin.describeTopics(List.of(PARTITION.topic()))
                                        .allTopicNames()
                                        .get()
                                        .get(PARTITION.topic())
                                        .partitions()
                                        .get(0)
                                        .isr()
                                        .size()
                                == size);
    }
}
