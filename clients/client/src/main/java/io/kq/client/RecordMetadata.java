package io.kq.client;

/**
 * Where a sent record is.
 *
 * @param offset -1 with acks=none
 * @param timestampMillis the log append time if the broker reported one; otherwise the record's own
 */
public record RecordMetadata(String topic, int partition, long offset, long timestampMillis) {}
