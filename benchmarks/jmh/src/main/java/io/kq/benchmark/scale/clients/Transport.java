package io.kq.benchmark.scale.clients;

import io.grpc.ManagedChannel;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;

/**
 * Opens connections of both protocols on one event loop. They close with a reset, so that no ports
 * stay in TIME_WAIT for the next run.
 */
final class Transport {

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("clients", true), NioIoHandler.newFactory());

    static InetSocketAddress address(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        return new InetSocketAddress(
                hostAndPort.substring(0, colon),
                Integer.parseInt(hostAndPort.substring(colon + 1)));
    }

    /** A channel with a connection of its own, set up like that of kq's Java client. */
    ManagedChannel grpc(InetSocketAddress node) {
        return TunedTransport.channel(node.getHostString(), node.getPort(), loop)
                .withOption(ChannelOption.SO_LINGER, 0)
                .build();
    }

    CompletableFuture<KafkaConnection> kafka(InetSocketAddress node) {
        return KafkaConnection.open(
                new Bootstrap()
                        .group(loop)
                        .channel(NioSocketChannel.class)
                        .option(ChannelOption.SO_LINGER, 0)
                        .remoteAddress(node));
    }
}
