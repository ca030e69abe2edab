package io.kq.broker;

import io.kq.broker.StopSequence.Stage;
import io.kq.broker.admin.CatchUp;
import io.kq.broker.admin.FeatureMeters;
import io.kq.broker.admin.HostedPartitions;
import io.kq.broker.admin.MeterSources;
import io.kq.broker.admin.NodeMetrics;
import io.kq.broker.capacity.Store;
import io.kq.broker.census.PartitionCensus;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.console.Console;
import io.kq.broker.health.CodecProbe;
import io.kq.broker.health.LocalHealth;
import io.kq.broker.history.rpc.LocalTraffic;
import io.kq.broker.history.rpc.NodeHistory;
import io.kq.broker.kafka.admin.AdminApis;
import io.kq.broker.kafka.group.GroupApis;
import io.kq.broker.kafka.log.LogApis;
import io.kq.broker.kafka.security.SecurityApis;
import io.kq.broker.kafka.security.sasl.KafkaAuthenticator;
import io.kq.broker.kafka.transaction.TransactionApis;
import io.kq.broker.membership.BrokerLifecycle;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.quorum.VoterChanges;
import io.kq.broker.request.InflightBudget;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.ImageWaits;
import io.kq.broker.request.admin.QuorumDescriber;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.ProducerIds;
import io.kq.broker.request.security.SecurityAdmin;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.access.StartupGate;
import io.kq.broker.rpc.admin.ClusterPicture;
import io.kq.broker.rpc.admin.ClusterService;
import io.kq.broker.rpc.admin.ConfigService;
import io.kq.broker.rpc.admin.MetadataWatch;
import io.kq.broker.rpc.admin.PartitionService;
import io.kq.broker.rpc.admin.QuorumView;
import io.kq.broker.rpc.admin.ReplicaService;
import io.kq.broker.rpc.admin.TopicService;
import io.kq.broker.rpc.admin.VoterCalls;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.broker.rpc.group.GroupService;
import io.kq.broker.rpc.log.LogService;
import io.kq.broker.rpc.log.LogServiceConfig;
import io.kq.broker.rpc.node.ControllerProducerIds;
import io.kq.broker.rpc.node.ControllerService;
import io.kq.broker.rpc.node.GrpcVoterWords;
import io.kq.broker.rpc.node.MetadataFeedService;
import io.kq.broker.rpc.node.ReachabilityService;
import io.kq.broker.rpc.node.StorageService;
import io.kq.broker.rpc.node.VoterService;
import io.kq.broker.rpc.replica.ReplicationService;
import io.kq.broker.rpc.schema.SchemaService;
import io.kq.broker.rpc.security.AclService;
import io.kq.broker.rpc.security.QuotaService;
import io.kq.broker.rpc.security.UserService;
import io.kq.broker.rpc.survey.DiskSurvey;
import io.kq.broker.rpc.survey.HealthSurvey;
import io.kq.broker.rpc.survey.NodeHealthService;
import io.kq.broker.rpc.survey.TrafficService;
import io.kq.broker.rpc.survey.UpgradeService;
import io.kq.broker.rpc.transaction.TransactionService;
import io.kq.broker.tiering.TieredStorage;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.balancer.Balancer;
import io.kq.metadata.decision.MirrorDecisions;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.util.List;
import java.util.Optional;

