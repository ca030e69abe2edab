/**
 * One interface to the Java clients of Kafka and kq, so that both run the same loops.
 *
 * <p>Entry: {@link io.kq.benchmark.compare.client.Client}. One thread per writer or reader. May
 * import both clients.
 */
@NullMarked
package io.kq.benchmark.compare.client;

import org.jspecify.annotations.NullMarked;
