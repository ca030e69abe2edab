package io.kq.broker;

import io.kq.broker.compaction.LogCleaner;
import io.kq.broker.config.BoundKeys;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.config.KeyCatalog;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.broker.config.TransactionKeys;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.NodeRequests;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.logging.Logging;
import io.kq.broker.membership.BrokerLifecycle;
import io.kq.broker.partition.PartitionDependencies;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.core.leader.LagBounds;
import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.files.ReplicationCheckpoint;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.node.ControllerIsrProposals;
import io.kq.broker.rpc.node.GrpcBrokerProbe;
import io.kq.broker.rpc.node.GrpcReplicaProbe;
import io.kq.broker.rpc.node.GrpcSessionConnector;
import io.kq.broker.rpc.node.ImageNodeChannels;
import io.kq.broker.rpc.replica.LeaderStreams;
import io.kq.log.LogStore;
import io.kq.metadata.MetadataEnvironment;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.completion.TransactionEnvironment;
import io.kq.metadata.decision.Registration;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.MinIsr;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.ThreadSource;
import io.kq.runtime.heap.RequestHeap;
import io.kq.runtime.work.WorkKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.LoggerFactory;

/**
 * Starts a node and wires its components together, like Kafka's {@code BrokerServer.startup}. The
 * order is: ports and identity, metadata, log store, partitions, request handlers, and finally the
 * broker's registration. Each component's shutdown step is added to the {@link StopSequence} where
 * the component is created. Startup runs on the caller's thread.
 *
 * @param clusterId the id of the node's cluster
 * @param lostItsVote the metadata quorum lists this node as a voter, but the voter's disk is gone
 * @param requests the request handlers, for callers in this process
 */
record Node(NodeAddresses addresses, String clusterId, boolean lostItsVote, NodeRequests requests) {

    /**
     * Starts a node, and blocks until it serves requests.
     *
     * @param stop receives the steps that stop the node, even if this call fails partway
     * @throws io.kq.broker.config.StartRefusedException if an operator must intervene
     */
    static Node start(NodeConfig config, NodeEnvironment environment, StopSequence stop) {
        return start(config, EnumSet.allOf(Feature.class), environment, stop);
    }

    /** Starts a node with only the given features. */
    static Node start(
            NodeConfig config,
            Set<Feature> features,
            NodeEnvironment environment,
            StopSequence stop) {
        int nodeId = config.nodeId();
        Clock clock = environment.clock();
        FaultHandler faults = environment.faults();

        NodeBootstrap boot = NodeBootstrap.run(config, features, environment, stop);
        NodeAddresses addresses = NodeAddresses.of(config, boot.server(), environment.host());
        stop.add(Stage.REST, "heap", RequestHeap.PROCESS.subtract(boot.stores()::retainedBytes));
        NodeHealth health = new NodeHealth(boot.server()::setHealth);

        LiveSettings settings = new LiveSettings(config.settings());
        MetadataEnvironment metaEnv = metadataEnvironment(config, settings, boot, environment);
        NodeMetadata nodeMetadata = NodeMetadata.start(config, boot, environment, metaEnv, stop);
        stop.add(Stage.QUORUM, "metadata", nodeMetadata::close);
        MetadataSource metadata = nodeMetadata.source();
        stop.add(Stage.LEAVE, "health", metadata.subscribeController(health::onController));

        stop.add(
                Stage.LEAVE,
                "settings",
                followMetadata(settings, NodeRetention.of(config), metadata));

        boot.server().connections().follow(settings, () -> metadata.image().quotas());
        ImageNodeChannels channels = channels(config, boot, addresses, metadata, clock, stop);

        String clusterId = boot.identity().clusterId();
        CleanShutdown shutdown = new CleanShutdown(config.dataDirectories(), clusterId);
        NodeStorage storage =
                NodeStorage.open(config, boot.directories(), shutdown, clock, health, faults);
        LogStore store = storage.store();
        stop.add(Stage.STORE, "log store", store);
        RunningFile running = RunningFile.create(config.dataDirectory());
        stop.add(Stage.REST, "running file", running::delete);
        NodeContext context = context(config, settings, environment, boot, nodeMetadata, channels);
        NodeTiering tiered = NodeTiering.create(context, stop);
        LeaderStreams leaders = new LeaderStreams(nodeId, channels, boot.control()::submit);
        stop.add(Stage.PARTITIONS, "streams to leaders", leaders);
        PartitionRegistry partitions = partitions(context, boot, storage, leaders, tiered, stop);
        settings.follow(now -> applySettings(now, partitions, store));
        stop.add(Stage.PARTITIONS, "compaction", startCleanup(context, partitions));

        BrokerLifecycle lifecycle =
                new BrokerLifecycle(
                        lifecycleConfig(config, boot, addresses, storage.previousBrokerEpoch()),
                        metadata,
                        new GrpcSessionConnector(channels, BoundKeys.capacity(config.settings())),
                        new BrokerEvents(health, partitions, leaders),
                        heartbeatLoop(faults, stop),
                        clock,
                        faults);
        NodeStop nodeStop =
                new NodeStop(nodeId, lifecycle, nodeMetadata, config.sessions().drainTimeout());
        stop.add(Stage.DRAIN, "drain", nodeStop::drain);
        stop.add(Stage.LEAVE, "membership", nodeStop::leave);
        stop.add(Stage.STORE, "broker epoch", () -> shutdown.record(lifecycle.brokerEpoch()));

        NodeServices services =
                new NodeServices(context, boot, nodeMetadata, storage, partitions, lifecycle, stop);
        NodeServices.Served served = services.serve(tiered, features, health);
        stop.await(nodeMetadata.follow(config, channels, environment, stop));
        NodeTransactions.endOrphans(context, served.requests().log(), tiered, stop);
        services.watch(served, health);
        awaitActive(storage.rollback().checked(lifecycle.start()), config, metadata, stop);
        health.checkStartup();
        Node node =
                new Node(addresses, clusterId, boot.identity().lostItsVote(), served.requests());
        running.put(node.facts(nodeId));
        return node;
    }

