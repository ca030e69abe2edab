package io.kq.broker.rpc.http;

import io.kq.runtime.heap.HeapCost;
import io.kq.runtime.heap.RequestHeap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/** A port that speaks HTTP/1.1, within {@link HttpLimits}. Any thread. */
public final class HttpPort implements AutoCloseable {

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("kq-http", true), NioIoHandler.newFactory());

    private final Optional<Supplier<SSLEngine>> tls;
    private final HttpLimits limits;
    private final ErrorFormat errors;
    private final Consumer<HttpCall> site;
    private final ServerChannel listening = new NioServerSocketChannel();
    private final ConnectionSlots slots;

    /** Netty does not close them if its loop is told to stop in the middle of an iteration. */
    private final ChannelGroup connections =
            new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);

    private final RequestHeap.Retained charge =
            RequestHeap.PROCESS.subtract(() -> (long) connections.size() * HeapCost.CONNECTION);

    private HttpPort(
            Optional<Supplier<SSLEngine>> tls,
            HttpLimits limits,
            ErrorFormat errors,
            Consumer<HttpCall> site) {
        this.tls = tls;
        this.limits = limits;
        this.errors = errors;
        this.site = site;
        this.slots =
                new ConnectionSlots(listening, limits.keepAliveMax(), HttpLimits.SINGLE_USE_MAX);
    }

    /**
     * Opens it.
     *
     * @param tls creates the server's engine for each connection; empty: in the clear
     * @param site is given each call, on the one thread that reads for all: it must not block
     * @throws IOException the port cannot be opened
     */
    public static HttpPort open(
            InetSocketAddress address,
            Optional<Supplier<SSLEngine>> tls,
            HttpLimits limits,
            Consumer<HttpCall> site)
            throws IOException {
        return open(address, tls, limits, ErrorFormat.PLAIN, site);
    }

    /** The same for a site whose clients expect every error in its own format. */
    public static HttpPort open(
            InetSocketAddress address,
            Optional<Supplier<SSLEngine>> tls,
            HttpLimits limits,
            ErrorFormat errors,
            Consumer<HttpCall> site)
            throws IOException {
        HttpPort port = new HttpPort(tls, limits, errors, site);
        port.bind(address);
        return port;
    }

    private void bind(InetSocketAddress address) throws IOException {
        ChannelFactory<ServerChannel> created = () -> listening;
        ChannelFuture bound =
                new ServerBootstrap()
                        .group(loop)
                        .channelFactory(created)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel connection) {
                                        begin(connection);
                                    }
                                })
                        .bind(address)
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            throw bound.cause() instanceof IOException taken
                    ? taken
                    : new IOException(bound.cause());
        }
    }

    private void begin(Channel connection) {
        connections.add(connection);
        tls.ifPresent(engines -> connection.pipeline().addLast(new SslHandler(engines.get())));
        new HttpConnection(connection, slots.add(connection), limits, errors, site).addHandlers();
    }

    /** That was opened. */
    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /** Ends all connections. */
    @Override
    public void close() {
        charge.close();
        listening.close().awaitUninterruptibly();
        connections.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
