package io.kq.broker.request.log;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Calls {@link Markers#writeLocally} on other nodes. Any thread; never blocks. */
@FunctionalInterface
public interface RemoteMarkers {
    /** Fails with a {@link io.kq.protocol.RejectedException}, at the latest after the timeout. */
    CompletableFuture<Void> write(
            int nodeId,
            TopicIdPartition partition,
            TransactionMarker marker,
            boolean epochBumped,
            Duration timeout);
}
