/**
 * The control plane at scale: three voter processes and hundreds of lightweight brokers in this
 * JVM. Entry point: {@link io.kq.benchmark.scale.quorum.QuorumScale}, run by {@code
 * benchmarks/scale/quorum.sh}; the method is in {@code benchmarks/scale/quorum.md}. The steps run
 * on the main thread and the brokers on event loops. May call the broker's membership and metadata
 * feed, metadata, protocol and runtime.
 */
@NullMarked
package io.kq.benchmark.scale.quorum;

import org.jspecify.annotations.NullMarked;
