package io.kq.broker.rpc.replica;

import io.kq.internal.v1.ReplicaData;
import io.kq.protocol.rpc.FrameBody;
import io.kq.protocol.rpc.OutgoingFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Packs what a follower is pushed into messages, in its order. One thread at a time. */
final class ReplicaMessages {

    /** Of a message with several parts: a quarter of the flow control window. */
    private static final int BYTES_MAX = 1 << 20;

    /**
     * With so much a message waits for no more: what a producer sent in one goes on in one, and is
     * acknowledged by one.
     */
    private static final int FULL_BYTES = BYTES_MAX / 8 * 7;

    private final Consumer<OutgoingFrame<ReplicaData>> send;
    private final List<OutgoingFrame.Part<ReplicaData>> parts = new ArrayList<>();
    private int partsBytes;

    ReplicaMessages(Consumer<OutgoingFrame<ReplicaData>> send) {
        this.send = send;
    }

    /** Owns {@code body} from now on, also if sending throws. */
    void add(ReplicaData head, @Nullable FrameBody body) {
        int bytes = head.getSerializedSize() + (body == null ? 0 : body.sizeBytes());
        try {
            if (partsBytes + bytes > BYTES_MAX) {
                flush();
            }
        } finally {
            parts.add(new OutgoingFrame.Part<>(head, body));
            partsBytes += bytes;
        }
        if (partsBytes >= FULL_BYTES) {
            flush();
        }
    }

    /** Sends what waits. */
    void flush() {
        if (!parts.isEmpty()) {
            send.accept(take());
        }
    }

    /** Closes what waits. */
    void discard() {
        take().close();
    }

    private OutgoingFrame<ReplicaData> take() {
        OutgoingFrame<ReplicaData> message = new OutgoingFrame<>(parts);
        parts.clear();
        partsBytes = 0;
        return message;
    }
}
