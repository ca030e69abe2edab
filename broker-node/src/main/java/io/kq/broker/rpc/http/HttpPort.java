package io.kq.broker.rpc.http;

import io.kq.protocol.rpc.tls.TlsCredentials;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * A port that speaks HTTP/1.1. There is always room for one more: of those who have not said yet
 * what they want, the one that has taken longest is cut off. Any thread.
 */
public final class HttpPort implements AutoCloseable {

    /** Connections without a call under way. */
    static final int WAITING_MAX = 100;

    /** Of requests that are read or under way, all together. */
    private static final int BODY_BYTES_MAX = 32 << 20;

    private static final int LINE_BYTES_MAX = 16 << 10;
    private static final int HEADER_BYTES_MAX = 16 << 10;
    private static final int PIECE_BYTES_MAX = 64 << 10;

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("kq-http", true), NioIoHandler.newFactory());

    private final Consumer<HttpCall> site;
    private final boolean asksForCertificates;
    private final Channel listening;

    /** Netty does not close them if its loop is told to stop in the middle of an iteration. */
    private final ChannelGroup connections =
            new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);

    /** Oldest first. Only on the loop. */
    private final Set<Channel> waiting = new LinkedHashSet<>();

    /** Only on the loop. */
    private long bodyBytes;

    private HttpPort(
            InetSocketAddress address,
            Optional<SSLContext> tls,
            boolean asksForCertificates,
            Consumer<HttpCall> site)
            throws IOException {
        this.asksForCertificates = asksForCertificates;
        this.site = site;
        ChannelFuture bound =
                new ServerBootstrap()
                        .group(loop)
                        .channel(NioServerSocketChannel.class)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel connection) {
                                        begin(connection, tls);
                                    }
                                })
                        .bind(address)
                        .awaitUninterruptibly();
        this.listening = bound.channel();
        if (!bound.isSuccess()) {
            close();
            throw bound.cause() instanceof IOException taken
                    ? taken
                    : new IOException(bound.cause());
        }
    }

    /**
     * Opens it.
     *
     * @param tls empty: in the clear
     * @param site is given each call, on the one thread that reads for all: it must not block
     * @throws IOException the port cannot be opened
     */
    public static HttpPort open(
            InetSocketAddress address, Optional<SSLContext> tls, Consumer<HttpCall> site)
            throws IOException {
        return open(address, tls, false, site);
    }

    /** The same for a port that may ask clients for a certificate. The site must require it. */
    public static HttpPort open(
            InetSocketAddress address,
            Optional<SSLContext> tls,
            boolean asksForCertificates,
            Consumer<HttpCall> site)
            throws IOException {
        return new HttpPort(address, tls, asksForCertificates, site);
    }

    private void begin(Channel connection, Optional<SSLContext> tls) {
        connections.add(connection);
        if (tls.isPresent()) {
            SSLEngine engine = tls.get().createSSLEngine();
            engine.setUseClientMode(false);
            engine.setWantClientAuth(asksForCertificates);
            engine.setEnabledProtocols(new String[] {TlsCredentials.VERSION});
            connection.pipeline().addLast(new SslHandler(engine));
        }
        connection
                .pipeline()
                .addLast(new HttpServerCodec(LINE_BYTES_MAX, HEADER_BYTES_MAX, PIECE_BYTES_MAX))
                .addLast(new HttpConnection(this));
    }

    /** It has no call under way. On the loop. */
    void waits(Channel connection) {
        if (waiting.size() >= WAITING_MAX) {
            Iterator<Channel> oldest = waiting.iterator();
            var unused = oldest.next().close();
            oldest.remove();
        }
        waiting.add(connection);
    }

    /** It has one, or is gone. On the loop. */
    void waitsNoMore(Channel connection) {
        waiting.remove(connection);
    }

    /** Whether there is room for so much of a body, to be given back. On the loop. */
    boolean tryHold(int bytes) {
        if (bodyBytes + bytes > BODY_BYTES_MAX) {
            return false;
        }
        bodyBytes += bytes;
        return true;
    }

    /** On the loop. */
    void release(long bytes) {
        bodyBytes -= bytes;
    }

    void serve(HttpCall call) {
        site.accept(call);
    }

    /** That was opened. */
    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /** Ends all connections. */
    @Override
    public void close() {
        listening.close().awaitUninterruptibly();
        connections.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
