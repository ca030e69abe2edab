package io.kq.broker.kafka.codec;

import static io.kq.broker.kafka.codec.PlainFields.arrayLength;
import static io.kq.broker.kafka.codec.PlainFields.string;
import static io.kq.broker.kafka.codec.PlainFields.writeString;

import io.kq.kafka.shaded.common.IsolationLevel;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.kq.kafka.shaded.common.message.ListOffsetsResponseData;
import io.kq.kafka.shaded.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import io.kq.kafka.shaded.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.requests.ListOffsetsRequest;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Serves ListOffsets v0, which Burrow sends whatever it is configured for, as v1. A v0 result is a
 * list of up to {@code max_num_offsets} offsets. Kafka 3 fills it with segment boundaries; kq does
 * not expose those, and lists the one offset that the lookup found.
 */
final class ListOffsetsV0 implements RemovedVersion {

    private static final short SERVED_AS = 1;

    /** By a lookup's position in the request, which its result has in the response. */
    private final BitSet wantsOffset = new BitSet();

    @Override
    public short servedAs() {
        return SERVED_AS;
    }

    @Override
    public ListOffsetsRequest decode(BoundedReadable input) {
        // The replica id, which has no effect.
        input.readInt();
        List<ListOffsetsTopic> topics = new ArrayList<>();
        int position = 0;
        for (int topicsLeft = arrayLength(input); topicsLeft > 0; topicsLeft--) {
            ListOffsetsTopic topic = new ListOffsetsTopic().setName(string(input));
            for (int left = arrayLength(input); left > 0; left--) {
                topic.partitions()
                        .add(
                                new ListOffsetsPartition()
                                        .setPartitionIndex(input.readInt())
                                        .setTimestamp(input.readLong()));
                wantsOffset.set(position++, input.readInt() > 0);
            }
            topics.add(topic);
        }
        return ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(topics)
                .build(SERVED_AS);
    }

    @Override
    public void encode(ApiMessage response, ByteBuf output) {
        List<ListOffsetsTopicResponse> topics = ((ListOffsetsResponseData) response).topics();
        output.writeInt(topics.size());
        int position = 0;
        for (ListOffsetsTopicResponse topic : topics) {
            writeString(topic.name(), output);
            output.writeInt(topic.partitions().size());
            for (ListOffsetsPartitionResponse result : topic.partitions()) {
                output.writeInt(result.partitionIndex()).writeShort(result.errorCode());
                if (wantsOffset.get(position++) && result.offset() >= 0) {
                    output.writeInt(1).writeLong(result.offset());
                } else {
                    output.writeInt(0);
                }
            }
        }
    }
}
