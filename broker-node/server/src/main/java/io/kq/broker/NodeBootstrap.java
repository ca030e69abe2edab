package io.kq.broker;

import io.kq.broker.birth.Birth;
import io.kq.broker.birth.DirectoryHold;
import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.birth.MetadataMove;
import io.kq.broker.birth.NodeIdentity;
import io.kq.broker.birth.SideDirectories;
import io.kq.broker.capacity.Stores;
import io.kq.broker.census.Scans;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.Listener;
import io.kq.broker.config.ListenerKeys;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.move.Announcements;
import io.kq.broker.move.MoveCheck;
import io.kq.broker.move.MovePolicy;
import io.kq.broker.move.StaleEndpoints;
import io.kq.broker.net.ClientConnections;
import io.kq.broker.net.PortTls;
import io.kq.broker.rpc.EventLoops;
import io.kq.broker.rpc.node.BirthService;
import io.kq.broker.rpc.node.GrpcNodeProbe;
import io.kq.broker.rpc.node.GrpcVoterDirectory;
import io.kq.broker.rpc.server.NodeServer;
import io.kq.broker.rpc.server.ServerConfig;
import io.kq.runtime.EventLoop;
import io.kq.runtime.Processors;
import io.kq.runtime.work.WorkMonitor;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;

/**
 * The first half of a node's start: it binds the ports, opens the data directories, and joins or
 * bootstraps a cluster. The ports come first, because a port that is in use must be found before
 * anything is written, and because other nodes ask for this node's identity during bootstrap.
 *
 * @param directories the identity that the data directories had at the start
 * @param node the current identity, which follows changes of the voters
 * @param control runs cluster bootstrap, then the timers of requests
 * @param incarnationId names this run of the process
 * @param raftListener where the Raft port will be opened
 * @param stale the registrations that are from before the voters moved
 * @param announced where other voters say they are
 * @param stores where each part of the node registers its bounded stores
 * @param work where each part registers its unfinished work
 */
