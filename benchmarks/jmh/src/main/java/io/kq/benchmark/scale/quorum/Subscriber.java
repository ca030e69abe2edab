package io.kq.benchmark.scale.quorum;

import io.kq.broker.metadata.MetadataFollower;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.node.GrpcFeedConnector;
import io.kq.metadata.FollowedMetadata;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.publish.FeedItem;
import io.kq.runtime.Clock;
import io.kq.runtime.work.PendingWork;
import java.util.List;
import java.util.Optional;

/** Follows the metadata feed with the broker's own code. Any thread. */
final class Subscriber implements AutoCloseable {

    private final VoterChannels channels;
    private final FollowedMetadata metadata;
    private final MetadataFollower follower;

    /** Guarded by this. */
    private boolean following;

    /** It has an empty image, and opens no feed before {@link #follow}. */
    Subscriber(int nodeId, Host host) {
        List<Integer> voterIds = host.voters().stream().map(Voter::id).toList();
        this.channels = new VoterChannels(host.voters(), host.sockets());
        // Never closed, because the host closes the loop.
        this.metadata = new FollowedMetadata(MetadataImage.EMPTY, host.feedLoop());
        this.follower =
                new MetadataFollower(
                        () -> voterIds,
                        metadata,
                        host.decodes()
                                ? new GrpcFeedConnector(nodeId, channels)
                                : new SkippingFeedConnector(nodeId, channels),
                        host.feedLoop(),
                        Clock.system(),
                        host.faults(),
                        new PendingWork(Clock.system()));
    }

    /** Opens the feed at its current index. */
    synchronized Subscriber follow() {
        following = true;
        var _ = follower.start();
        return this;
    }

    /** Takes the index and the controller from {@code source}, unless it follows a feed itself. */
    synchronized void skipTo(MetadataSource source) {
        if (following) {
            return;
        }
        MetadataImage image = source.image();
        MetadataSource.Controller controller = source.controller();
        metadata.onItem(
                hasApplied(image.index())
                        ? new FeedItem.Heartbeat(
                                image.index(),
                                image.term(),
                                controller.nodeId(),
                                controller.term(),
                                Optional.empty())
                        : new FeedItem.ImagePart(
                                image.index(),
                                image.term(),
                                controller.nodeId(),
                                controller.term(),
                                List.of(),
                                true));
    }

    NodeChannels channels() {
        return channels;
    }

    MetadataSource metadata() {
        return metadata;
    }

    boolean hasApplied(long index) {
        return metadata.image().index() >= index;
    }

    @Override
    public void close() {
        follower.stop();
        channels.close();
    }
}
