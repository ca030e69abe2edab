package io.kq.broker.partition.follower;

import io.kq.broker.partition.core.follower.FollowerEffect.Acknowledge;
import io.kq.broker.partition.core.follower.FollowerEffect.Subscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.Unsubscribe;

/**
 * Sends followers' messages to their leaders, over the node port. Any thread, never under a
 * replica's lock; must not block, and must not call the follower back before it returns.
 */
public interface LeaderLinks {

    /** Answered by {@link Follower#pushed}, {@code diverged} or {@code lost}. */
    void subscribe(Follower follower, Subscribe subscribe);

    /** Cancels a subscription. An unknown one is treated as already ended. */
    void unsubscribe(Follower follower, Unsubscribe unsubscribe);

    /** Queues an acknowledgement to be sent in a batch. A subscription's latest one wins. */
    void acknowledge(Follower follower, Acknowledge acknowledge);
}
