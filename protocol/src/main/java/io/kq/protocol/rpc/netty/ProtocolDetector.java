package io.kq.protocol.rpc.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Suspends gRPC's negotiation of a connection until the client's first byte tells which protocol it
 * speaks. A gRPC client speaks at once, so a connection that stays silent goes to the other
 * protocol before gRPC's handshake timeout would close it.
 *
 * <p>The negotiation is driven by events, so it is suspended by holding one back: the event that
 * starts it, or with TLS the end of the handshake. gRPC so sets up TLS as it always does, but never
 * sees that a client of the other protocol has offered no ALPN.
 */
final class ProtocolDetector extends ChannelInboundHandlerAdapter {

    /** Below the servers' handshake timeout. */
    private static final int SILENCE_SECONDS_MAX = 9;

    private final OtherProtocol other;
    private final ChannelHandler negotiation;
    private final Runnable releaseFromGrpc;
    private final boolean tls;

    ProtocolDetector(
            OtherProtocol other,
            ChannelHandler negotiation,
            Runnable releaseFromGrpc,
            boolean tls) {
        this.other = other;
        this.negotiation = negotiation;
        this.releaseFromGrpc = releaseFromGrpc;
        this.tls = tls;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        ctx.pipeline().addAfter(ctx.name(), null, negotiation);
        if (!tls) {
            ctx.pipeline().replace(this, null, new FirstByte());
        }
    }

    /** The event that starts the negotiation makes gRPC add its TLS handler. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        ctx.fireUserEventTriggered(event);
        ChannelHandlerContext encryption = ctx.pipeline().context(SslHandler.class);
        if (encryption != null) {
            ctx.pipeline().addAfter(encryption.name(), null, new FirstByte()).remove(this);
        }
    }

    private final class FirstByte extends ChannelInboundHandlerAdapter {

        private final List<Object> heldEvents = new ArrayList<>(1);
        private @Nullable Future<?> silenceTimer;

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            silenceTimer =
                    ctx.executor()
                            .schedule(() -> onSilence(ctx), SILENCE_SECONDS_MAX, TimeUnit.SECONDS);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext ctx) {
            if (silenceTimer != null) {
                silenceTimer.cancel(false);
            }
        }

        private void onSilence(ChannelHandlerContext ctx) {
            boolean isTlsPending = tls && heldEvents.isEmpty();
            if (!isTlsPending && ctx.channel().isActive()) {
                handOver(ctx);
                ctx.pipeline().remove(this);
            }
        }

        private void handOver(ChannelHandlerContext ctx) {
            releaseFromGrpc.run();
            removeGrpc(ctx.pipeline());
            other.adopt(ctx.channel());
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (!tls || (event instanceof SslHandshakeCompletionEvent end && end.isSuccess())) {
                heldEvents.add(event);
            } else {
                ctx.fireUserEventTriggered(event);
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (!bytes.isReadable()) {
                bytes.release();
                return;
            }
            if (other.claims(bytes.getByte(bytes.readerIndex()))) {
                handOver(ctx);
            } else {
                heldEvents.forEach(ctx::fireUserEventTriggered);
            }
            ctx.fireChannelRead(bytes);
            if (!ctx.isRemoved()) {
                ctx.pipeline().remove(this);
            }
        }

        private void removeGrpc(ChannelPipeline pipeline) {
            for (Map.Entry<String, ChannelHandler> entry : pipeline) {
                ChannelHandler handler = entry.getValue();
                if (!Objects.equals(handler, this) && !(handler instanceof SslHandler)) {
                    pipeline.remove(handler);
                }
            }
        }
    }
}
