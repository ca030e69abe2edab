package io.kq.broker.share.state;

import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.statelog.StateLog;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The partitions of the state topic that this node leads, each loaded on first use. Any thread. */
public final class LedStates {

    private final Predicate<UUID> topicExists;
    private final StoreBudget memory;
    private final Executor disk;
    private final Clock clock;
    private final Map<PartitionLeader, CompletableFuture<StatePartition>> loaded =
            new ConcurrentHashMap<>();

    /** {@code disk} runs the loads. */
    public LedStates(Predicate<UUID> topicExists, StoreBudget memory, Executor disk, Clock clock) {
        this.topicExists = topicExists;
        this.memory = memory;
        this.disk = disk;
        this.clock = clock;
    }

    /**
     * Returns the stored states in this leader's partition of the state topic, and loads them if
     * necessary.
     */
    public CompletableFuture<StatePartition> of(PartitionLeader leader) {
        CompletableFuture<StatePartition> known = loaded.get(leader);
        if (known != null && !isUnusable(known)) {
            return known;
        }
        return loaded.compute(
                leader,
                (same, old) ->
                        old == null || isUnusable(old)
                                ? CompletableFuture.supplyAsync(() -> load(leader), disk)
                                : old);
    }

    private static boolean isUnusable(CompletableFuture<StatePartition> load) {
        return load.isDone() && (load.isCompletedExceptionally() || load.join().isClosed());
    }

    private StatePartition load(PartitionLeader leader) {
        return new StatePartition(
                new LeaderRecords(new StateLog(leader, clock)), topicExists, memory, clock);
    }

    /** Frees the states of the leader epochs that have ended. */
    public void dropResigned() {
        for (PartitionLeader leader : List.copyOf(loaded.keySet())) {
            CompletableFuture<StatePartition> load =
                    leader.isLeading() ? null : loaded.remove(leader);
            if (load != null) {
                var _ = load.thenAccept(StatePartition::close);
            }
        }
    }

    private record LeaderRecords(StateLog log) implements StatePartition.Log {

        @Override
        public void replay(BiConsumer<byte[], byte @Nullable []> target) {
            log.replay(target);
        }

        @Override
        public CompletableFuture<Void> append(RecordBatchBuilder records) {
            return log.append(records.build(CompressionCodec.NONE));
        }
    }
}
