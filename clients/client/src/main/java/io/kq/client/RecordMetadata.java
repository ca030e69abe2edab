package io.kq.client;

/**
 * The partition, offset and timestamp of an acknowledged record.
 *
 * @param offset -1 with acks=none
 * @param timestampMillis the log append time if the broker reported one; otherwise the record's own
 */
public record RecordMetadata(String topic, int partition, long offset, long timestampMillis) {}
