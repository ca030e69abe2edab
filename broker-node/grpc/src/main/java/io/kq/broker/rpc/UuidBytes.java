package io.kq.broker.rpc;

import com.google.protobuf.ByteString;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.TopicIds;
import java.util.UUID;

/**
 * The ids in requests, in the encoding of {@link TopicIds}. A wrong length is the sender's error.
 */
public final class UuidBytes {

    private UuidBytes() {}

    public static ByteString of(UUID id) {
        return TopicIds.toBytes(id);
    }

    /**
     * Reads one.
     *
     * @param field the name for the error message
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static UUID parse(ByteString bytes, String field) {
        if (bytes.size() != TopicIds.SIZE_BYTES) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, field + " is not an id of 16 bytes");
        }
        return TopicIds.fromBytes(bytes);
    }
}
