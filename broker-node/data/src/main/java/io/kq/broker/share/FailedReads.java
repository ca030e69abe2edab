package io.kq.broker.share;

import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.core.share.Unreadable;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides which offsets to mark as unreadable after a fetch's read has failed or is slow, so that
 * the records after them can still be delivered. Used by one read at a time.
 */
final class FailedReads {

    /** How long a download may hold up the records after it. */
    private static final Duration DOWNLOAD_WAIT = Duration.ofSeconds(1);

    /** A first guess at the extent of damage, which the {@link UnreadableLoop} narrows. */
    private static final long DAMAGED_OFFSETS = 1_024;

    private final SharePartition partition;
    private final LeaderLog log;
    private final ShareEnvironment environment;
    private final Runnable wake;
    private OptionalLong pendingSinceNanos = OptionalLong.empty();

    /** {@code wake} makes the waiting fetches read again. */
    FailedReads(
            SharePartition partition, LeaderLog log, ShareEnvironment environment, Runnable wake) {
        this.partition = partition;
        this.log = log;
        this.environment = environment;
        this.wake = wake;
    }

    void onRead() {
        pendingSinceNanos = OptionalLong.empty();
    }

    /**
     * Handles a read whose records are still being downloaded. Returns whether they were marked as
     * unreadable.
     */
    boolean onPending(long offset) {
        long nowNanos = environment.clock().nanoTime();
        if (pendingSinceNanos.isEmpty()) {
            pendingSinceNanos = OptionalLong.of(nowNanos);
            environment.timers().schedule(DOWNLOAD_WAIT, wake);
        }
        // Only retries are set aside. A slow object store is no reason to skip records that were
        // never delivered.
        if (nowNanos - pendingSinceNanos.getAsLong() < DOWNLOAD_WAIT.toNanos()
                || offset >= partition.status().endOffset()) {
            return false;
        }
        pendingSinceNanos = OptionalLong.empty();
        return markUnreadable(
                offset, log.localStartOffset(), "The object store responds slowly or not at all.");
    }

    /**
     * Returns whether the records were marked as unreadable, in which case the fetch need not fail.
     */
    boolean onFailed(long offset, long readableEnd, RejectedException error) {
        pendingSinceNanos = OptionalLong.empty();
        boolean remote = log.isRemote(offset);
        if (error.code() != ErrorCode.STORAGE_FAULT
                && !(remote && error.code() == ErrorCode.OFFSET_NOT_AVAILABLE)) {
            return false;
        }
        long end = remote ? log.localStartOffset() : offset + DAMAGED_OFFSETS;
        return markUnreadable(
                offset, Math.min(end, readableEnd), String.valueOf(error.getMessage()));
    }

    private boolean markUnreadable(long offset, long end, String reason) {
        return partition.onUnreadable(
                new Unreadable.Span(offset, Math.max(offset + 1, end)), reason);
    }
}
