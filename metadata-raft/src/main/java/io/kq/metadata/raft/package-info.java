/**
 * The adapter to Apache Ratis: Raft logs, state machines and snapshots. No other package uses
 * Ratis' types. The entry point is {@link io.kq.metadata.raft.RatisQuorum}.
 */
@NullMarked
package io.kq.metadata.raft;

import org.jspecify.annotations.NullMarked;
