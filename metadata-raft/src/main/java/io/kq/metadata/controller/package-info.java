/**
 * The active controller. It decides metadata operations one at a time against the committed image,
 * commits one batch at a time, and tracks broker sessions, all on one event loop. The entry points
 * are {@link io.kq.metadata.controller.ControllerLoop} and {@link
 * io.kq.metadata.controller.BrokerSessions}. It may import {@code batching}, {@code decision},
 * {@code record}, {@code image} and {@code placement}.
 */
@NullMarked
package io.kq.metadata.controller;

import org.jspecify.annotations.NullMarked;
