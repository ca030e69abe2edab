package io.kq.metadata.coordinator;

import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Set;

/**
 * The soft state and timers of one kind of thing that a shard coordinates, for one coordinator
 * term. The term calls all of its services at each of these points. Loop thread only.
 */
interface ShardService {
    /** Runs the timers: about every second, or every 100 ms while one {@link #needsFastTicks}. */
    void tick();

    default boolean needsFastTicks() {
        return false;
    }

    /** The coordinator was paused for this long, and could not hear its clients. */
    default void forgive(long nanos) {}

    /** An entry is applied, and its requests are about to be answered. */
    default void onCommitted(List<ShardRecord> records, ShardImage image) {}

    /** Its requests are answered. It changed the members or offsets of these groups. */
    default void onAnswered(Set<String> groupIds, ShardImage image) {}

    /** The term is over, and its queued operations are about to fail. */
    default void onEnding(RejectedException why) {}

    /** They have failed. The outcome of what is still waiting is unknown. */
    default void end(RejectedException why) {}
}
