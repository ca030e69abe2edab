package io.kq.broker.rpc.admin;

import io.kq.broker.rpc.UuidBytes;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.CoordinationImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.rpc.TopicConfigsCodec;
import io.kq.v1.Broker;
import io.kq.v1.BrokerState;
import io.kq.v1.Endpoint;
import io.kq.v1.GroupCoordinators;
import io.kq.v1.Partition;
import io.kq.v1.PartitionSummary;
import io.kq.v1.Topic;

/** The image as the public API shows it. */
final class ImageCodec {

    private ImageCodec() {}

    static Topic topic(TopicImage topic, MetadataImage image) {
        Topic.Builder proto = withoutPartitions(topic);
        for (int i = 0; i < topic.partitions().size(); i++) {
            proto.addPartitions(partition(i, topic.partitions().get(i), image));
        }
        return proto.build();
    }

    /** The topic with counts in place of its partitions. */
    static Topic summary(TopicImage topic) {
        int offline = 0;
        int underReplicated = 0;
        int reassigning = 0;
        for (PartitionImage partition : topic.partitions()) {
            offline += partition.hasLeader() ? 0 : 1;
            boolean allInSync = partition.isr().size() == partition.replicas().size();
            underReplicated += !allInSync && partition.isUnderReplicated() ? 1 : 0;
            reassigning += partition.isReassigning() ? 1 : 0;
        }
        return withoutPartitions(topic)
                .setPartitionSummary(
                        PartitionSummary.newBuilder()
                                .setPartitionCount(topic.partitions().size())
                                .setOfflineCount(offline)
                                .setUnderReplicatedCount(underReplicated)
                                .setReassigningCount(reassigning))
                .build();
    }

    private static Topic.Builder withoutPartitions(TopicImage topic) {
        Topic.Builder proto =
                Topic.newBuilder()
                        .setName(topic.name())
                        .setTopicId(UuidBytes.of(topic.id()))
                        .setReplicationFactor(topic.replicationFactor())
                        .setInternal(topic.internal())
                        .setMinInsyncReplicas(topic.minIsr())
                        .setDefaultMinInsyncReplicas(topic.defaultMinIsr())
                        .setCreatedAtMs(topic.createdAtMillis());
        TopicConfigsCodec.write(topic.configs(), proto);
        return proto;
    }

    /** Clients use the first endpoint, so that of their {@code listener} comes first. */
    static Broker broker(BrokerImage broker, String listener) {
        Broker.Builder proto =
                Broker.newBuilder()
                        .setId(broker.id())
                        .setRack(broker.rack())
                        .setState(state(broker))
                        .setBrokerEpoch(broker.brokerEpoch())
                        .setVersion(broker.version())
                        .setStateSinceMs(broker.stateSinceMillis())
                        .setControllerOnly(broker.controllerOnly());
        for (BrokerImage.Endpoint endpoint : broker.endpoints()) {
            int position = endpoint.listener().equals(listener) ? 0 : proto.getEndpointsCount();
            proto.addEndpoints(
                    position,
                    Endpoint.newBuilder()
                            .setListener(endpoint.listener())
                            .setHost(endpoint.host())
                            .setPort(endpoint.port())
                            .setProtocol(endpoint.protocol()));
        }
        return proto.build();
    }

    private static BrokerState state(BrokerImage broker) {
        if (broker.fenced()) {
            return BrokerState.BROKER_STATE_FENCED;
        }
        return broker.shuttingDown()
                ? BrokerState.BROKER_STATE_DRAINING
                : BrokerState.BROKER_STATE_UP;
    }

    private static Partition partition(int index, PartitionImage partition, MetadataImage image) {
        Partition.Builder proto =
                Partition.newBuilder()
                        .setIndex(index)
                        .setLeaderId(partition.leader())
                        .setLeaderEpoch(partition.leaderEpoch())
                        .setPartitionEpoch(partition.partitionEpoch())
                        .addAllReplicaIds(partition.replicas())
                        .addAllIsrIds(partition.isr())
                        .addAllElrIds(partition.elr())
                        .addAllAddingIds(partition.adding())
                        .addAllRemovingIds(partition.removing());
        for (int replica : partition.replicas()) {
            if (!image.isUp(replica)) {
                proto.addOfflineIds(replica);
            }
        }
        return proto.build();
    }

    /** Who coordinates consumer groups, by shard. */
    static GroupCoordinators coordinators(MetadataImage image) {
        GroupCoordinators.Builder coordinators = GroupCoordinators.newBuilder();
        for (int shard = 0; shard < image.cluster().coordinationShardCount(); shard++) {
            coordinators.addNodeIds(
                    image.coordination()
                            .coordinator(shard)
                            .map(CoordinationImage.Coordinator::nodeId)
                            .orElse(-1));
        }
        return coordinators.build();
    }
}
