package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.admin.ClusterAdmin;
import io.kq.broker.request.admin.QuorumDescription;
import io.kq.kafka.shaded.common.message.DescribeQuorumRequestData;
import io.kq.kafka.shaded.common.message.DescribeQuorumResponseData;
import io.kq.kafka.shaded.common.message.DescribeQuorumResponseData.Listener;
import io.kq.kafka.shaded.common.message.DescribeQuorumResponseData.Node;
import io.kq.kafka.shaded.common.message.DescribeQuorumResponseData.PartitionData;
import io.kq.kafka.shaded.common.message.DescribeQuorumResponseData.ReplicaState;
import io.kq.kafka.shaded.common.message.DescribeQuorumResponseData.TopicData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * DescribeQuorum: the metadata quorum as Kafka's metadata partition. The Raft term is its leader
 * epoch, and log indexes are its offsets.
 */
final class DescribeQuorumHandler implements ApiHandler<DescribeQuorumRequestData> {

    private static final String METADATA_TOPIC = "__cluster_metadata";
    private static final String LISTENER_NAME = "METADATA";
    private static final int FIRST_WITH_NODES = 2;

    private final ClusterAdmin cluster;

    DescribeQuorumHandler(ClusterAdmin cluster) {
        this.cluster = cluster;
    }

    @Override
    public ServedApi<DescribeQuorumRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_QUORUM,
                DescribeQuorumRequestData.class,
                0,
                2,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeQuorumRequestData> request) {
        if (!isForMetadataPartition(request.body())) {
            throw new RejectedException(
                    ErrorCode.PARTITION_NOT_FOUND,
                    "The only quorum is that of " + METADATA_TOPIC + "-0.");
        }
        return cluster.describeQuorum(request.context())
                .thenApply(quorum ->
                        Reply.of(response(quorum, request.version() >= FIRST_WITH_NODES)));
    }

    private static boolean isForMetadataPartition(DescribeQuorumRequestData request) {
        if (request.topics().size() != 1) {
            return false;
        }
        DescribeQuorumRequestData.TopicData topic = request.topics().get(0);
        return topic.topicName().equals(METADATA_TOPIC)
                && topic.partitions().size() == 1
                && topic.partitions().get(0).partitionIndex() == 0;
    }

    private static DescribeQuorumResponseData response(
            QuorumDescription quorum, boolean withNodes) {
        long highWatermark = quorum.committedIndex() + 1;
        PartitionData partition =
                new PartitionData()
                        .setErrorMessage(null)
                        .setLeaderId(quorum.leaderId())
                        .setLeaderEpoch((int) Math.min(quorum.term(), Integer.MAX_VALUE))
                        .setHighWatermark(highWatermark);
        DescribeQuorumResponseData response =
                new DescribeQuorumResponseData().setErrorMessage(null);
        for (QuorumDescription.Voter voter : quorum.voters()) {
            ReplicaState state =
                    new ReplicaState()
                            .setReplicaId(voter.id())
                            .setLogEndOffset(voter.lag() < 0 ? -1 : highWatermark - voter.lag());
            if (withNodes) {
                voter.directoryId()
                        .ifPresent(id -> state.setReplicaDirectoryId(AdminRequests.uuid(id)));
                response.nodes().add(node(voter));
            }
            partition.currentVoters().add(state);
        }
        return response.setTopics(
                List.of(
                        new TopicData()
                                .setTopicName(METADATA_TOPIC)
                                .setPartitions(List.of(partition))));
    }

    private static Node node(QuorumDescription.Voter voter) {
        int colon = voter.address().lastIndexOf(':');
        Node node = new Node().setNodeId(voter.id());
        node.listeners()
                .add(
                        new Listener()
                                .setName(LISTENER_NAME)
                                .setHost(voter.address().substring(0, colon))
                                .setPort(Integer.parseInt(voter.address().substring(colon + 1))));
        return node;
    }
}
