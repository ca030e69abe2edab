package io.kq.broker.partition;

import io.kq.log.producer.ProducerSnapshot;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What the replicas of tiered topics need of other nodes and of the store. Never blocks. */
public interface TierLinks {

    /** Commits a later log start offset. Completes when this node's image shows it. */
    CompletableFuture<?> advanceStart(TopicIdPartition partition, int leaderEpoch, long offset);

    /**
     * Fails with FAILED_PRECONDITION if the store has later uploads than this pointer. Completes
     * with true if it has none, and with false if it does not respond.
     */
    CompletableFuture<Boolean> requireNotAhead(TopicIdPartition partition, TierPointer tier);

    /** The producers at the end of a tier, from the footer of its last object. */
    CompletableFuture<ProducerSnapshot> producersAtEnd(
            TopicIdPartition partition, TierPointer tier);

    /** The producers at an offset of the leader's log; empty if it no longer has that offset. */
    CompletableFuture<Optional<ProducerSnapshot>> producersOfLeader(
            TopicIdPartition partition, long offset);

    /**
     * Uploads a led partition's records before an offset now. Completes with false if that takes
     * long.
     */
    CompletableFuture<Boolean> upload(TopicIdPartition partition, long endOffset);

    /** Calls one of the target's two actions, or fails. The backup must not be empty. */
    CompletableFuture<?> download(
            TopicIdPartition partition, TierPointer backup, CopyTarget target);

    /** Of a node that is not connected to any. */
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
