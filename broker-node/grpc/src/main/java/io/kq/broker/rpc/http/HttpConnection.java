package io.kq.broker.rpc.http;

import io.kq.broker.rpc.server.IncomingMessages;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.WriteTimeoutHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection: a request at a time, nothing is read while it is answered. On the port's loop.
 *
 * <p>The body is copied into one array as it arrives. Netty's aggregator would keep an object for
 * each piece, and the client chooses how small the pieces are.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter {

    private static final int BODY_BYTES_MAX = 2 << 20;
    private static final int LINE_BYTES_MAX = 16 << 10;
    private static final int HEADER_BYTES_MAX = 16 << 10;
    private static final int HEADERS_MAX = 200;
    private static final int PIECE_BYTES_MAX = 64 << 10;

    /** The decoder's line buffer never shrinks, so a connection ends after a larger head. */
    private static final int KEEP_ALIVE_HEAD_BYTES_MAX = 8 << 10;

    /** From the start of the connection or of a request to the end of that request. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private static final int WRITE_TIMEOUT_SECONDS = 20;

    /** Closing a socket with unread input resets it, and the client could lose its response. */
    private static final Duration LINGER = Duration.ofSeconds(1);

    private static final String BUSY = "too many concurrent large requests";

    private final Channel channel;
    private final ConnectionSlots.Slot slot;
    private final HttpLimits limits;
    private final ErrorFormat errors;
    private final Consumer<HttpCall> site;
    private final IncomingMessages.Stream incoming;

    // The request that is being read.
    private @Nullable HttpRequest request;
    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private long requestBytes;
    private int headerCount;

    private @Nullable Future<?> deadline;

    /** A call is in progress. */
    private boolean answering;

    /** Further input is dropped, and the connection ends after the response. */
    private boolean discarding;

    HttpConnection(
            Channel channel,
            ConnectionSlots.Slot slot,
            HttpLimits limits,
            ErrorFormat errors,
            Consumer<HttpCall> site) {
        this.channel = channel;
        this.slot = slot;
        this.limits = limits;
        this.errors = errors;
        this.site = site;
        this.incoming = limits.incoming().open(this::close);
    }

    void addHandlers() {
        HttpDecoderConfig decoding =
                new HttpDecoderConfig()
                        .setMaxInitialLineLength(LINE_BYTES_MAX)
                        .setMaxHeaderSize(HEADER_BYTES_MAX)
                        .setMaxChunkSize(PIECE_BYTES_MAX)
                        .setHeadersFactory(counting(DefaultHttpHeadersFactory.headersFactory()))
                        .setTrailersFactory(counting(DefaultHttpHeadersFactory.trailersFactory()));
        channel.pipeline()
                .addLast(
                        new WriteTimeoutHandler(WRITE_TIMEOUT_SECONDS),
                        new ByteCounter(),
                        new HttpServerCodec(decoding),
                        new HttpServerExpectContinueHandler(),
                        this);
        closeAfter(REQUEST_TIMEOUT);
    }

    /** A header of four bytes takes thirty times as much heap. */
    private DefaultHttpHeadersFactory counting(DefaultHttpHeadersFactory headers) {
        return headers.withNameValidator(name -> {
            headers.getNameValidator().validateName(name);
            if (++headerCount > HEADERS_MAX) {
                throw new IllegalArgumentException("too many headers");
            }
        });
    }

    /** Charges input to the budget before the decoder keeps it. */
    private final class ByteCounter extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            discarding |= answering;
            if (!discarding) {
                if (requestBytes == 0) {
                    closeAfter(REQUEST_TIMEOUT);
                }
                requestBytes += ((ByteBuf) message).readableBytes();
                if (!incoming.tryGrow(requestBytes)) {
                    refuse(503, BUSY);
                }
            }
            if (discarding) {
                ReferenceCountUtil.release(message);
            } else {
                ctx.fireChannelRead(message);
            }
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws IOException {
        try {
            // A client that pipelines repeats the requests that got no response (RFC 9112, 9.3.2).
            discarding |= answering;
            if (!discarding && ((HttpObject) message).decoderResult().isFailure()) {
                refuse(400, "malformed HTTP/1.1 request, or its line or headers are too large");
            }
            if (!discarding && message instanceof HttpRequest head) {
                request = head;
            }
            if (!discarding && message instanceof HttpContent part && request != null) {
                take(request, part);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void take(HttpRequest head, HttpContent part) throws IOException {
        int size = part.content().readableBytes();
        if (Math.max(body.size() + size, HttpUtil.getContentLength(head, 0L)) > BODY_BYTES_MAX) {
            refuse(413, "the request body must be at most " + BODY_BYTES_MAX + " bytes");
            return;
        }
        part.content().readBytes(body, size);
        if (part instanceof LastHttpContent) {
            serve(head);
        }
    }

    private void serve(HttpRequest head) {
        slot.requestArrived();
        Reservation memory = limits.requests().open("Holding the request");
        try {
            memory.add(requestBytes > HttpLimits.UNCOUNTED_BYTES ? requestBytes : 0);
        } catch (RejectedException full) {
            refuse(503, BUSY);
            return;
        }
        boolean keepAlive =
                head.protocolVersion().equals(HttpVersion.HTTP_1_1)
                        && HttpUtil.isKeepAlive(head)
                        && requestBytes - body.size() <= KEEP_ALIVE_HEAD_BYTES_MAX
                        && slot.tryKeepAlive();
        byte[] content = body.toByteArray();
        forgetRequest();
        answering = true;
        channel.config().setAutoRead(false);
        site.accept(
                new HttpCall(
                        channel,
                        head,
                        content,
                        keepAlive,
                        limits.responses().open("Sending the response"),
                        reusable -> {
                            memory.close();
                            answered(reusable);
                        }));
    }

    private void forgetRequest() {
        request = null;
        body = new ByteArrayOutputStream(0);
        requestBytes = 0;
        headerCount = 0;
        incoming.release();
        cancelDeadline();
    }

    private void answered(boolean reusable) {
        answering = false;
        if (reusable || discarding) {
            closeAfter(discarding ? LINGER : limits.idleTimeout());
            channel.config().setAutoRead(true);
        } else {
            close();
        }
    }

    /** Ends the connection, since the rest of the request would follow. */
    private void refuse(int status, String why) {
        discarding = true;
        forgetRequest();
        ErrorFormat.Content error = errors.format(status, why);
        var _ =
                channel.writeAndFlush(
                        HttpCall.response(status, error.headers(), error.bytes(), false));
        closeAfter(LINGER);
    }

    private void closeAfter(Duration timeout) {
        cancelDeadline();
        if (channel.isOpen()) {
            deadline =
                    channel.eventLoop()
                            .schedule(this::close, timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    private void close() {
        if (channel.isOpen()) {
            var _ = channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        forgetRequest();
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable broken) {
        // Reset by the other end, no TLS, or a response that is not read: there is nobody to tell.
        close();
    }
}
