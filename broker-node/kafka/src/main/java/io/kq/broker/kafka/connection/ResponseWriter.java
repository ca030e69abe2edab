package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.codec.EncodedResponse;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;

/** Writes a connection's responses in order, no faster than the client reads them. Event loop. */
final class ResponseWriter {

    private final Channel channel;
    private final boolean plaintext;
    private final RequestMemory.Account memory;
    private final Runnable progress;

    /** Responses with parts that the channel has not been given. */
    private final Queue<EncodedResponse> queue = new ArrayDeque<>();

    /** Of the responses that have not completely reached the socket. Each holds some. */
    private long unsentBytes;

    /** The part of the memory account that stands for them. */
    private long chargedBytes;

    /**
     * A writer with nothing to write.
     *
     * @param progress told when a part has reached the socket
     */
    ResponseWriter(
            Channel channel, boolean plaintext, RequestMemory.Account memory, Runnable progress) {
        this.channel = channel;
        this.plaintext = plaintext;
        this.memory = memory;
        this.progress = progress;
    }

    /** Takes ownership of a response. */
    void add(EncodedResponse response) {
        unsentBytes += response.heldBytes();
        queue.add(response);
    }

    boolean isIdle() {
        return unsentBytes == 0;
    }

    /** Writes until the socket is full. Only what remains then is charged to the account. */
    void write() throws CloseException {
        if (!channel.isActive()) {
            clear();
            return;
        }
        while (!queue.isEmpty() && channel.isWritable()) {
            while (!queue.isEmpty() && channel.isWritable()) {
                writePart(queue.element());
            }
            channel.flush();
        }
        if (unsentBytes > Math.max(chargedBytes, RequestMemory.UNCOUNTED_BYTES)) {
            if (!memory.tryHold(unsentBytes - chargedBytes)) {
                throw new CloseException(
                        CloseReason.OVERLOADED,
                        "no memory for a response of " + unsentBytes + " bytes that is not read");
            }
            chargedBytes = unsentBytes;
        }
    }

    private void writePart(EncodedResponse response) throws CloseException {
        Object part;
        try {
            part = response.nextPart(plaintext);
        } catch (IOException e) {
            throw new CloseException(CloseReason.REQUEST_FAILED, "cannot read the log: " + e);
        }
        boolean last = !response.hasNextPart();
        if (last) {
            queue.remove();
        }
        var _ =
                channel.write(part)
                        .addListener(result -> {
                            if (last) {
                                release(response);
                            }
                            written(result);
                        });
    }

    private void written(Future<?> result) {
        if (!result.isSuccess()) {
            channel.pipeline().fireExceptionCaught(result.cause());
        }
        progress.run();
    }

    private void release(EncodedResponse response) {
        unsentBytes -= response.heldBytes();
        response.close();
        if (chargedBytes > unsentBytes) {
            memory.held().release(chargedBytes - unsentBytes);
            chargedBytes = unsentBytes;
        }
    }

    /** A closed channel reads no part again, so the slices behind the parts may be closed. */
    private void clear() {
        while (!queue.isEmpty()) {
            release(queue.remove());
        }
    }
}
