package io.kq.broker.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps a connection open but unread while the node starts, as the listen backlog of a starting
 * Kafka broker does. Closing it would grow the client's reconnect backoff, during which its
 * requests fail although the node has become ready. Runs on the connection's event loop.
 */
final class HeldConnection extends ChannelInboundHandlerAdapter {

    /** A node that cannot join its cluster must not keep clients from the other brokers. */
    static final Duration TIMEOUT = Duration.ofSeconds(3);

    static final Duration RETRY_INTERVAL = Duration.ofMillis(20);

    private final BooleanSupplier handOver;
    private final Queue<Object> received = new ArrayDeque<>();
    private long retriesLeft = TIMEOUT.dividedBy(RETRY_INTERVAL);

    /** {@code handOver} adds the protocol's handlers, or returns false if the node is not ready. */
    HeldConnection(BooleanSupplier handOver) {
        this.handOver = handOver;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        ctx.channel().config().setAutoRead(false);
        retryLater(ctx);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        received.add(message);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        var _ = ctx.close();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        received.forEach(ReferenceCountUtil::release);
        received.clear();
    }

    private void retryLater(ChannelHandlerContext ctx) {
        var _ =
                ctx.executor()
                        .schedule(
                                () -> retry(ctx), RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void retry(ChannelHandlerContext ctx) {
        if (!ctx.channel().isActive()) {
            return;
        }
        if (handOver.getAsBoolean()) {
            // First, because the protocol's handler may turn it off again.
            ctx.channel().config().setAutoRead(true);
            while (!received.isEmpty()) {
                ctx.fireChannelRead(received.remove());
            }
            ctx.pipeline().remove(this);
        } else if (--retriesLeft > 0) {
            retryLater(ctx);
        } else {
            var _ = ctx.close();
        }
    }
}
