package io.kq.broker.rpc.share;

import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.share.PlainShareFetch;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.rpc.NodeChannels;
import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.RandomSource;

/**
 * What the calls about share groups need from their node.
 *
 * @param forwards {@code forward.enabled}
 * @param random for any thread
 */
public record ShareServices(
        int nodeId,
        GroupRequests groups,
        PlainShareFetch fetches,
        NodeChannels channels,
        boolean forwards,
        EventLoop timers,
        Clock clock,
        RandomSource random) {

    ShareRequests shares() {
        return fetches.shares();
    }

    MetadataImage image() {
        return shares().image();
    }

    ShareLeader leader(int leaderId) {
        return leaderId == nodeId ? new LocalLeader(fetches) : new PeerLeader(channels, leaderId);
    }
}
