package io.kq.benchmark.kafka;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A producer whose transactions each write one small record to two partitions. One thread. */
final class SmallTransactions implements AutoCloseable {

    private static final int RECORDS = 2;
    private static final int VALUE_BYTES = 100;

    private final KafkaProducer<byte[], byte[]> producer;
    private final String topic;
    private final int partitions;

    /** Every record of every producer has a number of its own. */
    private final Set<Long> committed = new HashSet<>();

    private long nextNumber;

    SmallTransactions(Map<String, Object> connection, String id, int index, String topic) {
        Map<String, Object> config = new HashMap<>(connection);
        config.put("transactional.id", id);
        producer =
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        this.topic = topic;
        nextNumber = (long) index << Integer.SIZE;
        producer.initTransactions();
        partitions = producer.partitionsFor(topic).size();
    }

    /**
     * Runs one transaction, and returns the nanoseconds that sending its records and committing
     * took. Empty if the transaction had to be aborted.
     */
    OptionalLong next() {
        long first = nextNumber;
        nextNumber += RECORDS;
        producer.beginTransaction();
        try {
            for (long number = first; number < nextNumber; number++) {
                byte[] value = ByteBuffer.allocate(VALUE_BYTES).putLong(number).array();
                producer.send(
                        new ProducerRecord<>(topic, (int) (number % partitions), null, value));
            }
            long beganNanos = System.nanoTime();
            // Otherwise EndTxn can overtake the records, which with Kafka ends the producer.
            producer.flush();
            producer.commitTransaction();
            long nanos = System.nanoTime() - beganNanos;
            for (long number = first; number < nextNumber; number++) {
                committed.add(number);
            }
            return OptionalLong.of(nanos);
        } catch (KafkaException failure) {
            System.err.println("aborting after: " + failure);
            producer.abortTransaction();
            return OptionalLong.empty();
        }
    }

    /** Throws unless read_committed returns exactly the records that these have committed. */
    static void verify(Map<String, Object> connection, String topic, List<SmallTransactions> all) {
        Set<Long> missing = new HashSet<>();
        all.forEach(one -> missing.addAll(one.committed));
        CommittedRecords.read(
                connection,
                topic,
                missing.size(),
                record -> {
                    if (!missing.remove(ByteBuffer.wrap(record.value()).getLong())) {
                        throw new IllegalStateException("aborted or duplicated: " + record);
                    }
                });
    }

    @Override
    public void close() {
        producer.close();
    }
}
