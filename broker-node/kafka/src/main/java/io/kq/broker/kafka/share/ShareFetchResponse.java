package io.kq.broker.kafka.share;

import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.SliceRecords;
import io.kq.broker.kafka.log.LeaderHints;
import io.kq.broker.partition.core.share.AcquiredRange;
import io.kq.broker.request.share.ShareFetchResult;
import io.kq.broker.share.ShareRead;
import io.kq.kafka.shaded.common.message.ShareFetchResponseData;
import io.kq.kafka.shaded.common.message.ShareFetchResponseData.AcquiredRecords;
import io.kq.kafka.shaded.common.message.ShareFetchResponseData.NodeEndpoint;
import io.kq.kafka.shaded.common.message.ShareFetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the response to one ShareFetch request. */
final class ShareFetchResponse {

    private final LeaderHints hints;
    private final ShareFetchResponseData response = new ShareFetchResponseData();
    private final Map<TopicIdPartition, PartitionData> partitions = new TreeMap<>();
    private final List<SliceRecords> slices = new ArrayList<>();

    /** The partitions that the request {@code named} are included even if they have nothing. */
    ShareFetchResponse(LeaderHints hints, List<TopicIdPartition> named) {
        this.hints = hints;
        named.forEach(this::partition);
    }

    private PartitionData partition(TopicIdPartition id) {
        PartitionData known = partitions.get(id);
        if (known != null) {
            return known;
        }
        ShareFetchableTopicResponse topic = response.responses().find(ShareFields.topicId(id));
        if (topic == null) {
            topic = new ShareFetchableTopicResponse().setTopicId(ShareFields.topicId(id));
            response.responses().add(topic);
        }
        PartitionData partition =
                new PartitionData()
                        .setPartitionIndex(id.partition())
                        .setRecords(MemoryRecords.EMPTY);
        topic.partitions().add(partition);
        partitions.put(id, partition);
        return partition;
    }

    /** Takes ownership of the slices. */
    Reply finish(
            ShareFetchResult fetched, Map<TopicIdPartition, RejectedException> acknowledgeErrors) {
        acknowledgeErrors.forEach((id, failure) ->
                partition(id)
                        .setAcknowledgeErrorCode(ShareFields.acknowledgeError(failure).code())
                        .setAcknowledgeErrorMessage(failure.getMessage()));
        fetched.reads().forEach(this::add);
        for (LeaderHints.Node node : hints.nodes()) {
            response.nodeEndpoints()
                    .add(
                            new NodeEndpoint()
                                    .setNodeId(node.id())
                                    .setHost(node.host())
                                    .setPort(node.port())
                                    .setRack(node.rack()));
        }
        response.setAcquisitionLockTimeoutMs((int) fetched.lockDuration().toMillis())
                .setThrottleTimeMs(
                        (int) Math.min(Integer.MAX_VALUE, fetched.throttle().toMillis()));
        return Reply.of(response, slices).throttled(fetched.throttle());
    }

    private void add(ShareRead read) {
        PartitionData partition = partition(read.partition());
        RejectedException failure = read.failure();
        if (failure != null) {
            Errors error = ShareFields.fetchError(failure);
            partition.setErrorCode(error.code()).setErrorMessage(failure.getMessage());
            LeaderHints.Hint hint = ShareFields.hint(hints, read.partition(), error);
            partition.currentLeader().setLeaderId(hint.nodeId()).setLeaderEpoch(hint.leaderEpoch());
            return;
        }
        SliceRecords records = new SliceRecords(read.slice());
        slices.add(records);
        partition.setRecords(records);
        for (AcquiredRange range : read.acquired()) {
            partition
                    .acquiredRecords()
                    .add(
                            new AcquiredRecords()
                                    .setFirstOffset(range.firstOffset())
                                    .setLastOffset(range.lastOffset())
                                    .setDeliveryCount((short) range.deliveryCount()));
        }
    }
}
