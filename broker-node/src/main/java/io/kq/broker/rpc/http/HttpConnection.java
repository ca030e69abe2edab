package io.kq.broker.rpc.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One connection: a request at a time, nothing is read while it is answered. On the port's loop.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter {

    /** From the connection, or the last answer, to the end of a request. */
    private static final int REQUEST_SECONDS_MAX = 30;

    private static final int BODY_BYTES_MAX = 2 << 20;

    private static final Map<String, String> PLAIN =
            Map.of("Content-Type", "text/plain; charset=utf-8");

    /** For whoever is refused to read why, before the connection breaks under what he sends. */
    private static final int REFUSED_SECONDS = 1;

    private final HttpPort port;
    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);

    /** Null: none has begun. */
    private @Nullable HttpRequest request;

    private @Nullable ScheduledFuture<?> deadline;

    /** A call is under way. */
    private boolean answering;

    /** What comes is of no interest. */
    private boolean refused;

    /** Of the port's room for bodies. */
    private long held;

    HttpConnection(HttpPort port) {
        this.port = port;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        await(ctx);
        ctx.fireChannelActive();
    }

    private void await(ChannelHandlerContext ctx) {
        answering = false;
        request = null;
        if (!ctx.channel().isActive()) {
            return;
        }
        port.waits(ctx.channel());
        deadline = ctx.executor().schedule(() -> close(ctx), REQUEST_SECONDS_MAX, TimeUnit.SECONDS);
    }

    private static void close(ChannelHandlerContext ctx) {
        var unused = ctx.close();
    }

    private void awaitNoMore(ChannelHandlerContext ctx) {
        port.waitsNoMore(ctx.channel());
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        awaitNoMore(ctx);
        release();
        ctx.fireChannelInactive();
    }

    private void release() {
        port.release(held);
        held = 0;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws IOException {
        try {
            if (answering) {
                close(ctx); // the next request before this one's answer
                return;
            }
            if (message instanceof HttpRequest head && !refused) {
                begin(ctx, head);
            }
            if (message instanceof HttpContent part && request != null && !refused) {
                take(ctx, request, part);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void begin(ChannelHandlerContext ctx, HttpRequest head) {
        if (head.decoderResult().isFailure()) {
            refuse(ctx, HttpResponseStatus.BAD_REQUEST, "malformed HTTP/1.1 request\n");
            return;
        }
        request = head;
        if (HttpUtil.is100ContinueExpected(head)) {
            var unused =
                    ctx.writeAndFlush(
                            new DefaultFullHttpResponse(
                                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void take(ChannelHandlerContext ctx, HttpRequest head, HttpContent part)
            throws IOException {
        int size = part.content().readableBytes();
        if (body.size() + size > BODY_BYTES_MAX) {
            refuse(
                    ctx,
                    HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                    "the request body must be at most " + BODY_BYTES_MAX + " bytes\n");
            return;
        }
        if (!port.tryHold(size)) {
            refuse(
                    ctx,
                    HttpResponseStatus.SERVICE_UNAVAILABLE,
                    "too many concurrent large requests\n");
            return;
        }
        held += size;
        part.content().readBytes(body, size);
        if (part instanceof LastHttpContent) {
            answering = true;
            awaitNoMore(ctx);
            ctx.channel().config().setAutoRead(false);
            byte[] whole = body.toByteArray();
            body = new ByteArrayOutputStream(0);
            port.serve(new HttpCall(ctx.channel(), head, whole, () -> answered(ctx)));
        }
    }

    /** Ends the connection, since the rest of the request would follow. */
    private void refuse(ChannelHandlerContext ctx, HttpResponseStatus status, String why) {
        refused = true;
        var unusedWrite =
                HttpCall.write(
                        ctx.channel(), status.code(), PLAIN, why.getBytes(US_ASCII), false, false);
        var unusedTimer =
                ctx.executor().schedule(() -> close(ctx), REFUSED_SECONDS, TimeUnit.SECONDS);
    }

    /** The connection stays for the next request. */
    private void answered(ChannelHandlerContext ctx) {
        release();
        await(ctx);
        ctx.channel().config().setAutoRead(true);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable broken) {
        // Reset by the other end, or no TLS: there is nobody to be told.
        close(ctx);
    }
}
