/**
 * Runs the state machine of {@code partition.core.follower}, and executes its effects. Entry point:
 * {@link io.kq.broker.partition.follower.PartitionFollower}. It does not depend on gRPC: it reaches
 * leaders through {@link io.kq.broker.partition.follower.LeaderLinks}, and files through {@link
 * io.kq.broker.partition.follower.ReplicaIo}.
 *
 * <p>Pushed batches are appended on the thread that received them, under the replica's lock.
 * Truncations run on the file threads. May call {@code log}, {@code protocol}, {@code runtime},
 * {@code partition.core.follower} and {@code partition.ack}.
 */
@NullMarked
package io.kq.broker.partition.follower;

import org.jspecify.annotations.NullMarked;
