package io.kq.broker;

import io.kq.log.PartitionLog;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.MoveRules;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * Measures how many bytes the new replicas of the moves that this node leads still lack. A count of
 * records would not show progress: it grows while large old records are copied and small new ones
 * are written. Any thread.
 *
 * @param recordLags by follower; empty for a partition that this node does not lead
 * @param background for the lookups in the index, which may block
 */
record CopyLags(
        Function<TopicIdPartition, Optional<Map<Integer, Long>>> recordLags,
        Function<TopicIdPartition, Optional<PartitionLog>> logs,
        Executor background) {

    /** Leaves out the moves whose lag is not known. Never blocks. */
    CompletableFuture<Map<TopicIdPartition, Long>> of(MetadataImage image) {
        List<PartitionMove> moves = MoveRules.inProgress(image);
        if (moves.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        try {
            return CompletableFuture.supplyAsync(() -> measure(moves), background);
        } catch (RejectedExecutionException diskHangs) {
            return CompletableFuture.completedFuture(Map.of());
        }
    }

    private Map<TopicIdPartition, Long> measure(List<PartitionMove> moves) {
        Map<TopicIdPartition, Long> lags = new HashMap<>();
        for (PartitionMove move : moves) {
            logs.apply(move.partition())
                    .ifPresent(log ->
                            lag(move, log).ifPresent(lag -> lags.put(move.partition(), lag)));
        }
        return lags;
    }

    private OptionalLong lag(PartitionMove move, PartitionLog log) {
        // The end first: an append in between must not look like progress.
        long endOffset = log.logEndOffset();
        Map<Integer, Long> records = recordLags.apply(move.partition()).orElse(Map.of());
        try {
            // The leader may not have taken on the new replicas yet.
            return move.targets().stream()
                    .map(records::get)
                    .filter(Objects::nonNull)
                    .mapToLong(lag -> log.bytesFrom(endOffset - lag))
                    .reduce(Long::sum);
        } catch (RejectedException closedOrDamaged) {
            return OptionalLong.empty();
        }
    }
}
