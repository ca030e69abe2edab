/**
 * The replicas on this node: their roles, appends, acknowledgements and reads. It corresponds to
 * Kafka's {@code ReplicaManager} and {@code Partition}. The API is asynchronous and independent of
 * the wire protocol. Entry points: {@link io.kq.broker.partition.PartitionRegistry} (the local
 * replicas, and the leaders of all partitions), {@link io.kq.broker.partition.PartitionLeader}
 * (appends and reads) and {@link io.kq.broker.partition.ReadRouting} (which replica serves a
 * consumer). {@code broker.fetch} delivers records to consumers.
 *
 * <p>An append runs on the caller's thread under the partition lock. The responses and wake-ups
 * that it causes run on the same thread after the lock is released. Logs are opened and deleted on
 * the registry's file threads.
 *
 * <p>Comments cite rules from docs/internals/replication.md ("rule 7") and invariants from
 * docs/internals/invariants.md ("R16"). May call {@code log}, {@code metadata}, {@code protocol},
 * {@code runtime} and its subpackages.
 */
@NullMarked
package io.kq.broker.partition;

import org.jspecify.annotations.NullMarked;
