package io.kq.broker.request.log;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Calls {@link Markers#writeLocally} on other nodes. Any thread; never blocks. */
@FunctionalInterface
public interface RemoteMarkers {
    /**
     * Asks a node to write a marker. Completes when the marker is replicated, or fails with a
     * {@link io.kq.protocol.RejectedException}, at the latest after the timeout.
     *
     * @param epochBumped whether the transaction's records have a lower producer epoch than the
     *     marker
     */
    CompletableFuture<Void> write(
            int nodeId,
            TopicIdPartition partition,
            TransactionMarker marker,
            boolean epochBumped,
            Duration timeout);
}
