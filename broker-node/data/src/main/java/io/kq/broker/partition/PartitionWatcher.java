package io.kq.broker.partition;

import io.kq.protocol.RejectedException;

/**
 * Notified when a partition has more to read, or is no longer served here. Any thread, never under
 * a partition's lock; must be short and must not block.
 */
public interface PartitionWatcher {

    /** There is more to read than before. */
    void onAdvanced();

    /** The replica's role or epoch has ended; nothing more comes from it. */
    void onResigned(RejectedException reason);
}
