package io.kq.benchmark.compare;

import java.io.IOException;
import java.time.Duration;

/** A log with clients, as the measurements need it. Has a main method that gives itself to them. */
public interface Product {

    /** The environment variable with the CA's PEM file. If it is set, clients connect with TLS. */
    String TLS_CA_VARIABLE = "COMPARE_TLS_CA";

    /** How a producer collects records. All have acks=all and are idempotent. */
    enum Batching {
        /** 256 KiB, 5 ms. */
        TUNED,
        /** 16 KiB, 5 ms: the defaults of Kafka's client. */
        MATCHED,
        /** As the product's client does it by itself. */
        DEFAULT,
        /** Like {@link #DEFAULT}, but no record is kept waiting for others. */
        PROMPT
    }

    Writer writer(Batching batching);

    /**
     * Reads all partitions of topics, with commas between them. Returns once it is settled where
     * each one begins.
     */
    Reader reader(String topics, boolean fromStart);

    /** A member of a consumer group that reads what is new, with the product's defaults. */
    Reader member(String topic, String group);

    /** The same, but a group without committed offsets starts at the first record. */
    default Reader memberFromStart(String topic, String group) {
        throw new UnsupportedOperationException("consumer groups are not measured here");
    }

    Administration administration();

    /** Runs a measurement that only this product's client can do. */
    default Figures measure(String name, String[] args) throws IOException {
        throw new IllegalArgumentException(name);
    }

    /** A producer. */
    interface Writer extends AutoCloseable {
        /**
         * Takes a record.
         *
         * @param partition -1: the client chooses
         */
        void send(String topic, int partition, byte[] value, Ack ack);

        /** Takes a record whose partition is chosen by its key. */
        default void sendKeyed(String topic, byte[] key, byte[] value, Ack ack) {
            throw new UnsupportedOperationException("keyed records are not measured here");
        }

        /** Waits until each record is acknowledged or has failed. */
        @Override
        void close();
    }

    /** Hears once of each record, on a thread of the client. */
    @FunctionalInterface
    interface Ack {
        void ended(boolean well);
    }

    /** A consumer. */
    interface Reader extends AutoCloseable {
        /** Gives what has come; waits for something at most so long. */
        void poll(Duration timeout, Visitor visitor);

        @Override
        void close();
    }

    /** Sees each record. */
    @FunctionalInterface
    interface Visitor {
        void visit(int partition, byte[] value);
    }
}
