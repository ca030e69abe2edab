/**
 * Runs several real brokers in one process, for {@code benchmarks/scale/recovery.sh}.
 *
 * <p>Entry: {@link io.kq.benchmark.scale.brokers.SharedJvm}. Each broker has its own threads. May
 * import the node's {@code InProcessNode}.
 */
@NullMarked
package io.kq.benchmark.scale.brokers;

import org.jspecify.annotations.NullMarked;
