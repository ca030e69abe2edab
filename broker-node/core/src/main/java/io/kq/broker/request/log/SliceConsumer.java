package io.kq.broker.request.log;

import io.kq.broker.partition.Isolation;
import io.kq.metadata.image.BrokerImage;

/**
 * The consumer of a {@link SliceFetch}.
 *
 * @param rack the consumer's rack; if it is empty, leaders do not redirect it to followers
 * @param listener the client listener on which it reaches the brokers
 * @param acceptsFollower whether a follower serves it, whatever its rack
 */
public record SliceConsumer(
        Isolation isolation, String rack, String listener, boolean acceptsFollower) {

    /** A consumer that only leaders serve. */
    public static SliceConsumer ofLeaders(Isolation isolation) {
        return new SliceConsumer(isolation, "", BrokerImage.CLIENT_LISTENER, false);
    }
}
