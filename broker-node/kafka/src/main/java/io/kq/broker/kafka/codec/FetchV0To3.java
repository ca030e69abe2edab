package io.kq.broker.kafka.codec;

import static io.kq.broker.kafka.codec.PlainFields.arrayLength;
import static io.kq.broker.kafka.codec.PlainFields.string;
import static io.kq.broker.kafka.codec.PlainFields.writeString;

import io.kq.broker.kafka.SliceRecords;
import io.kq.kafka.shaded.common.errors.UnsupportedVersionException;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchPartition;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchTopic;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.FetchResponseData.FetchableTopicResponse;
import io.kq.kafka.shaded.common.message.FetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.requests.FetchRequest;
import io.kq.protocol.OffsetsTopic;
import io.netty.buffer.ByteBuf;

/**
 * Serves Fetch v0 to v3 as v4, for the offsets topic only. Burrow sends them unless it is
 * configured for Kafka 0.11 or newer. They need the old message formats, which cannot hold the
 * headers and transactions of other topics.
 */
final class FetchV0To3 implements RemovedVersion {

    static final short SERVED_AS = 4;

    private static final int THROTTLE_VERSION = 1;
    private static final int TIMESTAMP_VERSION = 2;
    private static final int MAX_BYTES_VERSION = 3;

    /** Of the batches for one response, which are converted on the event loop. */
    private static final int READ_BYTES_MAX = 1 << 20;

    private final short version;

    FetchV0To3(short version) {
        this.version = version;
    }

    @Override
    public short servedAs() {
        return SERVED_AS;
    }

    @Override
    public FetchRequest decode(BoundedReadable input) {
        // The replica id, which has no effect.
        input.readInt();
        FetchRequestData request =
                new FetchRequestData().setMaxWaitMs(input.readInt()).setMinBytes(input.readInt());
        int bytesMax = version >= MAX_BYTES_VERSION ? input.readInt() : Integer.MAX_VALUE;
        request.setMaxBytes(Math.min(bytesMax, READ_BYTES_MAX));
        for (int topics = arrayLength(input); topics > 0; topics--) {
            request.topics().add(topic(input));
        }
        return new FetchRequest(request, SERVED_AS);
    }

    private static FetchTopic topic(BoundedReadable input) {
        FetchTopic topic = new FetchTopic().setTopic(string(input));
        if (!topic.topic().equals(OffsetsTopic.NAME)) {
            throw new UnsupportedVersionException(
                    "topics other than " + OffsetsTopic.NAME + " need v" + SERVED_AS + " or newer");
        }
        for (int left = arrayLength(input); left > 0; left--) {
            topic.partitions()
                    .add(
                            new FetchPartition()
                                    .setPartition(input.readInt())
                                    .setFetchOffset(input.readLong())
                                    .setPartitionMaxBytes(input.readInt()));
        }
        return topic;
    }

    @Override
    public void encode(ApiMessage response, ByteBuf output) {
        FetchResponseData fetched = (FetchResponseData) response;
        if (version >= THROTTLE_VERSION) {
            output.writeInt(fetched.throttleTimeMs());
        }
        output.writeInt(fetched.responses().size());
        for (FetchableTopicResponse topic : fetched.responses()) {
            writeString(topic.topic(), output);
            output.writeInt(topic.partitions().size());
            topic.partitions().forEach(partition -> write(partition, output));
        }
    }

    private void write(PartitionData partition, ByteBuf output) {
        output.writeInt(partition.partitionIndex())
                .writeShort(partition.errorCode())
                .writeLong(partition.highWatermark());
        int sizeIndex = output.writerIndex();
        output.writeInt(0);
        if (partition.records() instanceof SliceRecords records) {
            MessageSets.write(records.slice(), version >= TIMESTAMP_VERSION, output);
        }
        output.setInt(sizeIndex, output.writerIndex() - sizeIndex - Integer.BYTES);
    }
}
