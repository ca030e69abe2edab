package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.codec.MalformedRequestException;
import io.kq.broker.kafka.codec.RequestDecoder;
import io.kq.broker.kafka.connection.MemoryPool.Demand;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.requests.AbstractRequest;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a connection's requests within the held memory. Only decoding tells how much a request
 * needs, so one that outgrows its reservation is dropped and decoded again with a larger one. It
 * holds nothing but its frame while it waits. Event loop only.
 */
final class BodyDecoder {

    /** For the first attempt, which has no reservation. An event loop makes one at a time. */
    private static final long FIRST_ATTEMPT_BYTES = 1 << 20;

    private static final int GROWTH_FACTOR = 4;

    private final ServerContext server;
    private final Reservation reservation;

    /**
     * A decoded request.
     *
     * @param sharesFrame it contains views of its frame
     * @param heldBytes for the caller to release
     */
    record Body(AbstractRequest request, boolean sharesFrame, long heldBytes) {}

    BodyDecoder(ServerContext server, Reservation reservation) {
        this.server = server;
        this.reservation = reservation;
    }

    /** A decoder for the next attempt at {@code frame}. */
    RequestDecoder open(ByteBuf frame) {
        return new RequestDecoder(frame, attemptBytes(), server.clock());
    }

    private long attemptBytes() {
        return Math.min(
                server.limits().decodedBytesMax(),
                Math.max(FIRST_ATTEMPT_BYTES, reservation.bytes()));
    }

    /**
     * Makes an attempt.
     *
     * @param decoder from {@link #open}, after it has read the header
     * @return null if another attempt is needed, as soon as {@link #waitsForMemory} is false
     */
    @Nullable Body attempt(RequestDecoder decoder, ApiKeys api, short version)
            throws MalformedRequestException {
        long limit = attemptBytes();
        long limitMax = server.limits().decodedBytesMax();
        AbstractRequest request;
        try {
            request = decoder.body(api, version);
        } catch (MalformedRequestException e) {
            if (!e.exceedsHeapLimit() || limit == limitMax) {
                throw e;
            }
            reserve(Math.min(limitMax, Math.max(decoder.heapBytes(), limit * GROWTH_FACTOR)));
            return null;
        }
        long heapBytes = decoder.heapBytes();
        long heldBytes = heapBytes <= RequestMemory.UNCOUNTED_BYTES ? 0 : heapBytes;
        if (heldBytes > reservation.bytes() && !reserve(heldBytes)) {
            return null;
        }
        reservation.handOver(heldBytes);
        return new Body(request, decoder.sharesFrame(), heldBytes);
    }

    private boolean reserve(long bytes) {
        reservation.clear();
        return reservation.grow(Demand.of(bytes));
    }

    boolean waitsForMemory() {
        return reservation.isWaiting();
    }

    /** No further attempt follows. */
    void clear() {
        reservation.clear();
    }
}
