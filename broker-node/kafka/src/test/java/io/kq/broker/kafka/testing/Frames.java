package io.kq.broker.kafka.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.kafka.shaded.common.message.RequestHeaderData;
import io.kq.kafka.shaded.common.message.ResponseHeaderData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.ByteBufferAccessor;
import io.kq.kafka.shaded.common.requests.RequestUtils;
import java.nio.ByteBuffer;

/** The client's side of the wire format, with Kafka's own serialization. */
public final class Frames {

    /** A decoded response. */
    public record Response<R>(int correlationId, R body) {}

    private Frames() {}

    /** A request with its header and length prefix. */
    public static byte[] request(ApiMessage body, int version, int correlationId, String clientId) {
        RequestHeaderData header =
                new RequestHeaderData()
                        .setRequestApiKey(body.apiKey())
                        .setRequestApiVersion((short) version)
                        .setCorrelationId(correlationId)
                        .setClientId(clientId);
        short headerVersion = ApiKeys.forId(body.apiKey()).requestHeaderVersion((short) version);
        ByteBuffer bytes = RequestUtils.serialize(header, headerVersion, body, (short) version);
        return ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                .putInt(bytes.remaining())
                .put(bytes)
                .array();
    }

    /** Any bytes with a length prefix. */
    public static byte[] prefixed(byte[] bytes) {
        return ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    /** Decodes a frame without its prefix, and checks that no byte is left over. */
    public static <R extends ApiMessage> Response<R> response(
            byte[] frame, int version, Class<R> type) {
        R body;
        try {
            body = type.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type + " is not a generated message", e);
        }
        ByteBufferAccessor input = new ByteBufferAccessor(ByteBuffer.wrap(frame));
        short headerVersion = ApiKeys.forId(body.apiKey()).responseHeaderVersion((short) version);
        ResponseHeaderData header = new ResponseHeaderData(input, headerVersion);
        body.read(input, (short) version);
        assertThat(input.remaining()).as("bytes after the response").isZero();
        return new Response<>(header.correlationId(), body);
    }
}
