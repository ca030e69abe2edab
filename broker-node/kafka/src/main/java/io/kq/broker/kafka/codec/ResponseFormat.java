package io.kq.broker.kafka.codec;

import io.kq.broker.kafka.SliceRecords;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the client of one request expects its response. It does not refer to the request's frame. */
public final class ResponseFormat {

    private final int correlationId;
    private final short version;
    private final @Nullable RemovedVersion removed;

    ResponseFormat(int correlationId, short version, @Nullable RemovedVersion removed) {
        this.correlationId = correlationId;
        this.version = version;
        this.removed = removed;
    }

    /** The version that the client sent. */
    public short version() {
        return version;
    }

    /** As {@link EncodedResponse#of}, for a body of the version that the request is served as. */
    public EncodedResponse encode(
            ByteBufAllocator allocator, ApiMessage body, List<SliceRecords> records) {
        return removed == null
                ? EncodedResponse.of(allocator, correlationId, version, body, records)
                : EncodedResponse.translated(allocator, correlationId, removed, body, records);
    }
}
