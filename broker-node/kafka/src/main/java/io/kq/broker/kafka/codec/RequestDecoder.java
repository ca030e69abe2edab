package io.kq.broker.kafka.codec;

import io.kq.kafka.shaded.common.message.RequestHeaderData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.requests.AbstractRequest;
import io.kq.runtime.Clock;
import io.netty.buffer.ByteBuf;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decodes one frame in two steps, so that the body of an unsupported or unauthenticated request is
 * never decoded. Bytes after the body are ignored, as Kafka ignores them.
 */
public final class RequestDecoder {

    /** The fields that all header versions in use begin with. */
    private static final short PLAIN_HEADER = 1;

    private static final short FLEXIBLE_HEADER = 2;

    private final BoundedReadable input;

    private short sentVersion;
    private @Nullable RemovedVersion removed;

    /**
     * The part of a request that does not depend on its API.
     *
     * @param apiKey may be unknown
     * @param version the one that the request is served as
     * @param clientId empty if the client sent none
     */
    public record Header(
            short apiKey,
            short version,
            int correlationId,
            String clientId,
            ResponseFormat response) {}

    /**
     * A decoder of {@code frame}, which stays the caller's.
     *
     * @param heapBytesMax bounds the estimated size of the decoded request
     */
    public RequestDecoder(ByteBuf frame, long heapBytesMax, Clock clock) {
        this.input = new BoundedReadable(frame.nioBuffer().slice(), heapBytesMax, clock);
    }

    /** The first step. */
    public Header header() throws MalformedRequestException {
        try {
            RequestHeaderData header = new RequestHeaderData(input, PLAIN_HEADER);
            input.forgetName();
            sentVersion = header.requestApiVersion();
            removed = RemovedVersion.of(header.requestApiKey(), sentVersion);
            return new Header(
                    header.requestApiKey(),
                    removed == null ? sentVersion : removed.servedAs(),
                    header.correlationId(),
                    Objects.requireNonNullElse(header.clientId(), ""),
                    new ResponseFormat(header.correlationId(), sentVersion, removed));
        } catch (RuntimeException e) {
            throw new MalformedRequestException("invalid request header", e);
        }
    }

    /** The second step, for a version that Kafka's classes know. */
    public AbstractRequest body(ApiKeys api, short version) throws MalformedRequestException {
        try {
            if (removed != null) {
                return removed.decode(input);
            }
            if (api.requestHeaderVersion(version) >= FLEXIBLE_HEADER) {
                skipTaggedFields();
            }
            input.checkKeysIfLarge(api, version);
            return AbstractRequest.parseRequest(api, version, input).request;
        } catch (RuntimeException e) {
            throw new MalformedRequestException(
                    "invalid " + api.name + " v" + (removed == null ? version : sentVersion), e);
        }
    }

    private void skipTaggedFields() {
        for (int left = input.readUnsignedVarint(); left > 0; left--) {
            input.readUnsignedVarint();
            input.readArray(input.readUnsignedVarint());
        }
    }

    /** The estimated heap of the decoded request, as far as it has been decoded. */
    public long heapBytes() {
        return input.heapBytes();
    }

    /** Whether the decoded request contains views of the frame, which must then outlive it. */
    public boolean sharesFrame() {
        return input.sharesFrame();
    }
}
