package io.kq.broker.request.log;

import io.kq.log.PartitionLog;
import io.kq.log.producer.ProducerState;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the commit markers that bumped their producer's epoch and are that producer's last entry in
 * a partition. Such a marker proves that the transaction committed, even where another partition
 * has lost its marker. A marker is written only after the outcome is decided, so an unreplicated
 * marker counts too. Any thread may call it.
 */
public final class LastCommits {
    private final LogResources resources;

    LastCommits(LogResources resources) {
        this.resources = resources;
    }

    /**
     * Searches this node's replicas on a lookup thread. Fails with NOT_READY if one is not open.
     *
     * @throws RejectedException OVERLOADED
     */
    public CompletableFuture<Set<TransactionMarker>> find(
            List<TopicIdPartition> partitions, Set<Long> producerIds) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Set<TransactionMarker> found = new HashSet<>();
                    partitions.forEach(partition -> collect(log(partition), producerIds, found));
                    return found;
                },
                resources.reads()::lookUp);
    }

    private PartitionLog log(TopicIdPartition partition) {
        return resources
                .registry()
                .logOf(partition)
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.NOT_READY, "the log of " + partition + " is not open"));
    }

    private static void collect(
            PartitionLog log, Set<Long> producerIds, Set<TransactionMarker> found) {
        log.producers()
                .forEach((id, state) -> {
                    ProducerState.LastMarker last = state.lastMarker();
                    if (producerIds.contains(id) && last != null && state.lastBatches().isEmpty()) {
                        read(log, last.offset())
                                .filter(TransactionMarker::commit)
                                .ifPresent(found::add);
                    }
                });
    }

    private static Optional<TransactionMarker> read(PartitionLog log, long offset) {
        if (offset < log.logStartOffset()) {
            return Optional.empty();
        }
        try (LogSlice slice = log.read(offset, offset + 1, 1)) {
            ByteBuffer batch = ByteBuffer.allocate(slice.sizeBytes());
            slice.read(0, batch);
            return TransactionMarker.read(batch.clear());
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT,
                    "cannot read a marker of " + log.partition() + ": " + e);
        }
    }
}
