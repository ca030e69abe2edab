package io.kq.benchmark.compare.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A client library, connected to one listener of a cluster. */
public interface Client {

    /** The partition argument that leaves the choice to the producer. */
    int ANY_PARTITION = -1;

    /** A producer with acks=all and idempotence, which reports every record to {@code acks}. */
    Writer writer(String topic, Batching batching, Acks acks);

    /** Reads all partitions from their start, without a group. */
    Reader reader(String topic);

    /** The only member of a new consumer group, which starts at the first record. */
    Reader member(String topic, String group);

    /** A producer for one topic. */
    interface Writer extends AutoCloseable {

        void send(int partition, byte @Nullable [] key, byte[] value);

        /** Waits until each record is acknowledged or has failed. */
        @Override
        void close();
    }

    /** A consumer. */
    interface Reader extends AutoCloseable {

        void poll(Duration timeout, Visitor visitor);

        @Override
        void close();
    }

    /** Receives each polled record. */
    @FunctionalInterface
    interface Visitor {
        void visit(int partition, long offset, byte[] value);
    }
}