record NodeBootstrap(
        EventLoops sockets,
        EventLoop control,
        Scans scans,
        NodeServer server,
        NodeHttp http,
        NodeIdentity node,
        Path raftDirectory,
        SideDirectories.Settled directories,
        UUID incarnationId,
        HostPort raftListener,
        StaleEndpoints stale,
        Announcements announced,
        Stores stores,
        WorkMonitor work) {

    static final String RAFT_LISTENER = "metadata.listener";

    private static final int SOCKET_THREADS_MIN = 2;

    /**
     * Blocks until this node has a cluster: for ever, if the other voters never come.
     *
     * @throws StartRefusedException the operator must correct the settings or the disks
     */
    static NodeBootstrap run(
            NodeConfig config,
            Set<Feature> features,
            NodeEnvironment environment,
            StopSequence stop) {
        List<Path> directories = config.dataDirectories();
        DirectoryHold hold = DirectoryHold.take(directories);
        stop.add(Stage.REST, "data directories", hold);
        IdentityFile file = openIdentity(config, environment, stop);
        DirectoryIdentity onDisk = file.readOrCreate(config.nodeId(), environment.random());
        SideDirectories sides =
                SideDirectories.check(
                        config.dataDirectory(),
                        onDisk,
                        mayVote(config, onDisk),
                        directories.subList(1, directories.size()),
                        hold.unusable());

        EventLoops sockets = startSockets(config, stop);
        EventLoop control = EventLoop.start("kq-node", environment.faults());
        stop.add(Stage.LOOPS, "control loop", control);

        HostPort raftListener = FreePort.reserve(config.listeners().metadata(), stop);
        if (mayVote(config, onDisk)) {
            // Opened by Ratis, after it has written a log, and with a wall of text if it is taken.
            new Listener(RAFT_LISTENER, raftListener).requireFree();
        }
        Birth birth =
                new Birth(
                        new Birth.Config(
                                config.nodeId(),
                                NodeAddresses.raft(config, raftListener, environment.host()),
                                config.quorum().peers()),
                        file,
                        onDisk,
                        new GrpcVoterDirectory(sockets, config.quorum().electionTimeout()),
                        control,
                        environment.random());
        UUID incarnationId = environment.random().nextUuid();
        Announcements announced = new Announcements();
        NodeServer server =
                new NodeServer(
                        serverConfig(config, environment),
                        sockets,
                        environment.memory(),
                        environment.clock(),
                        List.of(new BirthService(birth, incarnationId, announced)));
        stop.add(Stage.SERVICES, "ports", server);
        NodeHttp http = NodeHttp.open(config, features, sockets.ports(), server, environment, stop);

        SideDirectories.Settled settled =
                sides.settle(await(birth.start(), stop), environment.random());
        // The log store takes the locks for itself.
        hold.close();
        NodeIdentity node = new NodeIdentity(file, settled.identity());
        birth.answerFrom(node);
        StaleEndpoints stale = recordMove(config, environment, server, sockets, node);
        return new NodeBootstrap(
                sockets,
                control,
                startScans(stop),
                server,
                http,
                node,
                file.raftDirectory(),
                settled,
                incarnationId,
                raftListener,
                stale,
                announced,
                new Stores(environment.memory()),
                new WorkMonitor(environment.clock()));
    }

    /** The identity is checked against the Raft logs, so those are put in their place first. */
    private static IdentityFile openIdentity(
            NodeConfig config, NodeEnvironment environment, StopSequence stop) {
        Path first = config.dataDirectory();
        stop.add(
                Stage.REST,
                "metadata directory",
                MetadataMove.settle(first, config.metadataDirectory(), environment.random()));
        return new IdentityFile(first);
    }

    private static EventLoops startSockets(NodeConfig config, StopSequence stop) {
        EventLoops sockets =
                new EventLoops(
                        socketThreads(config),
                        PortTls.load(
                                config.nodeId(), config.settings(), config.access().listeners()));
        stop.add(Stage.REST, "sockets", sockets);
        return sockets;
    }

    private static Scans startScans(StopSequence stop) {
        ExecutorService threads = Scans.newThreads();
        stop.add(Stage.REST, "scan threads", threads::shutdownNow);
        return new Scans(threads);
    }

    private static ServerConfig serverConfig(NodeConfig config, NodeEnvironment environment) {
        return new ServerConfig(
                config.access().listeners().defaultName(),
                config.listeners().client(),
                ClientConnections.of(config.settings(), environment.clock()),
                config.listeners().node(),
                config.serving().reflection(),
                config.sessions().sessionTimeout(),
                config.listeners().named().bound(),
                config.settings().get(ListenerKeys.KAFKA_ENABLED));
    }

    /** Runs before anything dials an address from the disk. */
    private static StaleEndpoints recordMove(
            NodeConfig config,
            NodeEnvironment environment,
            NodeServer server,
            EventLoops sockets,
            NodeIdentity node) {
        StaleEndpoints stale = StaleEndpoints.open(config.dataDirectory(), node.now().clusterId());
        GrpcNodeProbe probe = new GrpcNodeProbe(sockets, config.quorum().electionTimeout());
        movePolicy(config, server, node.now(), environment)
                .ifPresent(policy -> new MoveCheck(policy, probe).run(node, stale));
        return stale;
    }

    /** Empty for a lone voter on a free port, which has another Raft address at each start. */
    private static Optional<MovePolicy> movePolicy(
            NodeConfig config,
            NodeServer server,
            DirectoryIdentity disk,
            NodeEnvironment environment) {
        HostPort raft = config.listeners().metadata();
        if (raft.port() == 0 && disk.isVoter() && disk.voters().size() == 1) {
            return Optional.empty();
        }
        return Optional.of(
                new MovePolicy(
                        NodeAddresses.raft(config, raft, environment.host()),
                        config.listeners().node().withPort(server.nodePort()),
                        NodeAddresses.of(config, server, environment.host()).node(),
                        config.quorum().peers()));
    }

    /** Once the disk belongs to a cluster, its identity overrides the settings. */
    private static boolean mayVote(NodeConfig config, DirectoryIdentity onDisk) {
        return onDisk.hasCluster()
                ? onDisk.isVoter() || onDisk.isJoining()
                : config.quorum().isVoter();
    }

    /** Of the first directory. */
    DirectoryIdentity identity() {
        return node.now();
    }

    private static DirectoryIdentity await(
            CompletableFuture<DirectoryIdentity> settled, StopSequence stop) {
        try {
            return stop.await(settled);
        } catch (CompletionException e) {
            if (e.getCause() instanceof StartRefusedException refused) {
                throw refused;
            }
            throw e;
        }
    }

    private static int socketThreads(NodeConfig config) {
        int usual = Math.max(SOCKET_THREADS_MIN, Processors.usable());
        return config.settings().find(NodeKeys.NETWORK_THREADS).orElse(usual);
    }
}
