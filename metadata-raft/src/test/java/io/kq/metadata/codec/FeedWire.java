package io.kq.metadata.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kq.internal.v1.FollowResponse;
import io.kq.metadata.publish.FeedFrame;
import io.kq.metadata.publish.FeedItem;

/** Stands in for the connection between a voter and a follower. */
public final class FeedWire {

    private FeedWire() {}

    /** What the follower reads when the voter sends {@code frame}. */
    public static FeedItem transmit(FeedFrame frame) {
        try {
            return FeedCodec.fromProto(
                    FollowResponse.parseFrom(FeedCodec.toProto(frame).toByteArray()));
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
