/**
 * A TCP relay on loopback, with which benchmarks observe or slow down a connection.
 *
 * <p>Entry: {@link io.kq.benchmark.relay.Relay}. It runs two threads per connection. Imports only
 * the JDK.
 */
@NullMarked
package io.kq.benchmark.relay;

import org.jspecify.annotations.NullMarked;
