package io.kq.broker.share;

import io.kq.runtime.Bugs;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How far a follower's log is no newer than its metadata. It replicates also while it cannot reach
 * the controller, so it can have jobs whose hold it has yet to learn of. It serves one leader
 * epoch. Any thread; never blocks.
 */
final class CheckedEnd {

    private static final long FAILED = -1;

    /** A high watermark, and the index of the controller's metadata after it was reached. */
    private record Check(long offset, CompletableFuture<Long> index) {}

    private final Supplier<CompletableFuture<Long>> controllerIndex;

    // Guarded by this.
    private long end;
    private @Nullable Check pending;

    CheckedEnd(Supplier<CompletableFuture<Long>> controllerIndex) {
        this.controllerIndex = controllerIndex;
    }

    /** Metadata from {@code localIndex} on has every hold on the records before the result. */
    synchronized long advance(long highWatermark, long localIndex) {
        finish(localIndex);
        if (pending == null && highWatermark > end) {
            pending =
                    new Check(
                            highWatermark,
                            controllerIndex
                                    .get()
                                    .exceptionally(
                                            Bugs.orElse(
                                                    "Failed to check the age of the metadata",
                                                    FAILED)));
            finish(localIndex);
        }
        return Math.min(end, highWatermark);
    }

    private void finish(long localIndex) {
        if (pending != null && pending.index().isDone() && pending.index().join() <= localIndex) {
            if (pending.index().join() != FAILED) {
                end = pending.offset();
            }
            pending = null;
        }
    }
}
