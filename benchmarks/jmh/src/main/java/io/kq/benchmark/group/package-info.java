/**
 * What consumer groups cost: many members at once, commits. Each class with a main method is one
 * measurement, which {@code benchmarks/groups.sh} runs.
 */
@NullMarked
package io.kq.benchmark.group;

import org.jspecify.annotations.NullMarked;
