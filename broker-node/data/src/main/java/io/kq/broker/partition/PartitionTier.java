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
 * A replica's view of its partition's remote tier. It reads the node's newest image, which shows
 * every pointer by which this node has deleted local records as a leader. Any thread; never blocks.
 *
 * @param files for work that blocks
 * @param reads empty on a node without a store
 * @param holds on the retention of both tiers
 */
record PartitionTier(
        TopicIdPartition id,
        Supplier<MetadataImage> image,
        TierLinks links,
        Executor files,
        Supplier<Optional<RemoteLogs>> reads,
        Supplier<LogHolds> holds) {

    /** Of a partition that is not tiered. */
    static PartitionTier none(TopicIdPartition id) {
        return new PartitionTier(
                id,
                () -> MetadataImage.EMPTY,
                TierLinks.NONE,
                Runnable::run,
                Optional::empty,
                () -> LogHolds.NONE);
    }

    /** Of a tiered topic. A backup is no part of the log that clients read. */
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

    /** Present if its topic starts with the records of another topic or cluster. */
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
        // A restore point in progress may need the records.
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
                ? deleted.thenCompose(
                        start ->
                                links.advanceStart(id, leaderEpoch, offset)
                                        .thenApply(committed -> logStart(start)))
                : deleted;
    }

    /** The producers with which a follower's log restarts at an offset; empty: none are known. */
    CompletableFuture<Optional<ProducerSnapshot>> producersForRestart(long offset) {
        return offset > 0 && isEnabled()
                ? links.producersOfLeader(id, offset)
                : CompletableFuture.completedFuture(Optional.empty());
    }
}
