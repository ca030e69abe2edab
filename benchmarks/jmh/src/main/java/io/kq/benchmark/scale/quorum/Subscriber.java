package io.kq.benchmark.scale.quorum;

import io.kq.broker.metadata.MetadataFollower;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.node.GrpcFeedConnector;
import io.kq.metadata.FollowedMetadata;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Clock;
import java.util.List;

/** Follows the metadata feed from an empty image on, with the broker's own code. Any thread. */
final class Subscriber implements AutoCloseable {

    private final VoterChannels channels;
    private final FollowedMetadata metadata;
    private final MetadataFollower follower;

    Subscriber(int nodeId, Host host) {
        List<Integer> voterIds = host.voters().stream().map(Voter::id).toList();
        this.channels = new VoterChannels(host.voters(), host.sockets());
        this.metadata = new FollowedMetadata(MetadataImage.EMPTY, host.faults());
        this.follower =
                new MetadataFollower(
                        () -> voterIds,
                        metadata,
                        host.decodes()
                                ? new GrpcFeedConnector(nodeId, channels)
                                : new SkippingFeedConnector(nodeId, channels),
                        host.feedLoop(),
                        Clock.system(),
                        host.faults());
        var unused = follower.start();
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
        metadata.close();
    }
}
