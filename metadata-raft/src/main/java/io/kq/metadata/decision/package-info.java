/**
 * The controller's decisions, as pure functions from an image and an operation to metadata records
 * and a response. They use no threads, locks or clocks: time and randomness come from the {@link
 * io.kq.metadata.decision.Turn}, so the controller and the simulations run the same code. The entry
 * points are {@link io.kq.metadata.decision.MetadataOperation}, {@link
 * io.kq.metadata.decision.TopicDecisions} and {@link io.kq.metadata.decision.BrokerDecisions}. It
 * may import {@code record}, {@code image} and {@code placement}.
 */
@NullMarked
package io.kq.metadata.decision;

import org.jspecify.annotations.NullMarked;
