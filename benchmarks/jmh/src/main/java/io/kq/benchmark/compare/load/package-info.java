/**
 * The loads of the comparison. Each runs one round, verifies the result and returns its figures.
 *
 * <p>Entry: {@link io.kq.benchmark.compare.load.Load}. A round ends the threads that it starts. May
 * import {@code client}, {@code cluster}, the clients of Kafka and kq, and gRPC.
 */
@NullMarked
package io.kq.benchmark.compare.load;

import org.jspecify.annotations.NullMarked;
