package io.kq.protocol.rpc.netty;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyChannelBuilder;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AsciiString;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tells the other end that DATA frames may be larger than HTTP/2's 16 KiB, for which gRPC has no
 * option, and has them read by {@link LargeReads}. All of gRPC's {@code @Internal} classes that kq
 * touches are named in this class, and its test opens a connection: a new version of gRPC that
 * changes them fails there.
 *
 * <p>The server's negotiator sees a connection before gRPC does, so it is also where {@link
 * ProtocolDetector} tells another protocol from HTTP/2.
 */
final class LargeFrames {

    private static final AsciiString HTTPS = AsciiString.cached("https");

    private LargeFrames() {}

    /** For a server without TLS. */
    static ProtocolNegotiator server(int frameBytesMax) {
        return announcing(InternalProtocolNegotiators.serverPlaintext(), frameBytesMax);
    }

    /** For a server with TLS; each connection is begun with what {@code tls} gives then. */
    static ProtocolNegotiator server(int frameBytesMax, Supplier<SslContext> tls) {
        ProtocolNegotiator server =
                announcing(
                        encrypted(() -> InternalProtocolNegotiators.serverTls(tls.get())),
                        frameBytesMax);
        return wrapping(server, grpc -> new RenegotiationGuard(server.newHandler(grpc)));
    }

    /** For a channel with TLS, after {@link #client(NettyChannelBuilder, int)}. */
    static void client(NettyChannelBuilder builder, int frameBytesMax, Supplier<SslContext> tls) {
        InternalNettyChannelBuilder.setProtocolNegotiatorFactory(
                builder,
                () ->
                        announcing(
                                encrypted(() ->
                                        InternalProtocolNegotiators.tls(tls.get(), null, null)),
                                frameBytesMax));
    }

    /** Has {@code gate} look at each connection of a server first. */
    static ProtocolNegotiator behind(
            ConnectionGate gate, OpenConnections open, ProtocolNegotiator server) {
        boolean inTheClear = !HTTPS.equals(server.scheme());
        return wrapping(
                server, grpc -> new Doorkeeper(gate, open, server.newHandler(grpc), inTheClear));
    }

    /** Gives {@code other} the connections of a server that it claims. */
    static ProtocolNegotiator shared(OtherProtocol other, ProtocolNegotiator server) {
        boolean tls = HTTPS.equals(server.scheme());
        return wrapping(
                server,
                grpc ->
                        new ProtocolDetector(
                                other, server.newHandler(grpc), grpc::notifyUnused, tls));
    }

    private static ProtocolNegotiator wrapping(
            ProtocolNegotiator server,
            Function<GrpcHttp2ConnectionHandler, ChannelHandler> handler) {
        return new ProtocolNegotiator() {
            @Override
            public AsciiString scheme() {
                return server.scheme();
            }

            @Override
            public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
                return handler.apply(grpc);
            }

            @Override
            public void close() {
                server.close();
            }
        };
    }

    private static ProtocolNegotiator encrypted(Supplier<ProtocolNegotiator> newest) {
        return new ProtocolNegotiator() {
            @Override
            public AsciiString scheme() {
                return HTTPS;
            }

            @Override
            public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
                return newest.get().newHandler(grpc);
            }

            @Override
            public void close() {}
        };
    }

    /**
     * For a channel without TLS. Nor does it look for OpenCensus, which each channel would do anew
     * through the whole class path.
     */
    static void client(NettyChannelBuilder builder, int frameBytesMax) {
        InternalNettyChannelBuilder.setStatsEnabled(builder, false);
        InternalNettyChannelBuilder.setTracingEnabled(builder, false);
        InternalNettyChannelBuilder.setProtocolNegotiatorFactory(
                builder, () -> announcing(InternalProtocolNegotiators.plaintext(), frameBytesMax));
    }

    private static ProtocolNegotiator announcing(ProtocolNegotiator inner, int frameBytesMax) {
        return new ProtocolNegotiator() {
            @Override
            public AsciiString scheme() {
                return inner.scheme();
            }

            @Override
            public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
                grpc.setCumulator(new LargeReads());
                return new Announcer(inner.newHandler(grpc), grpc, frameBytesMax);
            }

            @Override
            public void close() {
                inner.close();
            }
        };
    }

    /**
     * Stands before the inner negotiation until that has put gRPC's handler into the pipeline,
     * which it does while it handles something that passed here; then announces the frame size and
     * leaves.
     */
    private static final class Announcer extends ChannelInboundHandlerAdapter {

        private final ChannelHandler negotiation;
        private final GrpcHttp2ConnectionHandler grpc;
        private final int frameBytesMax;

        Announcer(ChannelHandler negotiation, GrpcHttp2ConnectionHandler grpc, int frameBytesMax) {
            this.negotiation = negotiation;
            this.grpc = grpc;
            this.frameBytesMax = frameBytesMax;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            ChannelConfig config = ctx.channel().config();
            config.setAllocator(new MessageAllocator(config.getAllocator()));
            ctx.pipeline().addAfter(ctx.name(), null, negotiation);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            ctx.fireUserEventTriggered(event);
            announceOnceNegotiated(ctx);
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            ctx.fireChannelActive();
            announceOnceNegotiated(ctx);
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object bytes) {
            ctx.fireChannelRead(bytes);
            announceOnceNegotiated(ctx);
        }

        private void announceOnceNegotiated(ChannelHandlerContext ctx) {
            ChannelHandlerContext http2 = ctx.pipeline().context(grpc);
            if (http2 != null && !ctx.isRemoved()) {
                ctx.pipeline().remove(this);
                Http2Settings settings = new Http2Settings().maxFrameSize(frameBytesMax);
                // A write that fails closes the connection, which gRPC notices by itself.
                var unused = grpc.encoder().writeSettings(http2, settings, http2.newPromise());
                http2.flush();
            }
        }
    }
}
