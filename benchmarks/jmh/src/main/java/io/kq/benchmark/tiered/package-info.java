/**
 * The measurements of {@code benchmarks/tiered.sh}: tiered storage against an S3 server on
 * loopback, each figure as a ratio to a reference from the same run.
 *
 * <p>Entry: {@link io.kq.benchmark.tiered.TieredBenchmark}. One round runs at a time. May import
 * {@code compare}, {@code relay}, kq's client and the key format of the remote tier.
 */
@NullMarked
package io.kq.benchmark.tiered;

import org.jspecify.annotations.NullMarked;
