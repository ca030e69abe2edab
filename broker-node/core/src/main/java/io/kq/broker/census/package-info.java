/**
 * Finds the partitions that health checks, metrics and history need without visiting all partitions
 * of the cluster. Entry point: {@link io.kq.broker.census.PartitionCensus}. Work that does visit
 * them runs on {@link io.kq.broker.census.Scans}. Any thread. May import {@code metadata}, {@code
 * protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.census;

import org.jspecify.annotations.NullMarked;