/** What a node serves: the other half of the composition root. */
record NodeServices(
        NodeConfig config,
        LiveSettings settings,
        NodeEnvironment environment,
        NodeBirth born,
        NodeMetadata knowledge,
        NodeChannels channels,
        ControllerCalls controller) {

    /** Of the memory for requests, commits that wait for coordinators may have this part. */
    private static final int GROUPS_PART = 4;

    /** What is looked at from outside. */
    record Served(
            LogService logs,
            NodeAccess access,
            LocalHealth health,
            NodeRequests requests,
            NodeSchemas schemas,
            List<FeatureMeters> meters) {}

    /** Makes all services and opens them to callers. */
    Served serve(
            NodeStorage storage,
            PartitionRegistry partitions,
            BrokerLifecycle lifecycle,
            NodeTiering tiering,
            StopSequence stop) {
        MetadataSource metadata = knowledge.source();
        QuorumDescriber describer =
                new QuorumDescriber(metadata, knowledge::quorum, config.quorum().peers());
        QuorumView quorum = new QuorumView(describer);
        MetadataWatch watch = metadataWatch(quorum, lifecycle, stop);
        ImageWaits waits = new ImageWaits(metadata, born.control());
        stop.add(Stage.LEAVE, "image waits", waits);

        AdminOperations admin = NodeAdmin.start(this, describer, waits, storage, partitions);
        SecurityAdmin security = SecurityAdmin.of(metadata, admin.changes(), config.access());

        NodeStores.start(this, storage);
        Balancer balancer = NodeBalancer.start(this, storage, partitions, stop);

        GroupRequests groups = NodeGroups.start(this, partitions, stop);

        NodeTransactions transactions = NodeTransactions.of(this, groups);
        LogOperations logOperations = logOperations(partitions, transactions, lifecycle, stop);
        ShareRequests shares =
                NodeShares.start(this, partitions, logOperations, admin, groups, stop);
        LogService logs = logService(logOperations);

        NodeAccess access = new NodeAccess(this, lifecycle::hasCaughtUp, logs.traffic(), stop);
        NodeSchemas schemas = new NodeSchemas(this, partitions, admin, logOperations, access, stop);

        NodeRequests requests =
                new NodeRequests(
                        access.policy(),
                        logOperations,
                        admin,
                        groups,
                        shares,
                        transactions.requests(),
                        security,
                        schemas.registry());

        NodeFeature features =
                logFeature(logs, logOperations, partitions, stop)
                        .plus(groupFeature(requests))
                        .plus(transactionFeature(requests))
                        .plus(securityFeature(requests).withHealth(access::addFindings))
                        .plus(NodeProgress.feature(this, partitions, lifecycle))
                        .plus(NodeMirrors.start(this, partitions, tiering, requests, stop))
                        .plus(adminFeature(requests, balancer, storage, partitions, lifecycle))
                        .plus(NodeQueues.feature(this, groups, shares, logOperations, stop))
                        .plus(tiering.feature(metadata, storage, partitions))
                        .plus(NodeIntegrity.start(this, storage.store(), partitions, stop))
                        .plus(NodeBackups.start(this, tiering, requests, stop));
        LocalHealth health = localHealth(storage, partitions, lifecycle, balancer, features);
        GrpcServices surveys =
                new GrpcServices(
                        List.of(
                                replicaService(requests, tiering.state(partitions)),
                                clusterService(quorum, watch, waits, admin, storage, health)),
                        List.of(new NodeHealthService(health, born.scans())));

        born.server()
                .serve(
                        features.grpc().plus(surveys),
                        new StartupGate(lifecycle::hasCaughtUp, environment.clock()),
                        access.grpcQuotas().behind(access.grpcClients().gate()));
        KafkaAuthenticator login = access.kafkaAuthenticator();
        new NodeKafka(born.server(), settings, metadata, environment)
                .serve(List.of(login.handlers(), features.kafka()), login, lifecycle, stop);
        return new Served(logs, access, health, requests, schemas, features.meters());
    }

    private NodeFeature logFeature(
            LogService logs,
            LogOperations operations,
            PartitionRegistry partitions,
            StopSequence stop) {
        return NodeFeature.serving(
                new GrpcServices(
                        List.of(logs, trafficService(logs)),
                        List.of(replicationService(partitions, stop))),
                LogApis.handlers(operations, born.stores()));
    }

    private NodeFeature groupFeature(NodeRequests requests) {
        GroupRequests groups = requests.groups();
        return NodeFeature.serving(
                new GrpcServices(
                        List.of(GroupService.of(groups, channels, groupBudget())), List.of()),
                GroupApis.handlers(groups, requests.transactions().writes()::findCoordinator));
    }

    private static NodeFeature transactionFeature(NodeRequests requests) {
        return NodeFeature.serving(
                new GrpcServices(
                        List.of(new TransactionService(requests.transactions())), List.of()),
                TransactionApis.handlers(
                        requests.transactions(), requests.log().producers()::newId));
    }

    private static NodeFeature securityFeature(NodeRequests requests) {
        SecurityAdmin security = requests.security();
        return NodeFeature.serving(
                new GrpcServices(
                        List.of(
                                new AclService(security),
                                new QuotaService(security),
                                new UserService(security)),
                        List.of()),
                SecurityApis.of(security, requests.admin().propagation()));
    }

    private NodeFeature adminFeature(
            NodeRequests requests,
            Balancer balancer,
            NodeStorage storage,
            PartitionRegistry partitions,
            BrokerLifecycle lifecycle) {
        MetadataSource metadata = knowledge.source();
        AdminOperations admin = requests.admin();
        return NodeFeature.serving(
                new GrpcServices(
                        List.of(
                                new TopicService(metadata, admin),
                                new PartitionService(metadata, admin),
                                NodeBalancer.service(balancer, admin),
                                new ConfigService(admin),
                                new SchemaService(requests.schemas()),
                                new UpgradeService(admin.cluster())),
                        List.of(
                                new VoterService(knowledge.member()),
                                new ControllerService(knowledge::quorum),
                                new ReachabilityService(channels),
                                feedService(),
                                new StorageService(storage, partitions, lifecycle::brokerEpoch))),
                AdminApis.handlers(
                        config.nodeId(),
                        metadata,
                        admin,
                        lifecycle::failoverSettled,
                        environment.memory()));
    }

    private TrafficService trafficService(LogService logs) {
        return new TrafficService(
                config.nodeId(), knowledge.source(), logs.traffic(), channels, environment.clock());
    }

    private MetadataFeedService feedService() {
        return new MetadataFeedService(() -> knowledge.quorum().map(MetadataQuorum::feed));
    }

    private MetadataWatch metadataWatch(
            QuorumView quorum, BrokerLifecycle lifecycle, StopSequence stop) {
        EventLoop loop = EventLoop.start("kq-watch", environment.faults());
        stop.add(Stage.REST, "watch loop", loop);
        MetadataWatch watch =
                new MetadataWatch(
                        knowledge.source(),
                        quorum,
                        lifecycle::isOutOfTouch,
                        loop,
                        environment.clock());
        stop.add(Stage.LEAVE, "watch", watch);
        born.stores().register(Store.METADATA_WATCHES, watch::usage);
        return watch;
    }

    private ReplicaService replicaService(NodeRequests requests, Optional<TieredStorage> tiered) {
        int nodeId = config.nodeId();
        return new ReplicaService(
                nodeId,
                knowledge.source(),
                requests.admin().cluster(),
                requests.log().producers(),
                new Forwarder(nodeId, channels),
                tiered);
    }

    private LocalHealth localHealth(
            NodeStorage storage,
            PartitionRegistry partitions,
            BrokerLifecycle lifecycle,
            Balancer balancer,
            NodeFeature features) {
        return new LocalHealth(
                config.nodeId(),
                knowledge.source(),
                knowledge::quorum,
                lifecycle::isOutOfTouch,
                storage::directories,
                partitions::conditionOf,
                CodecProbe.brokenCodecs(),
                new PartitionCensus(config.nodeId(), knowledge.source()::image),
                born.stores(),
                balancer::stalledMoves,
                config.access().listeners().needingUsers(),
                features.health());
    }

    private ClusterService clusterService(
            QuorumView quorum,
            MetadataWatch watch,
            ImageWaits waits,
            AdminOperations admin,
            NodeStorage storage,
            LocalHealth health) {
        Clock clock = environment.clock();
        DiskSurvey disks = new DiskSurvey(config.nodeId(), storage, channels);
        return new ClusterService(
                new ClusterPicture(
                        config.nodeId(), knowledge.source(), quorum, health.outOfTouch(), clock),
                health.census(),
                watch,
                disks,
                new HealthSurvey(health, channels, born.scans(), born.control(), clock),
                admin,
                new VoterCalls(voterChanges(), controller, quorum, waits, disks, admin.cluster()));
    }

    private LogOperations logOperations(
            PartitionRegistry partitions,
            NodeTransactions transactions,
            BrokerLifecycle lifecycle,
            StopSequence stop) {
        ProducerIds producerIds =
                new ControllerProducerIds(
                        controller,
                        lifecycle::brokerEpoch,
                        () -> MirrorDecisions.lowestProducerId(knowledge.source().image()));
        partitions
                .readRouting()
                .setRackAware(config.settings().get(NodeKeys.REPLICA_SELECTOR).equals("rack"));
        LogOperations operations =
                new LogOperations(
                        partitions,
                        knowledge.source(),
                        producerIds,
                        transactions.router(),
                        environment.memory(),
                        environment.clock());
        transactions.connect(this, operations, producerIds, stop);
        stop.add(Stage.REST, "log operations", operations);
        return operations;
    }

    private LogService logService(LogOperations operations) {
        LogService logs =
                new LogService(
                        operations,
                        channels,
                        LogServiceConfig.of(
                                config.nodeId(),
                                config.serving().forwards(),
                                config.serving().inflightBytesMax()),
                        environment.clock());
        settings.follow(now -> logs.boundInflight(now.get(NodeKeys.MAX_INFLIGHT_BYTES)));
        born.stores().register(Store.FETCH_STREAMS, logs::fetchStreamUsage);
        return logs;
    }

    private InflightBudget groupBudget() {
        long connectionMax = GroupService.CONNECTION_BYTES_MAX;
        InflightBudget budget =
                new InflightBudget(
                        config.serving().inflightBytesMax() / GROUPS_PART, connectionMax);
        settings.follow(
                now ->
                        budget.bound(
                                now.get(NodeKeys.MAX_INFLIGHT_BYTES) / GROUPS_PART, connectionMax));
        return budget;
    }

    private ReplicationService replicationService(PartitionRegistry partitions, StopSequence stop) {
        ReplicationService replication =
                new ReplicationService(
                        partitions, NodeBalancer.catchUpThrottle(this, partitions, stop));
        stop.add(Stage.REST, "replication service", replication);
        return replication;
    }

    /** Lets others look at the node. */
    void watch(
            Served served,
            NodeStorage storage,
            PartitionRegistry partitions,
            NodeHealth health,
            StopSequence stop) {
        NodeHistory history = history(served, partitions, stop);
        MeterSources sources =
                new MeterSources(
                        config.nodeId(),
                        Version.text(),
                        environment.clock(),
                        knowledge.source(),
                        served.health().census(),
                        () -> knowledge.quorum().map(MetadataQuorum::status),
                        () -> knowledge.quorum().map(MetadataQuorum::syncSeconds).orElse(0.0),
                        () -> knowledge.quorum().map(MetadataQuorum::coordination),
                        HostedPartitions.of(partitions),
                        history.remembered()::lag,
                        storage::directories,
                        born.server().calls(),
                        born.server().connections(),
                        born.sockets().tls().map(tls -> tls::status),
                        served.logs().traffic(),
                        served.access().record(),
                        served.health()::assess,
                        born.stores(),
                        served.health().outOfTouch(),
                        served.meters());
        NodeMetrics metrics =
                new NodeMetrics(
                        sources,
                        config.settings().get(NodeKeys.METRICS_TOPIC_LABELS_MAX),
                        config.settings().get(NodeKeys.METRICS_KAFKA_NAMES));
        metrics.subscriptions().forEach(one -> stop.add(Stage.LEAVE, "metrics", one));
        Optional<Console> console = NodeConsole.open(this, served.access(), history.reader(), stop);
        served.schemas().serveRest(stop);
        CatchUp catchUp = new CatchUp(config.nodeId(), served.health().census());
        health.awaitStartup(
                () -> served.health().readinessBlocker().or(catchUp::missing),
                born.scans(),
                born.control());
        born.http().admin().ifPresent(port -> port.show(metrics, health::notReady));
        console.ifPresent(born.http().console()::serve);
    }

    /** For metrics and the consoles of all nodes, also where this one has none. */
    private NodeHistory history(Served served, PartitionRegistry partitions, StopSequence stop) {
        MetadataSource metadata = knowledge.source();
        NodeHistory history =
                new NodeHistory(
                        new LocalTraffic(
                                config.nodeId(),
                                served.health().census(),
                                partitions,
                                served.logs().traffic()),
                        metadata,
                        channels,
                        environment.clock());
        born.server().serveNodes(history.service(born.scans()));
        stop.add(
                Stage.LEAVE,
                "history",
                history.keep(
                        () -> knowledge.quorum().map(MetadataQuorum::coordination),
                        environment.faults()));
        return history;
    }

    private VoterChanges voterChanges() {
        return new VoterChanges(
                config.nodeId(),
                knowledge.raftAddress(),
                knowledge::quorum,
                new GrpcVoterWords(born.identity().clusterId(), channels, knowledge.neighbours()),
                knowledge.loop(),
                environment.clock());
    }
}
