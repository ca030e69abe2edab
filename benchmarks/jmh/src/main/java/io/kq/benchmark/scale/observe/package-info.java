/**
 * Measures what clients, commands, the console and a metrics scrape cost in a running cluster.
 * Entry point: {@link io.kq.benchmark.scale.observe.Observe}. One thread measures. May import
 * {@code client}, {@code protocol}, {@code relay} and {@code runtime}.
 */
@NullMarked
package io.kq.benchmark.scale.observe;

import org.jspecify.annotations.NullMarked;
