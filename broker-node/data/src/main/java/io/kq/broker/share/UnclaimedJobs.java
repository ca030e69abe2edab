package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.partition.core.share.Preview;
import io.kq.protocol.DeliveryTime;
import io.kq.protocol.ErrorCode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Looks for scheduled jobs among the expired records of a partition that no group reads yet.
 *
 * @param end of the expired records
 * @param strict as {@link HoldPolicy#keepsUnclaimed}
 */
record UnclaimedJobs(Previews log, ShareEnvironment environment, long end, boolean strict) {

    /** How long after its time a job waits for a group, unless the search is strict. */
    static final Duration WORKER_WAIT = Duration.ofDays(7);

    private static final int SAMPLE_READS = 16;
    private static final int ENTRIES_PER_READ = 4_096;
    private static final Duration DOWNLOAD_POLL = Duration.ofMillis(100);
    private static final int DOWNLOAD_POLLS_MAX = 300;

    /**
     * Completes with the offset of the first job, or else with the end. Damaged records fail a
     * strict search, and otherwise may go.
     *
     * @param sample whether to read only the first records, of a topic that is not known to have
     *     jobs
     */
    CompletableFuture<Long> firstOffset(long from, boolean sample) {
        return search(from, sample ? SAMPLE_READS : Integer.MAX_VALUE, DOWNLOAD_POLLS_MAX)
                .exceptionallyCompose(
                        failure ->
                                !strict
                                                && Failures.rejection(failure).code()
                                                        == ErrorCode.STORAGE_FAULT
                                        ? completedFuture(end)
                                        : failedFuture(failure));
    }

    /** A malformed time counts, because a group would turn that job into a dead letter. */
    private boolean isJob(long deliverAtMillis) {
        if (strict) {
            return deliverAtMillis > 0 || deliverAtMillis == DeliveryTime.MALFORMED;
        }
        long oldestMillis = environment.clock().epochMillis() - WORKER_WAIT.toMillis();
        return deliverAtMillis > Math.max(0, oldestMillis);
    }

    private CompletableFuture<Long> search(long offset, int readsLeft, int pollsLeft) {
        if (offset >= end || readsLeft == 0) {
            return completedFuture(end);
        }
        if (pollsLeft == 0) {
            return completedFuture(offset);
        }
        return log.read(new Preview.Request(offset, ENTRIES_PER_READ))
                .thenCompose(
                        preview -> {
                            for (Preview.Entry record : preview.entries()) {
                                if (isJob(record.deliverAtMillis())) {
                                    return completedFuture(record.offset());
                                }
                            }
                            if (preview.end() > offset) {
                                return search(preview.end(), readsLeft - 1, pollsLeft);
                            }
                            CompletableFuture<Void> pause = new CompletableFuture<>();
                            environment
                                    .timers()
                                    .schedule(DOWNLOAD_POLL, () -> pause.complete(null));
                            return pause.thenCompose(
                                    over -> search(offset, readsLeft, pollsLeft - 1));
                        });
    }
}
