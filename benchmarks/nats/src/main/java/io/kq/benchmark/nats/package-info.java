/**
 * NATS JetStream for the measurements of {@link io.kq.benchmark.compare}, through its own client.
 * Apart from the build: {@code benchmarks/compare.sh} compiles it against what it fetched.
 */
package io.kq.benchmark.nats;
