package io.kq.broker.rpc.admin;

import io.kq.metadata.image.TopicImage;
import io.kq.v1.ClusterImage;
import io.kq.v1.MetadataChange;
import io.kq.v1.Topic;
import io.kq.v1.WatchMetadataResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/**
 * One snapshot or change as a sequence of responses. Topics are encoded when their response is due,
 * so a slow client has at most one part buffered. One thread.
 */
final class UpdateParts {

    /** Leaves room below gRPC's default limit of 4 MiB. */
    static final int PART_BYTES_MAX = 3 << 20;

    /** The tag and the length in front of a topic, at most. */
    private static final int FRAMING_BYTES = 6;

    private final Deque<TopicImage> topics;
    private final Function<TopicImage, Topic> encode;
    private final long partBytesMax;

    /** The next response without its topics. */
    private WatchMetadataResponse frame;

    /**
     * @param header a snapshot or a change, complete but for its topics
     * @param split false: everything goes into one response
     */
    UpdateParts(
            WatchMetadataResponse header,
            List<TopicImage> topics,
            Function<TopicImage, Topic> encode,
            boolean split) {
        this.frame = header;
        this.topics = new ArrayDeque<>(topics);
        this.encode = encode;
        this.partBytesMax = split ? PART_BYTES_MAX : Long.MAX_VALUE;
    }

    /** The next response. The last one has {@code has_more} unset. */
    WatchMetadataResponse next() {
        List<Topic> taken = new ArrayList<>();
        long bytes = frame.getSerializedSize();
        while (!topics.isEmpty()) {
            Topic topic = encode.apply(topics.getFirst());
            bytes += topic.getSerializedSize() + FRAMING_BYTES;
            if (bytes > partBytesMax && !taken.isEmpty()) {
                break;
            }
            taken.add(topic);
            topics.removeFirst();
        }
        WatchMetadataResponse.Builder part = frame.toBuilder().setHasMore(!topics.isEmpty());
        WatchMetadataResponse.Builder following =
                WatchMetadataResponse.newBuilder().setVersion(frame.getVersion());
        if (frame.hasSnapshot()) {
            part.getSnapshotBuilder().addAllTopics(taken);
            following.setSnapshot(ClusterImage.getDefaultInstance());
        } else {
            part.getChangeBuilder().addAllTopics(taken);
            following.setChange(MetadataChange.getDefaultInstance());
        }
        frame = following.build();
        return part.build();
    }
}
