package io.kq.broker.rpc.server;

import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.kq.broker.config.Listener;
import io.kq.broker.config.NamedListeners;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.net.ClientConnections;
import io.kq.broker.net.KafkaDetection;
import io.kq.broker.net.KafkaTraffic;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.MultiplexedMethod;
import io.kq.broker.rpc.access.AcceptingListener;
import io.kq.broker.rpc.access.CallActivity;
import io.kq.broker.rpc.access.LoginPatience;
import io.kq.broker.rpc.access.NodeGate;
import io.kq.broker.rpc.access.StartupGate;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.RequestHeap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client port and the node port. Open from construction on; services are added as they come to
 * life. Construction and close block, on the main thread; the rest is for any thread.
 */
public final class NodeServer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(NodeServer.class);

    private final HealthStatusManager health = new HealthStatusManager();
    private final CallCounts clientCalls = new CallCounts();
    private final CallCounts nodeCalls = new CallCounts();
    private final CallMemory callMemory = new CallMemory(RequestHeap.PROCESS);
    private final GatedRegistry clientServices = new GatedRegistry(clientCalls, callMemory::apply);

    /** Not charged: replication must not fail because of clients. */
    private final GatedRegistry nodeServices = new GatedRegistry(nodeCalls, method -> method);

    private final ClientConnections connections;
    private final IncomingMessages incoming;
    private final KafkaDetection kafka;
    private final KafkaTraffic kafkaTraffic = new KafkaCounts(clientCalls);
    private final Server client;
    private final Map<String, Server> named = new TreeMap<>();
    private final Server node;
    private final InnerPort inner;
    private volatile Optional<MultiplexService> multiplex = Optional.empty();

    /**
     * Opens both ports.
     *
     * @param early internal services that are answered from the first moment on
     * @throws StartRefusedException a port is taken or an address is not this machine's
     */
    public NodeServer(
            ServerConfig config,
            EventLoops loops,
            MemoryPlan memory,
            Clock clock,
            List<? extends BindableService> early) {
        health.setStatus(HealthNames.PROCESS, ServingStatus.SERVING);
        health.setStatus(HealthNames.LOG, ServingStatus.NOT_SERVING);
        health.setStatus(HealthNames.METADATA, ServingStatus.NOT_SERVING);
        ServerServiceDefinition healthService = health.getHealthService().bindService();
        List<ServerServiceDefinition> onClient = new ArrayList<>();
        onClient.add(healthService);
        if (config.reflection()) {
            onClient.add(ProtoReflectionServiceV1.newInstance().bindService());
        }
        clientServices.add(onClient, false);
        List<ServerServiceDefinition> onNode = new ArrayList<>(bound(early));
        onNode.add(healthService);
        addForNodes(onNode, false);
        connections = config.connections();
        incoming = new IncomingMessages(memory.limit(HeapLimit.GRPC_INCOMING_BYTES), clock);
        kafka = new KafkaDetection(config.kafka());
        Listener forClients = new Listener("listeners", config.client());
        client = startForClients(config.clientName(), forClients, loops, clock);
        Listener forNodes = new Listener("node.listener", config.node());
        try {
            config.named()
                    .forEach((name, address) -> {
                        Listener one = new Listener(NamedListeners.setting(name), address);
                        named.put(name, startForClients(name, one, loops, clock));
                    });
            node =
                    start(
                            forNodes,
                            loops.nodeServer(forNodes.socketAddress(), config.nodeSilenceMax())
                                    .addStreamTracerFactory(MessageGuard.forNodes()),
                            nodeServices,
                            List.of(new CallGuard(nodeCalls, clock, true)));
        } catch (RuntimeException e) {
            client.shutdownNow();
            named.values().forEach(Server::shutdownNow);
            throw e;
        }
        inner = new InnerPort(clientServices, new CallGuard(clientCalls, clock, true));
    }

    private Server startForClients(String name, Listener listener, EventLoops loops, Clock clock) {
        NettyServerBuilder builder =
                loops.server(name, listener.socketAddress(), connections.on(name), kafka.on(name))
                        .addTransportFilter(new LoginPatience())
                        .addTransportFilter(new AcceptingListener(name))
                        .addTransportFilter(CallActivity.CONNECTIONS)
                        .addStreamTracerFactory(CallActivity.CALLS)
                        .addStreamTracerFactory(
                                MessageGuard.forClients(incoming, loops.clients(name)));
        return start(
                listener,
                builder,
                clientServices,
                List.of(new ListenerName(name), new CallGuard(clientCalls, clock, false)));
    }

    /**
     * Serves everything from now on; the public services on both ports.
     *
     * @param startup comes first, on both ports
     * @param gate what clients have to pass before a service hears of them
     */
    public void serve(GrpcServices services, StartupGate startup, ServerInterceptor gate) {
        List<ServerServiceDefinition> open = bound(services.forClients());
        List<ServerServiceDefinition> all = new ArrayList<>(behind(startup, open));
        all.addAll(bound(services.forNodes()));
        addForNodes(all, true);
        clientServices.add(behind(startup, behind(gate, open)), true);
    }

    private static List<ServerServiceDefinition> behind(
            ServerInterceptor gate, List<ServerServiceDefinition> services) {
        return services.stream().map(one -> ServerInterceptors.intercept(one, gate)).toList();
    }

    /**
     * Serves one more to other nodes before {@link #serve}: what is not served yet still gets
     * NOT_READY.
     */
    public void serveNodesEarly(BindableService internalService) {
        addForNodes(bound(List.of(internalService)), false);
    }

    /** Serves these methods of the node port over streams too. Once, before {@link #serve}. */
    public void serveMultiplexed(List<MultiplexedMethod<?, ?>> methods, Clock clock) {
        MultiplexService service = new MultiplexService(methods, nodeCalls, clock);
        multiplex = Optional.of(service);
        serveNodesEarly(service);
    }

    /**
     * The gate reads requests, so it wraps each service: an interceptor of the whole server sees
     * them before they are parsed.
     */
    private void addForNodes(List<ServerServiceDefinition> services, boolean complete) {
        nodeServices.add(behind(new NodeGate(), services), complete);
    }

    /** What the health service says of {@code name}, one of {@link HealthNames}. */
    public void setHealth(String name, boolean serving) {
        health.setStatus(name, serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
    }

    /** What was asked of each port, by what people call it. */
    public Map<String, CallCounts> calls() {
        return Map.of("client", clientCalls, "node", nodeCalls);
    }

    /** What the client port serves, without a socket, for callers within this process. */
    public Channel inner() {
        return inner.channel();
    }

    /** Those of clients. */
    public ClientConnections connections() {
        return connections;
    }

    /** The port that clients reach, also where the settings asked for any. */
    public int clientPort() {
        return client.getPort();
    }

    /** The ports of the named client listeners. */
    public Map<String, Integer> namedPorts() {
        Map<String, Integer> ports = new TreeMap<>();
        named.forEach((name, server) -> ports.put(name, server.getPort()));
        return ports;
    }

    /** Where the client listeners' Kafka connections go. */
    public KafkaDetection kafka() {
        return kafka;
    }

    /** Counts Kafka's requests among the {@link #calls} of the client port. */
    public KafkaTraffic kafkaTraffic() {
        return kafkaTraffic;
    }

    /** The port that other nodes reach. */
    public int nodePort() {
        return node.getPort();
    }

    /** Takes no new calls; the health service says so. Calls that run go on. */
    public void drain() {
        health.enterTerminalState();
    }

    /** Ends calls that do not end by themselves within {@code grace}, then frees the ports. */
    public void close(Duration grace) {
        drain();
        inner.close();
        client.shutdown();
        named.values().forEach(Server::shutdown);
        node.shutdown();
        multiplex.ifPresent(MultiplexService::close);
        callMemory.close();
        try {
            long half = grace.toMillis() / 2;
            if (!client.awaitTermination(half, TimeUnit.MILLISECONDS)) {
                client.shutdownNow();
            }
            for (Server server : named.values()) {
                if (!server.awaitTermination(half / named.size(), TimeUnit.MILLISECONDS)) {
                    server.shutdownNow();
                }
            }
            if (!node.awaitTermination(half, TimeUnit.MILLISECONDS)) {
                node.shutdownNow();
            }
            boolean clientEnded = client.awaitTermination(1, TimeUnit.SECONDS);
            boolean nodeEnded = node.awaitTermination(1, TimeUnit.SECONDS);
            if (!clientEnded || !nodeEnded) {
                log.warn("Calls did not finish in time; closing their connections");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        close(Duration.ofSeconds(1));
    }

    private static List<ServerServiceDefinition> bound(List<? extends BindableService> services) {
        return services.stream().map(BindableService::bindService).toList();
    }

    private static Server start(
            Listener listener,
            NettyServerBuilder builder,
            GatedRegistry services,
            List<ServerInterceptor> innermostFirst) {
        builder.fallbackHandlerRegistry(services);
        innermostFirst.forEach(builder::intercept);
        try {
            return builder.build().start();
        } catch (IOException e) {
            throw listener.refusal(e);
        }
    }
}
