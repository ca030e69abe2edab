package io.kq.broker.kafka.group;

import io.kq.broker.request.group.PartitionOffset;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import io.kq.kafka.shaded.common.protocol.Errors;

/** Converts between the single-group form of OffsetFetch, up to version 7, and the batched one. */
final class SingleGroupFetch {

    private static final int FIRST_VERSION_WITH_GROUP_ERROR = 2;

    private SingleGroupFetch() {}

    static OffsetFetchRequestGroup request(OffsetFetchRequestData request) {
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(request.groupId());
        if (request.topics() == null) {
            return group.setTopics(null);
        }
        for (OffsetFetchRequestTopic topic : request.topics()) {
            group.topics()
                    .add(
                            new OffsetFetchRequestTopics()
                                    .setName(topic.name())
                                    .setPartitionIndexes(topic.partitionIndexes()));
        }
        return group;
    }

    static OffsetFetchResponseData response(
            OffsetFetchRequestData request, OffsetFetchResponseGroup group, short version) {
        OffsetFetchResponseData response =
                new OffsetFetchResponseData().setErrorCode(group.errorCode());
        if (group.errorCode() != Errors.NONE.code() && version < FIRST_VERSION_WITH_GROUP_ERROR) {
            request.topics()
                    .forEach(topic -> response.topics().add(failed(topic, group.errorCode())));
        }
        group.topics().forEach(topic -> response.topics().add(convert(topic)));
        return response;
    }

    private static OffsetFetchResponseTopic failed(OffsetFetchRequestTopic topic, short errorCode) {
        OffsetFetchResponseTopic result = new OffsetFetchResponseTopic().setName(topic.name());
        for (int index : topic.partitionIndexes()) {
            result.partitions()
                    .add(
                            new OffsetFetchResponsePartition()
                                    .setPartitionIndex(index)
                                    .setCommittedOffset(PartitionOffset.UNKNOWN)
                                    .setErrorCode(errorCode));
        }
        return result;
    }

    private static OffsetFetchResponseTopic convert(OffsetFetchResponseTopics topic) {
        OffsetFetchResponseTopic result = new OffsetFetchResponseTopic().setName(topic.name());
        for (OffsetFetchResponsePartitions partition : topic.partitions()) {
            result.partitions()
                    .add(
                            new OffsetFetchResponsePartition()
                                    .setPartitionIndex(partition.partitionIndex())
                                    .setCommittedOffset(partition.committedOffset())
                                    .setCommittedLeaderEpoch(partition.committedLeaderEpoch())
                                    .setMetadata(partition.metadata())
                                    .setErrorCode(partition.errorCode()));
        }
        return result;
    }
}
