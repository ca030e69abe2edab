package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.share.state.ShareKey;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.SharePosition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Reads a share partition's position, the set of offsets that its group has finished, at its
 * leader. Any thread may call it, and it never blocks.
 */
public final class SharePositions {
    private SharePositions() {}

    /**
     * Loads the share partition only if it has finished records after its start offset.
     *
     * @param decoder the executor that decodes the pages of parked records
     */
    public static CompletableFuture<SharePosition> read(
            SharePartitions partitions,
            ShareKey key,
            PartitionLeader leader,
            ShareStart start,
            Executor decoder) {
        return partitions
                .describe(key, leader, start)
                .thenCompose(backlog -> {
                    if (backlog.startOffset() < 0
                            || (partitions.find(key).isEmpty() && !hasFinished(backlog))) {
                        return completedFuture(SharePosition.at(backlog.startOffset()));
                    }
                    return partitions
                            .open(key, leader, start, -1)
                            .thenApplyAsync(share -> share.partition().position().run(), decoder);
                });
    }

    private static boolean hasFinished(ShareBacklog figures) {
        return figures.backlog() + figures.deferred().scheduled()
                < figures.endOffset() - figures.startOffset();
    }
}
