package io.kq.benchmark.compare.load;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Producers that each begin a transaction as soon as their last has committed. A transaction writes
 * one small record to each of two partitions.
 */
public record TransactionLoad(int producerCount) implements Load {

    private static final int PARTITIONS = 6;
    private static final int RECORDS = 2;
    private static final int VALUE_BYTES = 100;

    @Override
    public boolean isOnlyAClient() {
        return true;
    }

    @Override
    public Map<String, Double> run(Round round) throws Exception {
        String topic = round.topics().create(PARTITIONS, 0);
        Set<Long> committed = ConcurrentHashMap.newKeySet();
        LongAdder commits = new LongAdder();
        Workers.Task task =
                (workers, index) -> {
                    Map<String, ?> settings = Map.of("transactional.id", topic + index);
                    try (var producer = round.kafkaClient().producer(settings)) {
                        producer.initTransactions();
                        producer.partitionsFor(topic);
                        workers.awaitOthers();
                        // Every record of every producer has a number of its own.
                        long first = (long) index << Integer.SIZE;
                        for (; workers.isRunning(); first += RECORDS) {
                            commit(producer, topic, first, committed);
                            commits.increment();
                        }
                    }
                };
        Usage used = Workers.measure(round, producerCount, commits::sum, task);
        verify(round, topic, committed);
        return used.perOperation();
    }

    private static void commit(
            KafkaProducer<byte[], byte[]> producer, String topic, long first, Set<Long> committed) {
        producer.beginTransaction();
        for (long number = first; number < first + RECORDS; number++) {
            byte[] value = ByteBuffer.allocate(VALUE_BYTES).putLong(number).array();
            int partition = (int) (number % PARTITIONS);
            var _ = producer.send(new ProducerRecord<>(topic, partition, null, value));
            committed.add(number);
        }
        // Otherwise EndTxn can overtake the records, which with Kafka ends the producer.
        producer.flush();
        producer.commitTransaction();
    }

    /** A read_committed consumer must get each record once. */
    private static void verify(Round round, String topic, Set<Long> missing) {
        KafkaConsumer<byte[], byte[]> consumer =
                round.kafkaClient().assigned(topic, Map.of("isolation.level", "read_committed"));
        try {
            while (!missing.isEmpty()) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Round.POLL)) {
                    if (!missing.remove(ByteBuffer.wrap(record.value()).getLong())) {
                        throw new IllegalStateException("A record is duplicated: " + record);
                    }
                }
            }
        } finally {
            consumer.close(CloseOptions.timeout(Round.POLL));
        }
    }
}
