package io.kq.broker.request.log;

import io.kq.broker.partition.Isolation;
import io.kq.metadata.image.BrokerImage;

/**
 * The consumer of a {@link SliceFetch}.
 *
 * @param rack empty: it reads from leaders only
 * @param listener the client listener on which it reaches the brokers
 */
public record SliceConsumer(Isolation isolation, String rack, String listener) {

    /** A consumer without a rack. */
    public static SliceConsumer ofLeaders(Isolation isolation) {
        return new SliceConsumer(isolation, "", BrokerImage.CLIENT_LISTENER);
    }
}
