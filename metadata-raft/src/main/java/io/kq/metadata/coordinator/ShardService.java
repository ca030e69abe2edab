package io.kq.metadata.coordinator;

import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Set;

/**
 * The sessions, timers and other unreplicated state of one part of a coordinator: consumer groups,
 * classic groups, share groups or transactions. It lives as long as its {@link ActiveCoordinator},
 * which calls each of these methods on all of its services. Loop thread only.
 */
interface ShardService {
    /** Runs the timers: about every second, or every 100 ms while one {@link #needsFastTicks}. */
    void tick();

    default boolean needsFastTicks() {
        return false;
    }

    /** Extends the timers after the coordinator was paused for this long and read no heartbeats. */
    default void extendTimers(long nanos) {}

    /** Called when a log entry is applied, before its responses are sent. */
    default void onCommitted(List<ShardRecord> records, ShardImage image) {}

    /**
     * Called after an entry's responses are sent, with the groups whose members may be affected by
     * it.
     */
    default void onAnswered(Set<String> groupIds, ShardImage image) {}

    /** Called when the coordinator stops, before its queued operations are failed. */
    default void onEnding(RejectedException error) {}

    /**
     * Called after the queued operations were failed, to fail the requests that still wait. Their
     * outcome is unknown.
     */
    default void end(RejectedException error) {}
}
