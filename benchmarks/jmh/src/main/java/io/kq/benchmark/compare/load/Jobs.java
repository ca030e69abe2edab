package io.kq.benchmark.compare.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.benchmark.compare.cluster.Topics;
import io.kq.protocol.DeliveryTime;
import java.util.Map;
import java.util.function.IntFunction;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A new topic with one partition, and a new share group that starts at its first record. */
record Jobs(Round round, String topic, String group) {

    private static final byte[] VALUE = new byte[100];

    static Jobs create(Round round, int leader, Map<String, String> groupConfigs)
            throws InterruptedException {
        return new Jobs(
                round,
                round.topics().create(1, leader),
                round.topics().newShareGroup(groupConfigs));
    }

    /**
     * Another queue whose records and state have the same leaders. This one must have been read.
     */
    Jobs twin(Map<String, String> groupConfigs) throws InterruptedException {
        Topics topics = round.topics();
        String other = topics.create(1, topics.leader(topic));
        return new Jobs(
                round,
                other,
                topics.newShareGroup(groupConfigs, other, topics.shareStateLeader(group, topic)));
    }

    ProducerRecord<byte[], byte[]> plain(int index) {
        return new ProducerRecord<>(topic, VALUE);
    }

    ProducerRecord<byte[], byte[]> keyed(int key) {
        return new ProducerRecord<>(topic, Integer.toString(key).getBytes(UTF_8), VALUE);
    }

    ProducerRecord<byte[], byte[]> scheduled(long epochMillis) {
        ProducerRecord<byte[], byte[]> record = plain(0);
        record.headers().add(DeliveryTime.HEADER, DeliveryTime.format(epochMillis));
        return record;
    }

    void send(int count, IntFunction<ProducerRecord<byte[], byte[]>> job)
            throws InterruptedException {
        long before = round.topics().recordCount(topic);
        try (var producer = round.kafkaClient().producer(Map.of("batch.size", 64 << 10))) {
            for (int i = 0; i < count; i++) {
                var _ = producer.send(job.apply(i));
            }
        }
        Checks.equal("records in the log", before + count, round.topics().recordCount(topic));
    }

    KafkaShareConsumer<byte[], byte[]> worker() {
        return round.kafkaClient().shareConsumer(topic, group);
    }
}
