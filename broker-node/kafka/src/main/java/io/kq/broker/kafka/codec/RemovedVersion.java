package io.kq.broker.kafka.codec;

import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.requests.AbstractRequest;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Translates one request of a version that Kafka 4's classes lack, and its response. Handlers see
 * the oldest version that they serve. These versions are not advertised: they exist for clients
 * that never ask.
 */
sealed interface RemovedVersion permits FetchV0To3, ListOffsetsV0, OffsetCommitV1 {

    /** A translator for one request; null if the version needs none or has none. */
    static @Nullable RemovedVersion of(short apiKey, short version) {
        if (apiKey == ApiKeys.FETCH.id && version >= 0 && version < FetchV0To3.SERVED_AS) {
            return new FetchV0To3(version);
        }
        if (apiKey == ApiKeys.LIST_OFFSETS.id && version == 0) {
            return new ListOffsetsV0();
        }
        return apiKey == ApiKeys.OFFSET_COMMIT.id && version == 1 ? new OffsetCommitV1() : null;
    }

    /** The version that the handler sees. */
    short servedAs();

    AbstractRequest decode(BoundedReadable input);

    /** Writes the body of the handler's response, with copies of its log slices. */
    void encode(ApiMessage response, ByteBuf output);
}
