package io.kq.client.rpc;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.client.metadata.NodeAddress;
import io.kq.protocol.HostNames;
import io.kq.protocol.rpc.netty.LenientNames;
import io.kq.protocol.rpc.netty.TransportSettings;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread and the connections that it drives, one for each address: one client's own, or shared by
 * several ({@link ReaderThreads}). Used on the thread itself, except where a method says otherwise.
 */
final class SocketThread {

    private static final Logger LOG = LoggerFactory.getLogger(SocketThread.class);

    private static final Duration END_MAX = Duration.ofSeconds(5);

    private final EventLoopGroup group;
    private final EventLoop loop;
    private final Transport transport;
    private final TransportSettings settings;
    private final Map<Destination, ManagedChannel> channels = new HashMap<>();

    /** Which broker epoch serves at an address, as clients were told last. */
    private final Map<NodeAddress, Long> serving = new HashMap<>();

    /** A node, as one client reaches it: who trusts others or shows more has its own connection. */
    record Destination(NodeAddress address, Optional<TlsCredentials> tls) {

        /** By hand, as {@link NodeAddress#hashCode}: each command would wait for the JVM's. */
        @Override
        public int hashCode() {
            return address.hashCode();
        }

        /** See {@link #hashCode}. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Destination that
                    && address.equals(that.address)
                    && tls.equals(that.tls);
        }
    }

    private SocketThread(EventLoopGroup group, Transport transport, TransportSettings settings) {
        this.group = group;
        this.loop = group.next();
        this.transport = transport;
        this.settings = settings;
    }

    /** A daemon thread, which starts with the first task. */
    static SocketThread make(String name, Transport transport, TransportSettings settings) {
        boolean epoll = transport == Transport.NATIVE && Epoll.isAvailable();
        IoHandlerFactory handlers = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new SocketThread(
                new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), handlers),
                transport,
                settings);
    }

    /** What runs tasks on it. Any thread. */
    EventLoop loop() {
        return loop;
    }

    /**
     * The channel to a node; connects with the first call. Never one that waits after a failure
     * before it tries again: that was perhaps another client's, and long ago.
     */
    ManagedChannel channel(Destination destination) {
        ManagedChannel present = channels.get(destination);
        if (present != null && present.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            discard(destination, present);
        }
        return channels.computeIfAbsent(destination, this::open);
    }

    /**
     * Forgets a channel that failed, so that the next one looks the name up and connects anew.
     * Calls that are on it go on.
     */
    void discard(Destination destination, ManagedChannel failed) {
        if (channels.remove(destination, failed)) {
            failed.shutdown();
        }
    }

    /**
     * What the cluster says of the process at an address. A machine that vanished does not say that
     * its connections are over: calls to whoever has its name next would go into them, until TCP
     * gives them up after ten seconds and more. So they end when the cluster has given up the
     * process.
     *
     * @param fenced it leads nothing: it died, is cut off, or has only just begun
     */
    void heard(NodeAddress address, long brokerEpoch, boolean fenced) {
        Long served = fenced ? serving.remove(address) : serving.put(address, brokerEpoch);
        if (served == null || (!fenced && served == brokerEpoch)) {
            return;
        }
        List<Destination> ended =
                channels.keySet().stream().filter(d -> d.address().equals(address)).toList();
        for (Destination destination : ended) {
            ManagedChannel channel = channels.remove(destination);
            if (channel != null) {
                channel.shutdownNow();
            }
        }
    }

    /** Ends all calls, and the thread. Waits for it, unless called on it. Any thread. */
    void end() {
        loop.execute(() -> {
            List<ManagedChannel> all = List.copyOf(channels.values());
            channels.clear();
            all.forEach(ManagedChannel::shutdownNow); // calls that fail may look here again
        });
        Future<?> over = group.shutdownGracefully(0, END_MAX.toMillis(), TimeUnit.MILLISECONDS);
        if (!loop.inEventLoop()) {
            over.awaitUninterruptibly(END_MAX.toMillis());
        }
    }

    private ManagedChannel open(Destination destination) {
        NodeAddress address = destination.address();
        NettyChannelBuilder builder =
                transport == Transport.NIO
                        ? light(address)
                        : TunedTransport.channel(address.host(), address.port(), group, settings);
        destination.tls().ifPresent(tls -> TunedTransport.secured(builder, () -> newest(tls)));
        return builder.userAgent(UserAgent.TEXT).build();
    }

    /** Certificates are looked at again for each connection: they may have been replaced. */
    private static SslContext newest(TlsCredentials tls) {
        try {
            if (tls.refresh()) {
                LOG.info("Reloaded TLS certificates");
            }
        } catch (IOException e) {
            LOG.warn(
                    "Could not reload TLS certificates; using the previous ones: {}",
                    e.getMessage());
        }
        try {
            return tls.toHosts();
        } catch (SSLException e) {
            throw new IllegalStateException("this Java runtime has no usable TLS provider", e);
        }
    }

    /**
     * For one call: nothing is tuned and as little as possible is loaded. The name is looked up
     * here, on the thread, which has nothing else to do: that saves gRPC's resolver and its thread.
     */
    private NettyChannelBuilder light(NodeAddress address) {
        NettyChannelBuilder builder =
                HostNames.isRejectedByUri(address.host())
                        ? LenientNames.channel(address.host(), address.port())
                        : NettyChannelBuilder.forAddress(
                                new InetSocketAddress(address.host(), address.port()));
        return builder.eventLoopGroup(group)
                .channelType(NioSocketChannel.class)
                .withOption(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(settings.connectTimeout().toMillis()))
                .directExecutor()
                .usePlaintext()
                .proxyDetector(target -> null)
                .disableServiceConfigLookUp()
                .disableRetry()
                .maxInboundMessageSize(settings.inboundMessageBytesMax());
    }
}
