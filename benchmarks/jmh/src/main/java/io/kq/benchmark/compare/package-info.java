/**
 * The comparison with Apache Kafka that {@code benchmarks/compare.sh} runs: it warms up and
 * measures each workload on two running clusters, and stores the samples.
 *
 * <p>Entry: {@link io.kq.benchmark.compare.Comparison}. One round runs at a time. May import its
 * subpackages.
 */
@NullMarked
package io.kq.benchmark.compare;

import org.jspecify.annotations.NullMarked;
