package io.kq.broker.rpc;

import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.kq.broker.config.HostPort;
import io.kq.broker.net.ListenerTls;
import io.kq.broker.net.NodeTls;
import io.kq.broker.net.PortTls;
import io.kq.protocol.rpc.netty.ConnectionCutoff;
import io.kq.protocol.rpc.netty.ConnectionGate;
import io.kq.protocol.rpc.netty.OpenConnections;
import io.kq.protocol.rpc.netty.OtherProtocol;
import io.kq.protocol.rpc.netty.TunedTransport;
import io.kq.runtime.Threads;
import io.kq.runtime.work.LoopDelays;
import io.netty.channel.EventLoopGroup;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** The threads that all sockets of the node's gRPC run on. Any thread; close blocks. */
public final class EventLoops implements AutoCloseable {

    /** How much another node may send on a channel before this one has handled it. */
    public static final int CHANNEL_WINDOW_BYTES = 20 << 20;

    /** A token can list hundreds of groups. */
    private static final int METADATA_BYTES_MAX = 32 << 10;

    private static final int CALLS_PER_CONNECTION_MAX = 1024;
    private static final int RESETS_PER_WINDOW_MAX = 1000;
    private static final int RESET_WINDOW_SECONDS = 10;
    private static final int HANDSHAKE_SECONDS_MAX = 10;

    /** How often replaced certificates are looked for. */
    private static final int CERTIFICATES_SECONDS = 10;

    private final EventLoopGroup accept;
    private final EventLoopGroup work;

    /** Clients can keep their threads busy for longer than a broker's session lasts. */
    private final EventLoopGroup nodeWork;

    /** Both of the others append to logs, so a disk can block them. Its thread starts on demand. */
    private final EventLoopGroup isolated = TunedTransport.eventLoops("kq-isolated-io", 1);

    private final ConnectionCutoff clientCutoff = new ConnectionCutoff();

    private final PortTls ports;
    private final Optional<NodeTls> tls;
    private final OpenConnections plainClients = new OpenConnections();
    private final Optional<ScheduledExecutorService> certificates;

    /**
     * Accepts on one thread, serves clients and nodes on {@code threadCount} each; nothing is
     * encrypted.
     */
    public EventLoops(int threadCount) {
        this(threadCount, PortTls.NONE);
    }

    /** The same with TLS on the ports that have it. */
    public EventLoops(int threadCount, PortTls ports) {
        this.accept = TunedTransport.eventLoops("kq-accept", 1);
        this.work = TunedTransport.eventLoops("kq-io", threadCount);
        this.nodeWork = TunedTransport.eventLoops("kq-node-io", threadCount);
        this.ports = ports;
        this.tls = ports.node();
        this.certificates = Optional.of(ports).filter(PortTls::isUsed).map(EventLoops::keepNew);
    }

    /** On a thread of its own: a disk may take its time. */
    private static ScheduledExecutorService keepNew(PortTls tls) {
        ScheduledExecutorService thread = Threads.scheduler("kq-certificates");
        var _ =
                thread.scheduleWithFixedDelay(
                        tls::refresh, CERTIFICATES_SECONDS, CERTIFICATES_SECONDS, TimeUnit.SECONDS);
        return thread;
    }

    /** The {@link #ports}; empty: none of them has TLS. */
    public Optional<PortTls> tls() {
        return Optional.of(ports).filter(PortTls::isUsed);
    }

    /** What each port's connections are encrypted with. */
    public PortTls ports() {
        return ports;
    }

    /** Covers all client listeners. */
    public ConnectionCutoff clientCutoff() {
        return clientCutoff;
    }

    /** Includes the connections of this client listener. */
    public OpenConnections clients(String listener) {
        return ports.client(listener).map(ListenerTls::connections).orElse(plainClients);
    }

    /**
     * A server for clients at {@code address}, on these threads.
     *
     * @param listener its name, which selects its TLS
     * @param gate bounds how many connect
     * @param other shares the port with gRPC; empty: nothing does
     */
    public NettyServerBuilder server(
            String listener,
            InetSocketAddress address,
            ConnectionGate gate,
            Optional<OtherProtocol> other) {
        return TunedTransport.guarded(
                clientCutoff.install(bounded(address, work), accept, gate),
                gate,
                clients(listener),
                ports.client(listener).map(own -> own::context),
                other);
    }

    private NettyServerBuilder bounded(InetSocketAddress address, EventLoopGroup threads) {
        // Bounds against a client that asks too much: slow handshakes, streams without end, resets
        // (CVE-2023-44487).
        return TunedTransport.server(NettyServerBuilder.forAddress(address), threads)
                .bossEventLoopGroup(accept)
                .maxInboundMetadataSize(METADATA_BYTES_MAX)
                .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
                .maxRstFramesPerWindow(RESETS_PER_WINDOW_MAX, RESET_WINDOW_SECONDS)
                .handshakeTimeout(HANDSHAKE_SECONDS_MAX, TimeUnit.SECONDS);
    }

    /**
     * A server for other nodes: one that is cut off is known by its silence.
     *
     * @param silenceMax bytes that wait for longer to arrive end their connection
     */
    public NettyServerBuilder nodeServer(InetSocketAddress address, Duration silenceMax) {
        NettyServerBuilder server =
                TunedTransport.unacknowledgedMax(bounded(address, nodeWork), nodeWork, silenceMax);
        return tls.map(t ->
                        TunedTransport.guarded(
                                server,
                                ConnectionGate.ADMIT_ALL,
                                t.nodes(),
                                Optional.of(t::forNodes)))
                .orElse(server);
    }

    /** Has the loops that serve clients and nodes watched. */
    public void watchWith(LoopDelays delays) {
        work.forEach(loop -> delays.watch("client listeners", loop));
        nodeWork.forEach(loop -> delays.watch("node listener", loop));
    }

    /** For timeouts of calls to other nodes. Its tasks must not block. */
    public ScheduledExecutorService nodeTimers() {
        return nodeWork;
    }

    /** A channel to another node, on the threads of the node port. */
    public NettyChannelBuilder channel(HostPort address) {
        return channelOn(nodeWork, address);
    }

    /** The same on a thread that serves no requests. */
    public NettyChannelBuilder isolatedChannel(HostPort address) {
        return channelOn(isolated, address);
    }

    private NettyChannelBuilder channelOn(EventLoopGroup threads, HostPort address) {
        NettyChannelBuilder channel =
                TunedTransport.channel(address.host(), address.port(), threads)
                        .flowControlWindow(CHANNEL_WINDOW_BYTES)
                        .intercept(new ListenerGuard());
        return tls.map(t -> TunedTransport.secured(channel, t::toNodes)).orElse(channel);
    }

    @Override
    public void close() {
        certificates.ifPresent(ScheduledExecutorService::shutdownNow);
        var accepting = accept.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        var calling = isolated.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        var servingNodes = nodeWork.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        work.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
        servingNodes.awaitUninterruptibly(3, TimeUnit.SECONDS);
        accepting.awaitUninterruptibly(1, TimeUnit.SECONDS);
        calling.awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
