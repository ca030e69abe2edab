package io.kq.broker.offsets;

import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.PartitionRegistry;
import io.kq.broker.partition.PartitionRoute;
import io.kq.broker.partition.RemoteLeader;
import io.kq.broker.statelog.StateLog;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.Clock;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The partitions of the offsets topic that this node leads. */
final class LeaderOffsetsLog implements OffsetsLog {

    private final PartitionRegistry partitions;
    private final Supplier<MetadataImage> metadata;
    private final Clock clock;

    /** Runs one task at a time, which makes comparing the end offset and appending atomic. */
    private final Executor loop;

    LeaderOffsetsLog(
            PartitionRegistry partitions,
            Supplier<MetadataImage> metadata,
            Executor loop,
            Clock clock) {
        this.partitions = partitions;
        this.metadata = metadata;
        this.loop = loop;
        this.clock = clock;
    }

    @Override
    public CompletableFuture<Page> read(int partition, long offset) {
        return CompletableFuture.supplyAsync(() -> read(leader(partition), offset), loop);
    }

    private Page read(PartitionLeader leader, long offset) {
        LeaderLog log = leader.reads();
        long end = log.latestOffset();
        long start = Math.max(offset, log.logStartOffset());
        if (start >= end) {
            return new Page(ByteBuffer.allocate(0), start, true);
        }
        StateLog.Page page = new StateLog(leader, clock).read(start, end);
        return new Page(page.batches(), page.nextOffset(), page.nextOffset() >= end);
    }

    @Override
    public CompletableFuture<Long> append(
            int partition, int coordinatorId, long endOffset, byte[] batch) {
        return CompletableFuture.supplyAsync(() -> leader(partition), loop)
                .thenComposeAsync(
                        leader -> {
                            requireCoordinator(partition, coordinatorId);
                            return append(leader, endOffset, batch);
                        },
                        loop);
    }

    private void requireCoordinator(int shard, int nodeId) {
        if (metadata.get()
                .coordination()
                .coordinator(shard)
                .filter(known -> known.nodeId() == nodeId)
                .isEmpty()) {
            throw new RejectedException(
                    ErrorCode.NOT_COORDINATOR,
                    "Node " + nodeId + " does not coordinate shard " + shard + ".");
        }
    }

    private CompletableFuture<Long> append(PartitionLeader leader, long endOffset, byte[] batch) {
        long actual = leader.reads().logEndOffset();
        if (actual != endOffset) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "The log ends at offset " + actual + ", not at " + endOffset + ".");
        }
        if (batch.length == 0) {
            return CompletableFuture.completedFuture(endOffset);
        }
        ByteBuffer copy = ByteBuffer.wrap(batch.clone());
        long nextOffset = endOffset + BatchBytes.of(copy.duplicate()).header().recordCount();
        return new StateLog(leader, clock).append(copy).thenApply(committed -> nextOffset);
    }

    private PartitionLeader leader(int partition) {
        PartitionRoute route = partitions.route(OffsetsTopic.NAME, partition, null);
        if (route instanceof PartitionLeader leader) {
            return leader;
        }
        throw ((RemoteLeader) route).notLeader();
    }
}
