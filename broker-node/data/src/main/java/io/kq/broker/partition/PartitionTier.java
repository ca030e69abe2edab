package io.kq.broker.partition;

import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.read.RemoteLogs;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierMode;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * A replica's access to its partition's records in remote storage (the remote tier). The {@link
 * TierPointer} in the metadata gives the offset range that is stored there. This class reads it
 * from the node's newest image, so the range covers all local records that this node has deleted as
 * a leader after their upload. Any thread may call it, and it never blocks.
 *
 * @param files the executor for work that blocks
 * @param reads reads remote logs; empty on a node without an object store
 * @param holds the claims that limit both local and remote retention
 */
record PartitionTier(
        TopicIdPartition id,
        Supplier<MetadataImage> image,
        TierLinks links,
        Executor files,
        Supplier<Optional<RemoteLogs>> reads,
        Supplier<LogHolds> holds) {

    /** Returns the instance for a partition that is not tiered. */
    static PartitionTier none(TopicIdPartition id) {
        return new PartitionTier(
                id,
                () -> MetadataImage.EMPTY,
                TierLinks.NONE,
                Runnable::run,
                Optional::empty,
                () -> LogHolds.NONE);
    }

    /**
     * The remote offset range of a tiered topic. Empty for a topic that is only backed up, because
     * clients do not read from a backup.
     */
    Optional<TierPointer> pointer() {
        MetadataImage now = image.get();
        Optional<TierPointer> pointer = now.tiers().pointer(id);
        return pointer.isPresent() && isBackedUp(now) ? Optional.empty() : pointer;
    }

    boolean isBackedUp(MetadataImage now) {
        return now.brokerConfigs().backsUp()
                && now.topic(id.topicId())
                        .filter(topic -> now.tierMode(topic) == TierMode.BACKUP)
                        .isPresent();
    }

    /** Whether its topic is tiered. It has a pointer only once a leader has committed one. */
    boolean isEnabled() {
        return image.get().topic(id.topicId()).filter(TopicImage::isTiered).isPresent();
    }

    /**
     * Present if the topic was restored, and so starts with the records of another topic or
     * cluster.
     */
    Optional<TierFact.Restored> restored() {
        return Optional.ofNullable(image.get().tiers().restored().get(id.topicId()));
    }

    /** The log start offset for clients. */
    long logStart(long localStart) {
        Optional<TierPointer> pointer = pointer();
        return pointer.isPresent() ? pointer.get().startOffset() : localStart;
    }

    /**
     * Deletes the records before an offset in both tiers. The pointer moves first, so that no
     * offset after the log start is missing from both.
     *
     * @param locally deletes them on the replicas; blocks, and completes with their start
     * @return completes with the log start offset
     */
    CompletableFuture<Long> deleteRecords(
            int leaderEpoch,
            long offset,
            long localStart,
            LongFunction<CompletableFuture<Long>> locally) {
        // Upload the records before they are deleted, because a restore point that is being created
        // may need them.
        return isBackedUp(image.get())
                ? links.upload(id, offset)
                        .thenComposeAsync(
                                done -> delete(leaderEpoch, offset, localStart, locally), files)
                : delete(leaderEpoch, offset, localStart, locally);
    }

    private CompletableFuture<Long> delete(
            int leaderEpoch,
            long offset,
            long localStart,
            LongFunction<CompletableFuture<Long>> locally) {
        if (isEnabled()) {
            return links.advanceStart(id, leaderEpoch, Math.max(offset, logStart(localStart)))
                    .thenComposeAsync(committed -> locally.apply(offset), files)
                    .thenApply(this::logStart);
        }
        CompletableFuture<Long> deleted = locally.apply(offset);
        // If tiering was turned on meanwhile, an upload may have read the records.
        return isEnabled()
                ? deleted.thenCompose(start ->
                        links.advanceStart(id, leaderEpoch, offset)
                                .thenApply(committed -> logStart(start)))
                : deleted;
    }

    /**
     * The producer state for a follower that replaces its log with an empty one at {@code offset}.
     * Empty if the topic is not tiered or the leader has no state for that offset.
     */
    CompletableFuture<Optional<ProducerSnapshot>> producersForRestart(long offset) {
        return offset > 0 && isEnabled()
                ? links.producersOfLeader(id, offset)
                : CompletableFuture.completedFuture(Optional.empty());
    }
}
