/**
 * What a replica remembers across restarts besides its log: {@link
 * io.kq.broker.partition.core.memory.CheckpointEntry}. Pure; any thread. May call {@code
 * core.follower} and {@code metadata}.
 */
@NullMarked
package io.kq.broker.partition.core.memory;

import org.jspecify.annotations.NullMarked;
