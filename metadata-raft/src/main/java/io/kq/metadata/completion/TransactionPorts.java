package io.kq.metadata.completion;

import io.kq.metadata.transaction.Marker;
import io.kq.protocol.TopicIdPartition;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * What a transaction coordinator needs from the rest of the cluster. Any thread; never blocks. Each
 * call makes one attempt, and its future always completes.
 */
public interface TransactionPorts {

    /** A producer id that has never been used. */
    CompletableFuture<Long> nextProducerId();

    /** Succeeds when the marker is committed in the partition's log. */
    CompletableFuture<Void> writeMarker(Marker marker, TopicIdPartition partition);

    /** Succeeds when the group's coordinator has committed or dropped the pending offsets. */
    CompletableFuture<Void> writeMarker(Marker marker, String groupId);

    /** Whether a topic that existed at that index of the metadata log is known to be deleted. */
    boolean isDeleted(UUID topicId, long metadataIndex);
}
