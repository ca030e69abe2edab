/** Embedded brokers side by side, for {@code benchmarks/embedded.sh}. Outside the build. */
package io.kq.benchmark.embedded;
