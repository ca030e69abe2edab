package io.kq.broker.share;

import io.kq.runtime.Bugs;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the offset up to which a follower's metadata is known to be as new as its log.
 *
 * <p>A hold stops retention and compaction from deleting records that a share group has not
 * finished, and it is stored in the metadata. A follower keeps replicating while it cannot reach
 * the controller, so it can have records whose hold it does not know yet. Those are at or after
 * this offset. An instance serves one leader epoch. Any thread may call it, and it never blocks.
 */
final class CheckedEnd {

    private static final long FAILED = -1;

    /**
     * A high watermark, and the index of the controller's metadata, requested after the log had
     * reached that high watermark.
     */
    private record Check(long offset, CompletableFuture<Long> index) {}

    private final Supplier<CompletableFuture<Long>> controllerIndex;

    // The high watermark of the last successful check. Guarded by this.
    private long end;
    private @Nullable Check pending;

    CheckedEnd(Supplier<CompletableFuture<Long>> controllerIndex) {
        this.controllerIndex = controllerIndex;
    }

    /**
     * Starts a check if the high watermark has advanced, and returns the offset that is checked so
     * far. The metadata at {@code localIndex} or later has every hold on the records before that
     * offset.
     *
     * @param localIndex the index of this node's metadata image
     */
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
