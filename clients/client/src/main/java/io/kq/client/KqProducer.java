package io.kq.client;

import io.kq.client.batch.SendCallback;
import io.kq.protocol.TopicPartition;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A producer, which sends records to topics. It is thread-safe.
 *
 * <p>The records that one thread sends to one partition are written in the order of its {@code
 * send} calls, even across retries. With idempotence, which is the default, each is written exactly
 * once.
 */
public interface KqProducer extends AutoCloseable {

    /**
     * Starts a producer. Does not wait for the cluster.
     *
     * @throws io.kq.protocol.RejectedException INVALID_ARGUMENT if an address is malformed
     */
    static KqProducer open(ClientConfig client, ProducerConfig config) {
        return new ProducerClient(client, config, "");
    }

    /**
     * Starts a producer from Kafka's properties.
     *
     * @param properties a {@link java.util.Properties} or a map; see {@link ClientProperties}
     * @throws IllegalArgumentException if a key is unknown, or a value is invalid or missing
     */
    static KqProducer open(Map<?, ?> properties) {
        return PropertyClients.producer(properties);
    }

    /**
     * Sends a record asynchronously. It blocks only while the buffer is full or the topic's
     * metadata is not known yet, for at most {@link ProducerConfig#blockMax}.
     *
     * @return a future that completes on the acknowledgement, or fails with {@link
     *     io.kq.protocol.RejectedException}. This method itself never throws that exception
     */
    CompletableFuture<RecordMetadata> send(ProducerRecord record);

    /**
     * Sends a record with a callback instead of a future, which is cheaper for many small records.
     * The producer keeps only the callback for each record, and all records may share one. The
     * callback runs on the producer's I/O thread, and must not block.
     */
    void send(ProducerRecord record, SendCallback callback);

    /** Sends all buffered records now, and blocks until each send has succeeded or failed. */
    void flush();

    /**
     * Returns the partitions that have not acknowledged a record for several seconds, with the
     * error that the producer is retrying until the delivery timeout, if it has seen one. This
     * method waits for the producer's I/O thread, so do not call it from a callback.
     */
    Map<TopicPartition, Stall> stalls();

    /**
     * Returns the number of partitions of a topic.
     *
     * @throws io.kq.protocol.RejectedException TOPIC_NOT_FOUND or UNREACHABLE
     */
    int partitionCount(String topic);

    /** Flushes, and then releases all resources. Later sends fail. */
    @Override
    void close();
}