    /**
     * Starts an event loop for heartbeats alone, because any task that delayed them could get this
     * broker fenced.
     */
    private static EventLoop heartbeatLoop(FaultHandler faults, StopSequence stop) {
        EventLoop loop = EventLoop.start("kq-heartbeat", faults);
        stop.add(Stage.LOOPS, "heartbeat loop", loop);
        return loop;
    }

    private static MetadataEnvironment metadataEnvironment(
            NodeConfig config,
            LiveSettings settings,
            NodeBootstrap boot,
            NodeEnvironment environment) {
        return new MetadataEnvironment(
                boot.incarnationId(),
                environment.clock(),
                environment.random(),
                environment.faults(),
                boot.stale().guard(new GrpcBrokerProbe(boot.sockets())),
                boot.stale()
                        .guardReplicas(
                                new GrpcReplicaProbe(
                                        boot.sockets(), config.quorum().electionTimeout())),
                TransactionEnvironment.of(
                        Duration.ofMillis(config.settings().get(TransactionKeys.ID_EXPIRATION))),
                boot.stores().sharedHeap(),
                () -> settings.now().find(BoundKeys.OFFSETS_EVICTION).orElse(false),
                () -> settings.now().get(NodeKeys.UNREACHABLE_FENCING));
    }

    /** Keeps the dynamic settings up to date with the metadata. */
    private static AutoCloseable followMetadata(
            LiveSettings settings, NodeRetention retention, MetadataSource metadata) {
        return metadata.subscribe(delta -> {
            settings.set(
                    retention.clusterSettings(delta.after()),
                    retention.nodeSettings(delta.after()));
            // The defaults are added last, so that a default never applies in place of a
            // stored value.
            settings.addDefaults(KeyCatalog.changedDefaultsOf(delta.after().cluster()));
        });
    }

    /** Applies dynamic settings to the components that do not read them themselves. */
    private static void applySettings(Settings now, PartitionRegistry partitions, LogStore store) {
        partitions.configure(NodeStorage.topicDefaults(now));
        store.keepFree(NodeStorage.reserve(now));
        Logging.setLevel(now.get(NodeKeys.LOGGING_LEVEL));
    }

    /** Schedules retention, and starts the log cleaner for compaction. */
    private static LogCleaner startCleanup(NodeContext node, PartitionRegistry partitions) {
        LiveSettings settings = node.settings();
        partitions.retainEvery(settings.started().get(NodeKeys.LOG_RETENTION_CHECK_INTERVAL));
        LogCleaner cleaner =
                new LogCleaner(
                        partitions::compacted,
                        NodeStorage.cleanerSettings(settings.now()),
                        node.clock(),
                        node.environment().faults());
        settings.follow(now -> cleaner.change(NodeStorage.cleanerSettings(now)));
        return cleaner;
    }

    private static ImageNodeChannels channels(
            NodeConfig config,
            NodeBootstrap boot,
            NodeAddresses addresses,
            MetadataSource metadata,
            Clock clock,
            StopSequence stop) {
        Peer self = new Peer(config.nodeId(), addresses.loopNode());
        ImageNodeChannels channels =
                new ImageNodeChannels(
                        metadata,
                        boot.stale(),
                        knownPeers(config, boot),
                        self,
                        boot.sockets(),
                        clock,
                        config.sessions().sessionTimeout());
        stop.add(Stage.REST, "channels", channels);
        boot.work().register(WorkKind.FORWARDING, channels::oldestConnect);
        return channels;
    }

