/** The loads of {@code benchmarks/schemas.sh}. Each is a program that prints its rows. */
@NullMarked
package io.kq.benchmark.schema;

import org.jspecify.annotations.NullMarked;
