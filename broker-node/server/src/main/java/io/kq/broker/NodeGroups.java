package io.kq.broker;

import io.kq.broker.config.GroupConfig;
import io.kq.broker.config.GroupKeys;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.LiveShareConfig;
import io.kq.broker.config.Settings;
import io.kq.broker.config.ShareGroupKeys;
import io.kq.broker.config.StreamsGroupKeys;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.offsets.OffsetsExport;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.request.admin.TopicCatalog;
import io.kq.broker.request.group.ClusterPositions;
import io.kq.broker.request.group.Coordinators;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.GroupSettings;
import io.kq.broker.request.group.LocalShards;
import io.kq.broker.request.group.TopicPositions;
import io.kq.broker.rpc.group.GrpcLogStarts;
import io.kq.broker.rpc.group.GrpcRemoteCoordinator;
import io.kq.broker.rpc.group.GrpcTopicPositions;
import io.kq.broker.rpc.group.ShareCoordinatorService;
import io.kq.broker.rpc.group.TopicPositionService;
import io.kq.broker.rpc.log.GrpcOffsetsLog;
import io.kq.broker.rpc.log.OffsetsTopicService;
import io.kq.broker.share.ShareGroupConfig;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.classic.JoinRequest;
import io.kq.metadata.heartbeat.MemberTiming;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Map;

/** Composes the group operations that a node's listeners share. */
final class NodeGroups {

    private static final int HEARTBEAT_AFTER_CHANGE_MILLIS = 100;

    private NodeGroups() {}

    /** The node's group operations. Also starts the export of their offsets. */
    static GroupRequests start(
            NodeContext node,
            PartitionRegistry partitions,
            TopicCatalog topics,
            StopSequence stop) {
        exportOffsets(node, partitions, stop);
        GroupRequests requests = requests(node, topics);
        node.server().serveNodesEarly(new ShareCoordinatorService(requests.share()));
        return requests;
    }

    /** The positions of all groups in a topic. Also serves those of this node's shards. */
    static TopicPositions positions(NodeContext node, GroupRequests requests) {
        GrpcRemoteCoordinator remote = new GrpcRemoteCoordinator(node.nodeId(), node.channels());
        ClusterPositions positions =
                new ClusterPositions(
                        requests,
                        (target, shard) -> new GrpcTopicPositions(remote, target, shard),
                        node.timers());
        node.server().serveNodesEarly(new TopicPositionService(positions, node.clock()));
        return positions;
    }

    /** The operations over this node's coordinators and, through its channels, the others'. */
    private static GroupRequests requests(NodeContext node, TopicCatalog topics) {
        MetadataSource metadata = node.metadata();
        Coordinators coordinators =
                new Coordinators(
                        node.nodeId(),
                        metadata::image,
                        LocalShards.of(metadata, node.quorum()),
                        new GrpcRemoteCoordinator(node.nodeId(), node.channels()),
                        node.config().serving().forwards(),
                        node.timers(),
                        node.clock());
        return GroupRequests.of(
                coordinators,
                new GrpcLogStarts(node.nodeId(), node.channels()),
                node.timers(),
                settings(node.settings(), metadata),
                topics::createInternal,
                node.environment().random(),
                node.clock());
    }

    private static GroupSettings settings(LiveSettings live, MetadataSource metadata) {
        Settings settings = live.started();
        return new GroupSettings(
                new JoinRequest.Settings(
                        Duration.ofMillis(settings.get(GroupKeys.INITIAL_REBALANCE_DELAY)),
                        settings.get(GroupKeys.MAX_SIZE)),
                settings.get(GroupKeys.MIN_SESSION_TIMEOUT),
                settings.get(GroupKeys.MAX_SESSION_TIMEOUT),
                () -> live.now().get(GroupKeys.CONSUMER_ENABLED),
                (groupId, intervalIsTimeout) ->
                        timing(
                                metadata.image().groupConfigs().of(groupId),
                                live.now(),
                                intervalIsTimeout),
                groupId -> shareSettings(metadata.image().groupConfigs().of(groupId), live.now()),
                groupId ->
                        StreamsGroupKeys.settings(
                                metadata.image().groupConfigs().of(groupId),
                                live.now(),
                                HEARTBEAT_AFTER_CHANGE_MILLIS));
    }

    private static ShareHeartbeat.Settings shareSettings(
            Map<String, String> configs, Settings settings) {
        ShareGroupConfig config = LiveShareConfig.parse(configs, settings);
        return new ShareHeartbeat.Settings(
                config.sessionTimeoutMillis(),
                config.heartbeatIntervalMillis(),
                settings.get(ShareGroupKeys.MAX_SIZE));
    }

    static MemberTiming timing(
            Map<String, String> configs, Settings settings, boolean intervalIsTimeout) {
        int interval =
                intervalIsTimeout
                        ? GroupConfig.heartbeatMillisAsTimeout(configs, settings)
                        : GroupConfig.heartbeatMillis(configs, settings);
        return new MemberTiming(
                GroupConfig.SESSION_TIMEOUT.number(configs, settings),
                intervalIsTimeout ? interval : HEARTBEAT_AFTER_CHANGE_MILLIS,
                interval,
                GroupConfig.ASSIGNMENT_INTERVAL.number(configs, settings),
                settings.find(GroupKeys.CONSUMER_OFFSET_RESET).orElse(false));
    }

    /** Starts to export this node's shards when the offsets topic exists. */
    private static void exportOffsets(
            NodeContext node, PartitionRegistry partitions, StopSequence stop) {
        MetadataSource metadata = node.metadata();
        OffsetsExport export =
                new OffsetsExport(
                        new OffsetsExport.Host(
                                node.nodeId(),
                                metadata,
                                LocalShards.of(metadata, node.quorum())::coordinator,
                                partitions,
                                nodeId -> new GrpcOffsetsLog(node.channels(), nodeId),
                                () ->
                                        EventLoop.start(
                                                "kq-offsets-topic", node.environment().faults()),
                                node.clock()));
        stop.add(Stage.LEAVE, "offsets export", export);
        stop.add(Stage.LEAVE, "offsets export's metadata", metadata.subscribe(export));
        node.server().serveNodesEarly(new OffsetsTopicService(export.led()));
    }
}
