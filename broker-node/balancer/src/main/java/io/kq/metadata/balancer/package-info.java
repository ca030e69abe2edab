/**
 * Runs the balancer on the active controller: surveys the brokers, has moves planned, and submits
 * them a few at a time. Entry type: {@link io.kq.metadata.balancer.Balancer}. It has its own event
 * loop and reads immutable images, so planning never delays the controller. May call {@code
 * balance}, {@code decision}, {@code placement}, {@code image}, {@code record}.
 */
@NullMarked
package io.kq.metadata.balancer;

import org.jspecify.annotations.NullMarked;
