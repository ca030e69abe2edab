package io.kq.metadata.coordinator;

import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Set;

/**
 * The soft state and timers of one part of a coordinator: consumer groups, classic groups, share
 * groups or transactions. It lives as long as its {@link ActiveCoordinator}, which calls each of
 * these methods on all of its services. Loop thread only.
 */
interface ShardService {
    /** Runs the timers: about every second, or every 100 ms while one {@link #needsFastTicks}. */
    void tick();

    default boolean needsFastTicks() {
        return false;
    }

    /** Extends the timers after the coordinator was paused for this long and read no heartbeats. */
    default void extendTimers(long nanos) {}

    /** An entry is applied, and its requests are about to be answered. */
    default void onCommitted(List<ShardRecord> records, ShardImage image) {}

    /** The entry's responses are sent. It changed the members or offsets of these groups. */
    default void onAnswered(Set<String> groupIds, ShardImage image) {}

    /** The term is over, and its queued operations are about to fail. */
    default void onEnding(RejectedException error) {}

    /** The queued operations have failed. The outcome of requests that still wait is unknown. */
    default void end(RejectedException error) {}
}
