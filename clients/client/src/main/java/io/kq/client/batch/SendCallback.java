package io.kq.client.batch;

import io.kq.protocol.RejectedException;

/**
 * Receives the outcome of a send, once per record. It runs on the producer's I/O thread or within
 * the {@code send} call itself, and must not block.
 */
public interface SendCallback {

    /**
     * Called when the record is acknowledged.
     *
     * @param offset -1 with acks=none
     */
    void onAcknowledged(int partition, long offset);

    /**
     * The method that the producer calls. Override it to receive the log append time.
     *
     * @param appendTimeMillis the record's timestamp if the topic has {@code
     *     message.timestamp.type=LogAppendTime}; -1 otherwise, with acks=none, and for a retry of a
     *     batch that was already written
     */
    default void onAcknowledged(int partition, long offset, long appendTimeMillis) {
        onAcknowledged(partition, offset);
    }

    /**
     * Called when the send has failed. Unless the error is definite, the record may have been
     * written.
     */
    void onFailed(RejectedException why);
}
