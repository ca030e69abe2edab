/**
 * The admin port: metrics for whoever watches the node, and two answers for whoever runs it. The
 * console hangs on the same port and is another room. Entry types: {@link
 * io.kq.broker.admin.AdminServer}, {@link io.kq.broker.admin.NodeMetrics}.
 *
 * <p>What must be counted on the way (batches, calls, fsyncs) is counted where it happens, in plain
 * adders that know neither names nor labels; the meters here read them when Prometheus asks, on the
 * admin port's threads. Each {@code XMetrics} has all meters of its area.
 */
@NullMarked
package io.kq.broker.admin;

import org.jspecify.annotations.NullMarked;
