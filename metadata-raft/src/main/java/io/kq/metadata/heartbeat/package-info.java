/**
 * Consumer group members that poll with heartbeats (KIP-848, KIP-1071) instead of holding a stream.
 * To the coordinator they are ordinary members, so they share groups, assignors and records with
 * streaming members. Enter at {@link io.kq.metadata.heartbeat.PollingMembers}, on any thread.
 * Imports {@code coordinator}, {@code group}, {@code shard} and {@code streams}.
 */
@NullMarked
package io.kq.metadata.heartbeat;

import org.jspecify.annotations.NullMarked;
