package io.kq.broker.kafka.codec;

import static io.kq.broker.kafka.codec.PlainFields.arrayLength;
import static io.kq.broker.kafka.codec.PlainFields.string;

import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.MessageUtil;
import io.kq.kafka.shaded.common.requests.OffsetCommitRequest;
import io.netty.buffer.ByteBuf;

/**
 * Decodes OffsetCommit v1 as v2, which has the same response. Kafka 4 has removed v1, but older
 * releases of Sarama, for Go, send it whatever the broker advertises.
 */
final class OffsetCommitV1 implements RemovedVersion {

    private static final short SERVED_AS = 2;

    @Override
    public short servedAs() {
        return SERVED_AS;
    }

    @Override
    public OffsetCommitRequest decode(BoundedReadable input) {
        OffsetCommitRequestData request =
                new OffsetCommitRequestData()
                        .setGroupId(string(input))
                        .setGenerationIdOrMemberEpoch(input.readInt())
                        .setMemberId(string(input));
        for (int topics = arrayLength(input); topics > 0; topics--) {
            OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic().setName(string(input));
            for (int partitions = arrayLength(input); partitions > 0; partitions--) {
                topic.partitions().add(partition(input));
            }
            request.topics().add(topic);
        }
        return new OffsetCommitRequest(request, SERVED_AS);
    }

    private static OffsetCommitRequestPartition partition(BoundedReadable input) {
        int index = input.readInt();
        long offset = input.readLong();
        // The commit's timestamp, which only served to expire single offsets.
        input.readLong();
        short metadataBytes = input.readShort();
        return new OffsetCommitRequestPartition()
                .setPartitionIndex(index)
                .setCommittedOffset(offset)
                .setCommittedMetadata(metadataBytes < 0 ? null : input.readString(metadataBytes));
    }

    @Override
    public void encode(ApiMessage response, ByteBuf output) {
        output.writeBytes(MessageUtil.toByteBufferAccessor(response, SERVED_AS).buffer());
    }
}
