package io.kq.system.driver.transaction;

import io.kq.protocol.TopicPartition;
import io.kq.system.driver.ClientProfile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The client library of a transactional workload. Every call returns within a minute, and fails
 * with a {@link io.kq.protocol.RejectedException}. The code DEADLINE_EXCEEDED means that the call
 * may be repeated.
 */
public interface TransactionalClients {

    /** The credentials and timeouts of these clients. */
    ClientProfile profile();

    /** A producer that has not initialized. */
    Producer producer(List<String> bootstrap, String id, Duration transactionTimeout);

    /** A consumer outside any group, which moves to the log start if that overtakes it. */
    Consumer consumer(List<String> bootstrap, String name, boolean readCommitted);

    /** A read_committed group member that never commits, and starts at the earliest offset. */
    Member member(List<String> bootstrap, String name, String group, String topic);

    /** A consumed record. The value is never changed. */
    @SuppressWarnings("ArrayRecordComponent")
    record Delivered(TopicPartition partition, long offset, byte @Nullable [] value) {}

    /** Identifies a member and its generation to the group's coordinator. */
    interface Membership {}

    /** The records of one poll, and the membership in which they were read. */
    record Batch(List<Delivered> records, Membership membership) {}

    /** One thread. */
    interface Producer extends AutoCloseable {
        void init();

        void begin();

        /** Completes with the record's offset. */
        CompletableFuture<Long> send(TopicPartition partition, byte[] key, byte[] value);

        void sendOffsets(Map<TopicPartition, Long> offsets, Membership membership);

        void commit();

        void abort();

        @Override
        void close();
    }

    /** One thread. */
    interface Consumer extends AutoCloseable {
        void assignFromStart(List<TopicPartition> partitions);

        List<Delivered> poll(Duration timeout);

        /** Moves past markers and aborted records too. */
        long position(TopicPartition partition);

        @Override
        void close();
    }

    /** One thread. */
    interface Member extends AutoCloseable {
        Batch poll(Duration timeout);

        void seek(TopicPartition partition, long offset);

        /** Leaves the group. */
        @Override
        void close();
    }
}
