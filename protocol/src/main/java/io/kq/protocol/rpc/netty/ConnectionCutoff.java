package io.kq.protocol.rpc.netty;

import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ends the connections of servers, and rejects new ones, even while their event loops are stuck. It
 * sees each connection on the accepting thread, before a loop does. Any thread; never blocks.
 */
public final class ConnectionCutoff {
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private volatile boolean cut;

    /**
     * Covers a server that accepts on {@code acceptors}, which must serve no connections.
     *
     * @param gate sets the rate at which it accepts
     */
    public NettyServerBuilder install(
            NettyServerBuilder server, EventLoopGroup acceptors, ConnectionGate gate) {
        ChannelFactory<ServerChannel> plain =
                new ReflectiveChannelFactory<>(TunedTransport.serverChannelType(acceptors));
        return server.channelFactory(() -> {
            ServerChannel listener = plain.newChannel();
            listener.pipeline().addLast(new AcceptPacer(gate), new Acceptor());
            return listener;
        });
    }

    /** Ends all connections, and rejects new ones until {@link #restore}. */
    public void cut() {
        cut = true;
        open.forEach(ConnectionCutoff::end);
    }

    public void restore() {
        cut = false;
    }

    /** Without epoll, the other end notices only when the connection's loop runs again. */
    private static void end(Channel connection) {
        if (connection instanceof UnixChannel unix && unix.fd() instanceof Socket socket) {
            try {
                // Unlike a close, this leaves the descriptor to the loop that may be using it.
                socket.shutdown();
            } catch (IOException closedAlready) {
                // The other end knows.
            }
        }
        if (connection.isRegistered()) {
            OpenConnections.abort(connection);
        }
    }

    private final class Acceptor extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object accepted) {
            Channel connection = (Channel) accepted;
            // Added first: a concurrent cut then either finds it or is seen here.
            open.add(connection);
            if (cut) {
                open.remove(connection);
                connection.unsafe().closeForcibly();
            } else {
                var unused =
                        connection.closeFuture().addListener(closed -> open.remove(connection));
                ctx.fireChannelRead(connection);
            }
        }
    }
}
