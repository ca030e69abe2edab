package io.kq.broker;

import io.kq.broker.admin.CatchUp;
import io.kq.broker.admin.HostedPartitions;
import io.kq.broker.admin.MeterSources;
import io.kq.broker.admin.NodeMetrics;
import io.kq.broker.capacity.Store;
import io.kq.broker.census.PartitionCensus;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.feature.FeatureHost;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.NodeRequests;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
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
import io.kq.broker.rpc.GrpcServices;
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
import io.kq.metadata.image.ProducerIdRange;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.work.PendingRequests;
import io.kq.runtime.work.WorkKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a node serves: the other half of the composition root. */
record NodeServices(
        NodeContext node,
        NodeBootstrap bootstrap,
        NodeMetadata nodeMetadata,
        NodeStorage storage,
        PartitionRegistry partitions,
        BrokerLifecycle lifecycle,
        StopSequence stop) {

    /** Of the memory for requests, commits that wait for coordinators may have this part. */
    private static final int GROUPS_PART = 4;

    /** What is looked at from outside. */
    record Served(
            LogService logs,
            NodeAccess access,
            LocalHealth health,
            NodeRequests requests,
            NodeHistory history,
            NodeFeature features) {}

    /** Builds the request layer, starts the features on it, and serves both protocols. */
    Served serve(NodeTiering tiering, Set<Feature> wanted, NodeHealth readiness) {
        MetadataSource metadata = node.metadata();
        QuorumDescriber describer =
                new QuorumDescriber(metadata, node.quorum(), node.config().quorum().peers());
        QuorumView quorum = new QuorumView(describer);
        MetadataWatch watch = metadataWatch(quorum);
        ImageWaits waits = new ImageWaits(metadata, node.timers());
        stop.add(Stage.LEAVE, "image waits", waits);

        AdminOperations admin = NodeAdmin.start(node, describer, waits, storage, partitions);
        NodeStores.start(node, storage);
        Balancer balancer = NodeBalancer.start(node, storage, partitions, stop);
        GroupRequests groups = NodeGroups.start(node, partitions, admin.catalog(), stop);
        admin.deletedTopics().usePositions(NodeGroups.positions(node, groups));
        NodeTransactions transactions = NodeTransactions.of(node, groups);
        LogOperations logOperations = logOperations(transactions);
        ShareRequests shares =
                NodeShares.start(node, partitions, logOperations, admin, groups, stop);
        LogService logs = logService(logOperations);
        NodeAccess access = new NodeAccess(node, bootstrap.sockets().ports(), logs.traffic(), stop);
        NodeRequests requests =
                new NodeRequests(
                        access.policy(),
                        logOperations,
                        admin,
                        groups,
                        shares,
                        transactions.requests(),
                        SecurityAdmin.of(metadata, admin.changes(), node.config().access()));

        PartitionCensus census = new PartitionCensus(node.nodeId(), metadata::image);
        LocalTraffic traffic = new LocalTraffic(node.nodeId(), census, partitions, logs.traffic());
        NodeHistory history = new NodeHistory(traffic, metadata, node.channels(), node.clock());
        NodeKafka kafka = new NodeKafka(node);
        NodeFeature features =
                logFeature(logs, logOperations)
                        .withHealth(kafka::addFindings)
                        .plus(groupFeature(requests))
                        .plus(transactionFeature(requests))
                        .plus(securityFeature(requests).withHealth(access::addFindings))
                        .plus(
                                NodeProgress.feature(
                                        node, bootstrap.sockets(), partitions, lifecycle))
                        .plus(NodeDisks.start(node, bootstrap, lifecycle, readiness, storage, stop))
                        .plus(adminFeature(requests, balancer))
                        .plus(NodeQueues.feature(node, groups, shares, logOperations, stop))
                        .plus(tiering.feature(metadata, storage, partitions))
                        .plus(NodeIntegrity.start(node, storage.store(), partitions, stop))
                        .plus(NodeHolds.feature(node, storage, partitions.holds()))
                        .plus(historyFeature(history))
                        .plus(NodeClients.feature(node, access.policy().clients()))
                        .plus(Feature.start(wanted, host(requests, tiering, history, access)));
        LocalHealth health = localHealth(census, balancer, features);
        GrpcServices surveys =
                new GrpcServices(
                        List.of(
                                replicaService(requests, tiering.state(partitions)),
                                clusterService(quorum, watch, waits, admin, health)),
                        List.of(new NodeHealthService(health, node.scans())));

        open(features.plus(NodeFeature.serving(surveys, List.of())), access, kafka);
        return new Served(logs, access, health, requests, history, features);
    }

    private FeatureHost host(
            NodeRequests requests, NodeTiering tiering, NodeHistory history, NodeAccess access) {
        return new FeatureHost(
                node.nodeId(),
                Version.text(),
                node.config().dataDirectories(),
                node.settings(),
                node.environment(),
                node.metadata(),
                node.quorum(),
                partitions,
                tiering.remote().map(configured -> tiering.tiering()),
                node.stores().sharedHeap(),
                requests,
                node.controller(),
                node.channels(),
                node.server()::inner,
                history.reader(),
                access.http(
                        node.config().settings(),
                        bootstrap.http().limits(),
                        lifecycle::hasCaughtUp),
                stop);
    }

    private void open(NodeFeature features, NodeAccess access, NodeKafka kafka) {
        for (NodeFeature.BoundedStore bounded : features.stores()) {
            node.stores().register(bounded.store(), bounded.usage(), bounded.total());
        }
        node.server()
                .serve(
                        features.grpc(),
                        new StartupGate(lifecycle::hasCaughtUp, node.clock()),
                        access.grpcQuotas().behind(access.grpcClients().gate()));
        KafkaAuthenticator login = access.kafkaAuthenticator();
        kafka.serve(List.of(login.handlers(), features.kafka()), login, lifecycle, stop);
    }

    /** For metrics and the consoles of all nodes, also where this one has none. */
    private NodeFeature historyFeature(NodeHistory history) {
        return NodeFeature.serving(
                new GrpcServices(List.of(), List.of(history.service(node.scans()))), List.of());
    }

    private NodeFeature logFeature(LogService logs, LogOperations operations) {
        return NodeFeature.serving(
                new GrpcServices(
                        List.of(logs, trafficService(logs)), List.of(replicationService())),
                LogApis.handlers(operations, node.stores()));
    }

    private NodeFeature groupFeature(NodeRequests requests) {
        GroupRequests groups = requests.groups();
        PendingRequests commits = new PendingRequests(node.clock());
        node.work().register(WorkKind.REQUEST, commits::oldest);
        return NodeFeature.serving(
                new GrpcServices(
                        List.of(GroupService.of(groups, node.channels(), groupBudget(), commits)),
                        List.of()),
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

    private NodeFeature adminFeature(NodeRequests requests, Balancer balancer) {
        MetadataSource metadata = node.metadata();
        AdminOperations admin = requests.admin();
        return NodeFeature.serving(
                new GrpcServices(
                        List.of(
                                new TopicService(metadata, admin),
                                new PartitionService(metadata, admin),
                                NodeBalancer.service(balancer, admin),
                                new ConfigService(admin),
                                new UpgradeService(admin.cluster())),
                        List.of(
                                new VoterService(nodeMetadata.member()),
                                new ControllerService(nodeMetadata::quorum),
                                new ReachabilityService(node.channels()),
                                feedService(),
                                new StorageService(storage, partitions, lifecycle::brokerEpoch))),
                AdminApis.handlers(
                        node.nodeId(),
                        metadata,
                        admin,
                        lifecycle::failoverSettled,
                        node.environment().memory()));
    }

    private TrafficService trafficService(LogService logs) {
        return new TrafficService(
                node.nodeId(), node.metadata(), logs.traffic(), node.channels(), node.clock());
    }

    private MetadataFeedService feedService() {
        return new MetadataFeedService(() -> nodeMetadata.quorum().map(MetadataQuorum::feed));
    }

    private MetadataWatch metadataWatch(QuorumView quorum) {
        EventLoop loop = EventLoop.start("kq-watch", node.environment().faults());
        stop.add(Stage.LOOPS, "watch loop", loop);
        MetadataWatch watch =
                new MetadataWatch(
                        node.metadata(), quorum, lifecycle::isOutOfTouch, loop, node.clock());
        stop.add(Stage.LEAVE, "watch", watch);
        node.stores().register(Store.METADATA_WATCHES, watch::usage);
        return watch;
    }

    private ReplicaService replicaService(NodeRequests requests, Optional<TieredStorage> tiered) {
        int nodeId = node.nodeId();
        return new ReplicaService(
                nodeId,
                node.metadata(),
                requests.admin().cluster(),
                requests.log().producers(),
                new Forwarder(nodeId, node.channels()),
                tiered,
                partitions.holds());
    }

    private LocalHealth localHealth(
            PartitionCensus census, Balancer balancer, NodeFeature features) {
        return new LocalHealth(
                node.nodeId(),
                node.metadata(),
                nodeMetadata::quorum,
                lifecycle::isOutOfTouch,
                storage::directories,
                partitions::conditionOf,
                CodecProbe.brokenCodecs(),
                census,
                node.stores(),
                balancer::stalledMoves,
                node.config().access().listeners().needingUsers(),
                features.health());
    }

    private ClusterService clusterService(
            QuorumView quorum,
            MetadataWatch watch,
            ImageWaits waits,
            AdminOperations admin,
            LocalHealth health) {
        Clock clock = node.clock();
        DiskSurvey disks = new DiskSurvey(node.nodeId(), storage, node.channels());
        return new ClusterService(
                new ClusterPicture(
                        node.nodeId(), node.metadata(), quorum, health.outOfTouch(), clock),
                health.census(),
                watch,
                disks,
                new HealthSurvey(health, node.channels(), node.scans(), node.timers(), clock),
                admin,
                new VoterCalls(
                        voterChanges(), node.controller(), quorum, waits, disks, admin.cluster()));
    }

    private LogOperations logOperations(NodeTransactions transactions) {

        ProducerIds producerIds =
                new ControllerProducerIds(
                        node.controller(),
                        lifecycle::brokerEpoch,
                        () -> ProducerIdRange.lowest(node.metadata().image()));
        partitions
                .readRouting()
                .setRackAware(
                        node.config().settings().get(NodeKeys.REPLICA_SELECTOR).equals("rack"));
        LogOperations operations =
                new LogOperations(
                        partitions,
                        node.metadata(),
                        producerIds,
                        transactions.router(),
                        node.environment().memory(),
                        node.clock());
        transactions.connect(node, nodeMetadata.transactions(), operations, producerIds, stop);
        stop.add(Stage.REST, "log operations", operations);
        return operations;
    }

    private LogService logService(LogOperations operations) {
        LogService logs =
                new LogService(
                        operations,
                        node.channels(),
                        LogServiceConfig.of(
                                node.nodeId(),
                                node.config().serving().forwards(),
                                node.config().serving().inflightBytesMax()),
                        node.clock());
        node.settings().follow(now -> logs.boundInflight(now.get(NodeKeys.MAX_INFLIGHT_BYTES)));
        node.stores().register(Store.FETCH_STREAMS, logs::fetchStreamUsage);
        node.work().register(WorkKind.REQUEST, logs::oldestBatch);
        node.work().register(WorkKind.READ, operations.reads()::oldestRead);
        return logs;
    }

    private InflightBudget groupBudget() {
        long connectionMax = GroupService.CONNECTION_BYTES_MAX;
        InflightBudget budget =
                new InflightBudget(
                        node.config().serving().inflightBytesMax() / GROUPS_PART, connectionMax);
        node.settings()
                .follow(now ->
                        budget.bound(
                                now.get(NodeKeys.MAX_INFLIGHT_BYTES) / GROUPS_PART, connectionMax));
        return budget;
    }

    private ReplicationService replicationService() {
        ReplicationService replication =
                new ReplicationService(
                        partitions, NodeBalancer.catchUpThrottle(node, partitions, stop));
        stop.add(Stage.REST, "replication service", replication);
        return replication;
    }

    /** Lets others look at the node. */
    void watch(Served served, NodeHealth health) {

        NodeHistory history = served.history();
        stop.add(
                Stage.LEAVE,
                "history",
                history.keep(node::coordination, node.environment().faults()));
        MeterSources sources =
                new MeterSources(
                        node.nodeId(),
                        Version.text(),
                        node.clock(),
                        node.metadata(),
                        served.health().census(),
                        () -> nodeMetadata.quorum().map(MetadataQuorum::status),
                        () -> nodeMetadata.quorum().map(MetadataQuorum::syncSeconds).orElse(0.0),
                        node::coordination,
                        HostedPartitions.of(partitions),
                        history.remembered()::lag,
                        storage::directories,
                        node.server().calls(),
                        node.server().connections(),
                        bootstrap.sockets().tls().map(tls -> tls::status),
                        served.logs().traffic(),
                        served.access().record(),
                        served.health()::assess,
                        node.stores(),
                        served.health().outOfTouch(),
                        served.features().meters());
        NodeMetrics metrics =
                new NodeMetrics(
                        sources,
                        node.config().settings().get(NodeKeys.METRICS_TOPIC_LABELS_MAX),
                        node.config().settings().get(NodeKeys.METRICS_KAFKA_NAMES));
        metrics.subscriptions().forEach(one -> stop.add(Stage.LEAVE, "metrics", one));

        CatchUp catchUp = new CatchUp(node.nodeId(), served.health().census());
        health.awaitStartup(
                () -> served.health().readinessBlocker().or(catchUp::missing),
                node.scans(),
                node.timers());
        bootstrap.http().admin().ifPresent(port -> port.show(metrics, health::notReady));
        served.features().sites().forEach(bootstrap.http()::serve);
    }

    private VoterChanges voterChanges() {
        return new VoterChanges(
                node.nodeId(),
                nodeMetadata.raftAddress(),
                nodeMetadata::quorum,
                new GrpcVoterWords(
                        bootstrap.identity().clusterId(),
                        node.channels(),
                        nodeMetadata.neighbours()),
                nodeMetadata.loop(),
                node.clock());
    }
}
