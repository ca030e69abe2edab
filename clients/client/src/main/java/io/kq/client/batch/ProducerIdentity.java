package io.kq.client.batch;

/** The id and epoch of an idempotent producer. */
public record ProducerIdentity(long producerId, short epoch) {}
