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
 * The files of one replica. Work on them is done in order, on the file threads.
 *
 * @param loop the registry's
 * @param isHosted whether the replica is still the registry's; asked on the loop
 * @param afterWork runs on the loop after each piece of work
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
        PartitionLog begun = recreate.get();
        producers.ifPresentOrElse(
                known -> begun.tiering().beginAt(known), () -> begun.beginAt(startOffset));
        return begun;
    }
}
