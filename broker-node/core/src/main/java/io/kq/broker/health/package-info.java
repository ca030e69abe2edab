/**
 * The health model: one pure function from gathered facts to findings, each with a severity, a
 * cause and next steps. Entry types: {@link io.kq.broker.health.HealthModel} and {@link
 * io.kq.broker.health.LocalHealth}, which gathers this node's own facts. Any thread; nothing
 * blocks. May call the metadata and the partitions of this node.
 *
 * <p>{@code GetHealth} applies the model to the reports of all nodes. Metrics and readiness apply
 * it to this node's report alone, because they must be answered while other nodes hang. A fact that
 * was not gathered, such as the shards of a node that runs an older version, never yields a
 * finding.
 */
@NullMarked
package io.kq.broker.health;

import org.jspecify.annotations.NullMarked;
