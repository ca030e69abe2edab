package io.kq.client.batch;

import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.List;

/** Port to one node's produce stream; made by the rpc room. On the client's loop. */
public interface ProduceLink {

    /** Whether the transport takes more now; {@link Listener#onReady} follows if not. */
    boolean isReady();

    /** Sends one message. Only when ready: then the bytes are free again when this returns. */
    void send(List<OutgoingBatch> batches);

    /**
     * Nothing more is sent: the node ends the stream when it has read all. {@link
     * Listener#onClosed} tells of it.
     */
    void finish();

    /** Ends the stream; the listener is told nothing more. What was not read yet may be lost. */
    void close();

    /** Told on the client's loop. */
    interface Listener {
        /** The transport takes messages, or takes them again. */
        void onReady();

        /**
         * The broker has taken the batch.
         *
         * @param appendTimeMillis -1 if the broker did not set the records' timestamps
         */
        void onAccepted(
                long correlationId, long baseOffset, boolean duplicate, long appendTimeMillis);

        /** The same without a log append time. */
        default void onAccepted(long correlationId, long baseOffset, boolean duplicate) {
            onAccepted(correlationId, baseOffset, duplicate, -1);
        }

        /** The broker has refused the batch. */
        void onRefused(long correlationId, RejectedException why);

        /**
         * The client is over its quota: nothing more is read for so long, and nothing is wrong.
         * Told again each second while that lasts.
         */
        void onThrottled(Duration rest);

        /**
         * The last call: what was not answered is unknown.
         *
         * @param wasReady whether there ever was a connection
         */
        void onClosed(boolean wasReady, RejectedException why);
    }
}
