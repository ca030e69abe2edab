package io.kq.broker.kafka.connection;

import java.time.Duration;

/**
 * The configurable bounds of Kafka connections.
 *
 * @param requestBytesMax of one frame, without its length prefix
 * @param decodedBytesMax the estimated heap of one decoded request, without its records
 * @param inflightBytesMax of all connections' frames whose requests have not completed
 * @param idleTimeout without a request, or without the client reading a response
 */
public record ConnectionLimits(
        int requestBytesMax, long decodedBytesMax, long inflightBytesMax, Duration idleTimeout) {}
