/**
 * Clusters of kq and of Kafka as processes on loopback, and the Linux machine they share.
 *
 * <p>Entry: {@link io.kq.benchmark.compare.cluster.Cluster}. One thread at a time. May import
 * Kafka's admin client.
 */
@NullMarked
package io.kq.benchmark.compare.cluster;

import org.jspecify.annotations.NullMarked;
