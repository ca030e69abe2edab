package io.kq.broker;

import io.kq.broker.feature.StopSequence;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.TopicCreator;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.share.ShareHost;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.rpc.sharestate.GrpcShareNode;
import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.work.WorkKind;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Wires up the records of a node's share groups. */
final class NodeShares {

    private static final Duration CREATION_TIMEOUT = Duration.ofSeconds(5);

    private NodeShares() {}

    static ShareRequests start(
            NodeContext node,
            PartitionRegistry partitions,
            LogOperations logs,
            AdminOperations admin,
            GroupRequests groups,
            StopSequence stop) {
        ShareRequests requests =
                new ShareRequests(
                        new ShareHost(
                                node.nodeId(),
                                node.metadata(),
                                partitions,
                                logs,
                                topic -> create(topic, admin, node.clock()),
                                change -> configure(change, admin, node.clock()),
                                () -> controllerIndex(admin, node.clock()),
                                groups.share().starts(),
                                groupId ->
                                        groups.share()
                                                .membership()
                                                .starts(asNode(node.clock()), groupId),
                                groupId ->
                                        groups.share()
                                                .membership()
                                                .memberIds(asNode(node.clock()), groupId),
                                nodeId -> new GrpcShareNode(node.channels(), nodeId),
                                node.settings()::now,
                                node.stores(),
                                node.clock(),
                                RandomSource.secure()));

        groups.share().offsets().useProgress(requests.progress());
        admin.configs()
                .deadLetters()
                .useSources(groupId ->
                        groups.share().membership().topics(asNode(node.clock()), groupId));
        admin.configs().jobs().useRecorder(requests::recordHolds);
        groups.admin().useHolds(admin.configs().jobs());
        groups.share().offsets().useHolds(admin.configs().jobs());
        stop.add(StopSequence.Stage.REST, "share partitions", requests);
        node.work().register(WorkKind.SHARE_STATE, requests::oldestStateCall);
        return requests;
    }

    private static CompletableFuture<?> create(
            CreateTopic topic, AdminOperations admin, Clock clock) {
        RequestContext self = asNode(clock);
        return admin.creator()
                .create(self, new TopicCreator.Request(admin.changes().newRequestId(), topic));
    }

    private static CompletableFuture<?> configure(
            AlterTopicConfigs change, AdminOperations admin, Clock clock) {
        return admin.changes().submit(asNode(clock), admin.changes().newRequestId(), change);
    }

    /**
     * An empty change commits a no-op, which a deposed controller cannot. Controllers of earlier
     * releases respond to it too.
     */
    private static CompletableFuture<Long> controllerIndex(AdminOperations admin, Clock clock) {
        AlterBrokerConfigs nothing =
                new AlterBrokerConfigs(BrokerConfigChanged.ALL, Map.of(), false);
        return admin.changes()
                .submit(asNode(clock), admin.changes().newRequestId(), nothing)
                .thenApply(Applied::version);
    }

    private static RequestContext asNode(Clock clock) {
        return RequestContext.internal("share groups", clock).withTimeout(CREATION_TIMEOUT);
    }
}
