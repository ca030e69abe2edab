package io.kq.protocol.rpc.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Stops a server from accepting while its gate delays a connection. Further clients wait in the
 * kernel's backlog, where they take neither files nor heap. Runs on the accepting event loop.
 */
final class AcceptPacer extends ChannelInboundHandlerAdapter {

    private final ConnectionGate gate;

    /** The delayed connection, and the few that Netty accepted along with it. */
    private final Queue<Channel> waiting = new ArrayDeque<>();

    AcceptPacer(ConnectionGate gate) {
        this.gate = gate;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object accepted) {
        waiting.add((Channel) accepted);
        if (waiting.size() == 1) {
            admitWaiting(ctx);
        }
    }

    private void admitWaiting(ChannelHandlerContext ctx) {
        while (!waiting.isEmpty()) {
            long delayNanos = gate.acceptDelayNanos();
            if (delayNanos > 0) {
                ctx.channel().config().setAutoRead(false);
                var unused =
                        ctx.executor()
                                .schedule(() -> resume(ctx), delayNanos, TimeUnit.NANOSECONDS);
                return;
            }
            ctx.fireChannelRead(waiting.remove());
        }
    }

    private void resume(ChannelHandlerContext ctx) {
        if (waiting.isEmpty()) {
            return;
        }
        ctx.fireChannelRead(waiting.remove());
        admitWaiting(ctx);
        if (waiting.isEmpty()) {
            ctx.channel().config().setAutoRead(true);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        // They have no event loop yet that could close them.
        waiting.forEach(connection -> connection.unsafe().closeForcibly());
        waiting.clear();
        ctx.fireChannelInactive();
    }
}
