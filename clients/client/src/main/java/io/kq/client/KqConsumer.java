package io.kq.client;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;

/**
 * A consumer that reads manually assigned partitions, without a group. It is not thread-safe,
 * except for {@link #wakeup}. For a member of a consumer group, use {@link KqGroupConsumer}.
 */
public interface KqConsumer extends KqReader {

    /**
     * Starts a consumer. Does not wait for the cluster.
     *
     * @throws RejectedException INVALID_ARGUMENT if an address is malformed
     */
    static KqConsumer open(ClientConfig client, ConsumerConfig config) {
        return ConsumerClient.standalone(client, config);
    }

    /**
     * Starts a consumer from Kafka's properties. The default of {@code auto.offset.reset} is {@code
     * latest}.
     *
     * @param properties a {@link java.util.Properties} or a map; see {@link ClientProperties}
     * @throws IllegalArgumentException if a key is unknown, or a value is invalid or missing
     */
    static KqConsumer open(Map<?, ?> properties) {
        return PropertyClients.consumer(properties);
    }

    /**
     * Replaces the assignment with these partitions, starting at these positions. Blocks until the
     * positions are resolved to offsets.
     */
    void assign(Map<TopicPartition, Position> positions);

    /**
     * Returns all partitions of a topic.
     *
     * @throws RejectedException TOPIC_NOT_FOUND or UNREACHABLE
     */
    List<TopicPartition> partitionsOf(String topic);

    /** A range of offsets, from {@code start} (inclusive) to {@code end} (exclusive). */
    record Range(long start, long end) {}

    /**
     * Where to start reading a partition.
     *
     * @param value an offset or a timestamp in milliseconds, depending on the kind
     */
    record Position(Kind kind, long value) {
        /** How a position is specified. */
        public enum Kind {
            EARLIEST,
            LATEST,
            OFFSET,
            TIMESTAMP
        }

        public static final Position EARLIEST = new Position(Kind.EARLIEST, 0);
        public static final Position LATEST = new Position(Kind.LATEST, 0);

        public static Position offset(long offset) {
            return new Position(Kind.OFFSET, offset);
        }

        /**
         * The first record with at least this timestamp, or the end of the partition if there is
         * none.
         */
        public static Position timestamp(long millis) {
            return new Position(Kind.TIMESTAMP, millis);
        }
    }
}
