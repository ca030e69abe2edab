package io.kq.broker.request.transaction;

import io.kq.log.remote.format.UploadedOutcome;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The outcomes of transactions that have records in a remote tier. */
@FunctionalInterface
public interface UploadedOutcomes {

    /** {@link UploadedOutcome#of} the last object of a tier that is not empty. Never blocks. */
    CompletableFuture<Optional<UploadedOutcome>> find(
            TopicIdPartition partition, TierPointer tier, long producerId, long firstOffset);
}
