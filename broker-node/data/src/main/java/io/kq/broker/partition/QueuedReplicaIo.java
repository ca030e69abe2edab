package io.kq.broker.partition;

import io.kq.broker.partition.follower.ReplicaIo;
import io.kq.log.PartitionLog;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the blocking disk I/O of one replica on the file threads, one task at a time and in order.
 *
 * @param replica the owner of the queue
 * @param loop the registry's event loop
 * @param isHosted whether the registry still hosts the replica; called on the loop
 * @param afterWork runs on the loop after each task
 * @param recreate deletes the log and opens an empty one; blocks
 */
record QueuedReplicaIo(
        HostedPartition replica,
        EventLoop loop,
        Executor threads,
        BooleanSupplier isHosted,
        Runnable afterWork,
        Supplier<PartitionLog> recreate)
        implements ReplicaIo {

    private static final Logger LOGGER = LoggerFactory.getLogger(QueuedReplicaIo.class);

    @Override
    public void run(Runnable work) {
        loop.submit(() -> {
            if (isHosted.getAsBoolean()) {
                replica.setPendingIo(start(work));
            }
        });
    }

    private CompletableFuture<?> start(Runnable work) {
        return replica.pendingIo()
                .thenRunAsync(work, threads)
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        failed(failure);
                    }
                    loop.submit(afterWork);
                })
                .exceptionally(failure -> null);
    }

    private void failed(Throwable failure) {
        Optional<PartitionLog> log = replica.log();
        if (log.isPresent() && Bugs.isBug(failure)) {
            log.get().breaker().trip(failure);
        } else {
            LOGGER.error("File operation failed partition={}", replica.name(), failure);
        }
    }

    @Override
    public CompletableFuture<Optional<ProducerSnapshot>> producersAt(long startOffset) {
        return replica.tier().producersForRestart(startOffset);
    }

    @Override
    public PartitionLog restart(long startOffset, Optional<ProducerSnapshot> producers) {
        PartitionLog newLog = recreate.get();
        producers.ifPresentOrElse(
                snapshot -> newLog.tiering().beginAt(snapshot), () -> newLog.beginAt(startOffset));
        return newLog;
    }
}
