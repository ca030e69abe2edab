package io.kq.broker;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.Host;
import io.kq.broker.config.HostPort;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.runtime.Clock;
import io.kq.runtime.NodeWatch;
import io.kq.runtime.RandomSource;
import io.kq.runtime.heap.MemoryPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A whole node inside the test, on free ports, with a channel to its client port. */
public final class InJvmNode implements AutoCloseable {

    static final Host HOST = new Host("localhost", "localhost", false);

    private final StopSequence stop = new StopSequence();
    private final NodeWatch watch = new NodeWatch();
    private final Node node;
    private final ManagedChannel channel;

    InJvmNode(NodeConfig config, Clock clock) {
        this(config, EnumSet.allOf(Feature.class), clock);
    }

    InJvmNode(NodeConfig config, Set<Feature> features, Clock clock) {
        NodeEnvironment environment =
                new NodeEnvironment(clock, RandomSource.secure(), watch, HOST, MemoryPlan.PROCESS);
        try {
            node = Node.start(config, features, environment, stop);
        } catch (RuntimeException e) {
            stop.run();
            watch.stopped();
            throw e;
        }
        channel = connect();
    }

    /** Another connection to its client port. The caller closes it. */
    ManagedChannel connect() {
        HostPort client = node.addresses().client();
        return NettyChannelBuilder.forAddress(client.host(), client.port()).usePlaintext().build();
    }

    /** Starts node 0 as a lone node unless {@code more} says otherwise. Blocking. */
    static InJvmNode start(Path directory, String... more) {
        return new InJvmNode(config(directory, more), Clock.system());
    }

    public static InJvmNode start(Path directory, List<String> more) {
        return start(directory, more.toArray(String[]::new));
    }

    static NodeConfig config(Path directory, String... more) {
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "node.id=0",
                                "data.dirs=" + directory,
                                "listeners=127.0.0.1:0",
                                "node.listener=127.0.0.1:0",
                                "metadata.listener=127.0.0.1:0",
                                "admin.listener=127.0.0.1:0",
                                "broker.heartbeat.interval=100ms"));
        settings.addAll(List.of(more));
        return NodeConfig.from(
                ConfigSources.ofNode().read(Optional.empty(), Map.of(), settings), HOST);
    }

    /** The advertised address of the default client listener. */
    public HostPort address() {
        return node.addresses().client();
    }

    public ManagedChannel channel() {
        return channel;
    }

    Node node() {
        return node;
    }

    /** The index of the newest metadata that it has applied. */
    public long metadataIndex() {
        return node.requests().log().image().index();
    }

    /** What would have halted a real process. */
    public List<String> faults() {
        return watch.faults();
    }

    /** Drops all connections, so that clients see the stop that follows as a crash. */
    public void closePorts() {
        stop.runEarly(StopSequence.Stage.SERVICES);
    }

    /** Stops replicating, while its heartbeats and ports go on. */
    void stopPartitions() {
        stop.runEarly(StopSequence.Stage.PARTITIONS);
    }

    /** Stops without handing over its partitions: the controller has to fence it. */
    public void closeWithoutDraining() {
        stop.skip(StopSequence.Stage.DRAIN);
        close();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        try {
            channel.awaitTermination(Duration.ofSeconds(5).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        stop.run();
        watch.stopped();
    }
}
