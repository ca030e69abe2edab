package io.kq.broker.request.transaction;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import java.util.concurrent.CompletableFuture;

/**
 * The outcomes of transactions that have records in a remote tier. Records are uploaded only once
 * their transaction has ended, so the tier knows its outcome even if the marker is lost.
 */
@FunctionalInterface
public interface UploadedOutcomes {

    /** For a transaction that is open at the end of a tier that is not empty. Never blocks. */
    CompletableFuture<Boolean> isCommitted(
            TopicIdPartition partition, TierPointer tier, long producerId, long firstOffset);
}
