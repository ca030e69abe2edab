package io.kq.protocol.rpc.netty;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The first to see a connection of a server. One that is not let in costs next to nothing: without
 * TLS it is told why by a GOAWAY frame (RFC 9113, 6.8), with TLS it is closed.
 */
final class Doorkeeper extends ChannelInboundHandlerAdapter {

    private static final int SETTINGS = 4;
    private static final int GOAWAY = 7;
    private static final int HEADER_TABLE_SIZE = 1;
    private static final int HEADER_TABLE_SIZE_DEFAULT = 4096;
    private static final int ENHANCE_YOUR_CALM = 0xb;

    /** So that the reason is read before the connection breaks. */
    private static final int CLOSE_MILLIS = 100;

    private final ConnectionGate gate;
    private final OpenConnections open;
    private final ChannelHandler negotiation;
    private final boolean inTheClear;
    private boolean refused;

    /**
     * @param open is told of those that are let in
     * @param negotiation goes on with them
     */
    Doorkeeper(
            ConnectionGate gate,
            OpenConnections open,
            ChannelHandler negotiation,
            boolean inTheClear) {
        this.gate = gate;
        this.open = open;
        this.negotiation = negotiation;
        this.inTheClear = inTheClear;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        Channel connection = ctx.channel();
        SocketAddress from = connection.remoteAddress();
        if (from == null) {
            var unused = connection.close(); // broken off already
            return;
        }
        Optional<String> reason = gate.admit(from);
        if (reason.isPresent()) {
            refused = true;
            long delayNanos = gate.rejectionDelayNanos(from);
            if (delayNanos == 0) {
                refuse(ctx, reason.get());
            } else {
                Runnable later = () -> refuse(ctx, reason.get());
                var unused = ctx.executor().schedule(later, delayNanos, TimeUnit.NANOSECONDS);
            }
        } else {
            var unused = connection.closeFuture().addListener(closed -> gate.closed(from));
            open.add(connection);
            ctx.pipeline().addAfter(ctx.name(), null, negotiation);
        }
    }

    private void refuse(ChannelHandlerContext ctx, String reason) {
        if (!inTheClear) {
            var unused = ctx.close();
            return;
        }
        byte[] text = reason.getBytes(UTF_8);
        ByteBuf frames = ctx.alloc().buffer();
        // One setting at its default. With none, a Kafka client would take the frame's header for
        // a complete response of four bytes. So it waits for more, and sees only a disconnect.
        frame(frames, SETTINGS, Short.BYTES + Integer.BYTES);
        frames.writeShort(HEADER_TABLE_SIZE).writeInt(HEADER_TABLE_SIZE_DEFAULT);
        frame(frames, GOAWAY, 2 * Integer.BYTES + text.length);
        frames.writeInt(0).writeInt(ENHANCE_YOUR_CALM).writeBytes(text);
        // A write that fails has closed the connection.
        var unusedWrite = ctx.writeAndFlush(frames);
        Runnable close =
                () -> {
                    var unused = ctx.close();
                };
        var unusedTimer = ctx.executor().schedule(close, CLOSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static void frame(ByteBuf out, int type, int length) {
        out.writeMedium(length).writeByte(type).writeByte(0).writeInt(0);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
        if (refused) {
            ReferenceCountUtil.release(bytes);
        } else {
            ctx.fireChannelRead(bytes);
        }
    }
}
