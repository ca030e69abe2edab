package io.kq.broker.partition;

import io.kq.log.producer.ProducerSnapshot;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The calls that replicas of tiered topics make to other nodes and to the object store. A {@link
 * TierPointer} is the metadata's record of a partition's uploaded offset range. No method blocks.
 */
public interface TierLinks {

    /** Commits a later log start offset. Completes when this node's image shows it. */
    CompletableFuture<?> advanceStart(TopicIdPartition partition, int leaderEpoch, long offset);

    /**
     * Fails with FAILED_PRECONDITION if the store has later uploads than this pointer. Completes
     * with true if it has none, and with false if it does not respond, or has what may be the
     * leftover of one uncommitted upload.
     */
    CompletableFuture<Boolean> requireNotAhead(TopicIdPartition partition, TierPointer tier);

    /**
     * The producer state at the end of the uploaded records, from the footer of the last object.
     */
    CompletableFuture<ProducerSnapshot> producersAtEnd(
            TopicIdPartition partition, TierPointer tier);

    /**
     * The producer state at an offset of the leader's log; empty if the log no longer has that
     * offset.
     */
    CompletableFuture<Optional<ProducerSnapshot>> producersOfLeader(
            TopicIdPartition partition, long offset);

    /**
     * Uploads the records before an offset now, for a partition that this node leads. Completes
     * with false if the upload does not finish in time.
     */
    CompletableFuture<Boolean> upload(TopicIdPartition partition, long endOffset);

    /**
     * Performs one step of a backup download, which either restarts the target's log or appends
     * batches to it. The backup must not be empty.
     */
    CompletableFuture<?> download(
            TopicIdPartition partition, TierPointer backup, CopyTarget target);

    /** The links of a node without tiered storage. */
    TierLinks NONE =
            new TierLinks() {
                @Override
                public CompletableFuture<Boolean> requireNotAhead(
                        TopicIdPartition partition, TierPointer tier) {
                    return CompletableFuture.completedFuture(false);
                }

                @Override
                public CompletableFuture<?> advanceStart(
                        TopicIdPartition partition, int leaderEpoch, long offset) {
                    return unavailable();
                }

                @Override
                public CompletableFuture<ProducerSnapshot> producersAtEnd(
                        TopicIdPartition partition, TierPointer tier) {
                    return unavailable();
                }

                @Override
                public CompletableFuture<Optional<ProducerSnapshot>> producersOfLeader(
                        TopicIdPartition partition, long offset) {
                    return unavailable();
                }

                @Override
                public CompletableFuture<Boolean> upload(
                        TopicIdPartition partition, long endOffset) {
                    return unavailable();
                }

                @Override
                public CompletableFuture<?> download(
                        TopicIdPartition partition, TierPointer backup, CopyTarget target) {
                    return unavailable();
                }

                private <T> CompletableFuture<T> unavailable() {
                    return CompletableFuture.failedFuture(
                            new RejectedException(
                                    ErrorCode.NOT_READY,
                                    "tiered storage is not running on this node"));
                }
            };
}