    /** The configured peers, and the voters at the addresses saved in the node's identity. */
    private static List<Peer> knownPeers(NodeConfig config, NodeBootstrap boot) {
        List<Peer> known = new ArrayList<>();
        boot.identity()
                .voters()
                .forEach(voter -> known.add(new Peer(voter.nodeId(), voter.nodeAddress())));
        known.addAll(config.quorum().peers());
        return known;
    }

    private static NodeContext context(
            NodeConfig config,
            LiveSettings settings,
            NodeEnvironment environment,
            NodeBootstrap boot,
            NodeMetadata nodeMetadata,
            ImageNodeChannels channels) {
        ControllerCalls controller =
                new ControllerCalls(
                        config.nodeId(),
                        nodeMetadata.source(),
                        nodeMetadata::quorum,
                        channels,
                        config.serving().forwards(),
                        boot.control(),
                        environment.clock());
        return new NodeContext(
                config,
                settings,
                environment,
                nodeMetadata.source(),
                nodeMetadata::quorum,
                channels,
                controller,
                boot.server(),
                boot.control(),
                boot.scans(),
                boot.stores(),
                boot.work());
    }

    private static PartitionRegistry partitions(
            NodeContext node,
            NodeBootstrap boot,
            NodeStorage storage,
            LeaderStreams leaders,
            NodeTiering tiered,
            StopSequence stop) {
        NodeConfig config = node.config();
        PartitionRegistry partitions =
                new PartitionRegistry(
                        storage.store(),
                        node.metadata(),
                        config.nodeId(),
                        node.clock(),
                        node.environment().faults(),
                        NodeStorage.topicDefaults(config.settings()),
                        new PartitionDependencies(
                                leaders,
                                new ControllerIsrProposals(
                                        node.controller(),
                                        node.work().track(WorkKind.ISR_PROPOSAL)),
                                new LeaderCore(
                                        LagBounds.of(
                                                config.settings()
                                                        .get(NodeKeys.REPLICA_LAG_TIME_MAX),
                                                config.sessions().sessionTimeout())),
                                new ReplicationCheckpoint(
                                        config.dataDirectory(), boot.identity().clusterId()),
                                storage.rollback(),
                                tiered.tiering(),
                                ThreadSource.SYSTEM));
        stop.add(Stage.PARTITIONS, "partitions", partitions);
        tiered.remote().ifPresent(remote -> partitions.readTiersFrom(remote.reads()));
        stop.add(Stage.LEAVE, "tiered topics", tiered.tiering().start(partitions));
        return partitions;
    }

    private static void awaitActive(
            CompletableFuture<Void> active,
            NodeConfig config,
            MetadataSource metadata,
            StopSequence stop) {
        try {
            stop.await(active);
            warnOfIgnoredMinIsr(config.settings(), metadata.image());
        } catch (CompletionException e) {
            if (e.getCause() instanceof RejectedException refusal) {
                throw RegistrationRefusal.explain(refusal, config, metadata.image());
            }
            throw e.getCause() instanceof StartRefusedException refused ? refused : e;
        }
    }

    private static void warnOfIgnoredMinIsr(Settings settings, MetadataImage image) {
        int own = TopicDefaultKeys.minIsr(settings);
        int effective = image.brokerConfigs().defaultMinIsr();
        if (own != MinIsr.NO_DEFAULT && own != effective) {
            LoggerFactory.getLogger(Node.class)
                    .warn(
                            "This node's min.insync.replicas is not in effect; the value for all"
                                    + " brokers applies, else the active controller's, from"
                                    + " metadata.version 7 own={} effective={}",
                            own,
                            effective == MinIsr.NO_DEFAULT ? "none" : effective);
        }
    }

    private Map<String, String> facts(int nodeId) {
        return Map.of(
                "node.id",
                Integer.toString(nodeId),
                "cluster.id",
                clusterId,
                "client",
                addresses.client().toString(),
                "node",
                addresses.node().toString());
    }

    private static BrokerLifecycle.Config lifecycleConfig(
            NodeConfig config,
            NodeBootstrap boot,
            NodeAddresses addresses,
            long previousBrokerEpoch) {
        return new BrokerLifecycle.Config(
                new Registration(
                        config.nodeId(),
                        boot.incarnationId(),
                        boot.identity().clusterId(),
                        addresses.endpoints(),
                        config.rack(),
                        boot.directories().usableIds(),
                        previousBrokerEpoch != CleanShutdown.NO_EPOCH,
                        OptionalLong.of(previousBrokerEpoch),
                        Version.text(),
                        config.controllerOnly()),
                config.sessions().heartbeatInterval(),
                config.sessions().sessionTimeout(),
                config.quorum().electionTimeout().multipliedBy(2));
    }
}
