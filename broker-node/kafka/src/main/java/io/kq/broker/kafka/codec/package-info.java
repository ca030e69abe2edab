/**
 * Kafka's framing and messages as Netty buffers, with bounds on what a request can make the node
 * allocate. Entry types: {@link io.kq.broker.kafka.codec.FrameReader}, {@link
 * io.kq.broker.kafka.codec.RequestDecoder} and {@link io.kq.broker.kafka.codec.EncodedResponse}.
 * Each instance belongs to one event loop. May call {@code broker.kafka}, {@code log.slice}, {@code
 * protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.kafka.codec;

import org.jspecify.annotations.NullMarked;
