/**
 * Finds the partitions that health checks, metrics and history need without visiting all partitions
 * of the cluster. Entry point: {@link io.kq.broker.census.PartitionCensus}. Any thread. May import
 * {@code metadata} and {@code protocol}.
 */
@NullMarked
package io.kq.broker.census;

import org.jspecify.annotations.NullMarked;
