package io.kq.broker.partition;

import io.kq.broker.partition.follower.FollowerFiles;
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
 * Runs the blocking file work of one replica on the file threads, one task at a time and in order.
 *
 * @param here the replica
 * @param loop the registry's event loop
 * @param isHosted whether the registry still hosts the replica; called on the loop
 * @param afterWork runs on the loop after each task
 * @param recreate deletes the log and opens an empty one; blocks
 */
record ReplicaFiles(
        HostedPartition here,
        EventLoop loop,
        Executor threads,
        BooleanSupplier isHosted,
        Runnable afterWork,
        Supplier<PartitionLog> recreate)
        implements FollowerFiles {

    private static final Logger LOGGER = LoggerFactory.getLogger(ReplicaFiles.class);

    @Override
    public void run(Runnable work) {
        loop.submit(
                () -> {
                    if (isHosted.getAsBoolean()) {
                        here.filesBusyUntil(start(work));
                    }
                });
    }

    private CompletableFuture<?> start(Runnable work) {
        return here.files()
                .thenRunAsync(work, threads)
                .whenComplete(
                        (done, failure) -> {
                            if (failure != null) {
                                failed(failure);
                            }
                            loop.submit(afterWork);
                        })
                .exceptionally(failure -> null);
    }

    private void failed(Throwable failure) {
        Optional<PartitionLog> log = here.log();
        if (log.isPresent() && Bugs.isBug(failure)) {
            log.get().breaker().trip(failure);
        } else {
            LOGGER.error("File operation failed partition={}", here.name(), failure);
        }
    }

    @Override
    public CompletableFuture<Optional<ProducerSnapshot>> producersAt(long startOffset) {
        return here.tier().producersForRestart(startOffset);
    }

    @Override
    public PartitionLog restart(long startOffset, Optional<ProducerSnapshot> producers) {
        PartitionLog newLog = recreate.get();
        producers.ifPresentOrElse(
                snapshot -> newLog.tiering().beginAt(snapshot), () -> newLog.beginAt(startOffset));
        return newLog;
    }
}
