package io.kq.broker.request.log;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import java.util.concurrent.CompletableFuture;

/** Writes the transaction coordinator's markers to partition leaders. Any thread may call it. */
@FunctionalInterface
public interface MarkerWriter {
    /**
     * Makes one attempt to end a transaction in a partition. If this node leads it, the marker is
     * written to the page cache on the calling thread. Repeating a marker is always safe.
     *
     * @param epochBumped whether the transaction's records have a lower producer epoch than the
     *     marker
     * @return completes when the marker, or an earlier copy, is below the high watermark. Otherwise
     *     it fails with a {@link io.kq.protocol.RejectedException} within a bounded time, with
     *     TOPIC_NOT_FOUND only if the topic was deleted or this node's metadata lacks it.
     */
    CompletableFuture<Void> write(
            TopicIdPartition partition, TransactionMarker marker, boolean epochBumped);
}
