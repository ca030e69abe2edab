package io.kq.benchmark.scale.quorum;

import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.kq.broker.rpc.NodeChannels;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.netty.channel.EventLoopGroup;
import java.util.List;
import java.util.Optional;

/** One node's own connections to the voters' node ports, opened at first use. Any thread. */
final class VoterChannels implements NodeChannels, AutoCloseable {

    private final List<ManagedChannel> channels;

    VoterChannels(List<Voter> voters, EventLoopGroup sockets) {
        this.channels =
                voters.stream()
                        .map(voter ->
                                TunedTransport.channel(Voter.HOST, voter.nodePort(), sockets)
                                        .build())
                        .toList();
    }

    @Override
    public Optional<Channel> toNode(int nodeId) {
        ManagedChannel channel = channels.get(nodeId);
        // As a node does: its own retries are paced, so gRPC's backoff would only add to them.
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
        return Optional.of(channel);
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
