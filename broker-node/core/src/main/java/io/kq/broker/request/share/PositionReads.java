package io.kq.broker.request.share;

import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Bugs;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Combines reads of a share group's positions, which list the finished offsets of each partition.
 */
final class PositionReads {
    private PositionReads() {}

    /**
     * Merges the results of the reads that succeed, and cuts them to the limit on ranges for one
     * group.
     */
    static CompletableFuture<Map<TopicIdPartition, SharePosition>> merged(
            List<CompletableFuture<Map<TopicIdPartition, SharePosition>>> reads) {
        Map<TopicIdPartition, SharePosition> found = new ConcurrentSkipListMap<>();
        return CompletableFuture.allOf(
                        reads.stream()
                                .map(read ->
                                        read.thenAccept(found::putAll)
                                                .exceptionally(
                                                        Bugs.orSkip(
                                                                "Failed to read the"
                                                                        + " position of a share"
                                                                        + " group")))
                                .toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> SharePosition.limited(found, SharePosition.RANGES_MAX));
    }
}
