package io.kq.metadata.raft;

import io.kq.metadata.shard.ShardImage;

/** The events of a coordination shard. The threading rules of {@link GroupEvents} apply. */
public interface ShardEvents extends GroupEvents {

    /**
     * An entry was applied, or a snapshot was read from disk or sent by the leader. {@code image}
     * is the committed image. Called in log order.
     */
    void onApplied(ShardImage image);
}
