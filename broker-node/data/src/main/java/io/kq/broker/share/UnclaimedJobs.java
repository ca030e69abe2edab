package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.core.share.Preview;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Searches one partition for scheduled records (jobs) that no share group delivers yet, so that
 * retention can keep them. It remembers how far it has found none, so an instance is valid for only
 * one leader epoch. Only one search may run at a time. It never blocks.
 */
final class UnclaimedJobs {

    /**
     * How long after its delivery time a job is kept for a group to appear, unless the scope is
     * {@link Scope#ALL}.
     */
    static final Duration WORKER_WAIT = Duration.ofDays(7);

    private static final int SAMPLE_READS = 16;
    private static final int ENTRIES_PER_READ = 4_096;
    private static final Duration DOWNLOAD_POLL = Duration.ofMillis(100);
    private static final int DOWNLOAD_POLLS_MAX = 300;

    /** Which jobs a search finds. */
    enum Scope {
        /** All jobs. A damaged record fails the search. */
        ALL,
        /** Jobs that are not due yet. A damaged record fails the search. */
        FUTURE,
        /**
         * Jobs that are at most {@link #WORKER_WAIT} overdue. A damaged record ends the search
         * without a result, so that retention may delete it.
         */
        RECENT,
        /**
         * As {@link #RECENT}, but only among the first records. It is used for a topic that is not
         * known to have jobs.
         */
        SAMPLE
    }

    private final Function<Preview.Request, CompletableFuture<Preview>> log;
    private final ShareEnvironment environment;
    private volatile long searchedEnd;
    private volatile Scope searchedScope = Scope.SAMPLE;

    UnclaimedJobs(
            Function<Preview.Request, CompletableFuture<Preview>> log,
            ShareEnvironment environment) {
        this.log = log;
        this.environment = environment;
    }

    /** Completes with the first job's offset in {@code [from, end)}, or {@link Hold#NO_RECORD}. */
    CompletableFuture<Long> firstOffset(long from, long end, Scope scope) {
        // A narrower search has passed over jobs that count now.
        if (scope == Scope.ALL && searchedScope != Scope.ALL) {
            searchedEnd = 0;
        }
        searchedScope = scope;
        int reads = scope == Scope.SAMPLE ? SAMPLE_READS : Integer.MAX_VALUE;
        return search(Math.max(from, searchedEnd), end, scope, reads, DOWNLOAD_POLLS_MAX)
                .exceptionallyCompose(failure ->
                        (scope == Scope.RECENT || scope == Scope.SAMPLE)
                                        && Failures.rejection(failure).code()
                                                == ErrorCode.STORAGE_FAULT
                                ? completedFuture(end)
                                : failedFuture(failure))
                .thenApply(offset -> {
                    if (scope != Scope.SAMPLE) {
                        searchedEnd = Math.max(searchedEnd, offset);
                    }
                    return offset < end ? offset : Hold.NO_RECORD;
                });
    }

    private boolean isJob(Preview.Entry record, Scope scope) {
        long overdueMillisMax = scope == Scope.FUTURE ? 0 : WORKER_WAIT.toMillis();
        long oldestMillis = environment.clock().epochMillis() - overdueMillisMax;
        return record.isScheduled()
                && (scope == Scope.ALL || record.deliverAtMillis() > Math.max(0, oldestMillis));
    }

    private CompletableFuture<Long> search(
            long offset, long end, Scope scope, int readsLeft, int pollsLeft) {
        if (offset >= end || readsLeft == 0) {
            return completedFuture(end);
        }
        if (pollsLeft == 0) {
            // Returning the offset would record a job in a topic that may have none.
            if (scope != Scope.SAMPLE) {
                searchedEnd = offset;
            }
            return failedFuture(
                    new RejectedException(
                            ErrorCode.NOT_READY,
                            "The log is being downloaded from remote storage."));
        }
        return log.apply(new Preview.Request(offset, ENTRIES_PER_READ))
                .thenCompose(preview -> {
                    for (Preview.Entry record : preview.entries()) {
                        if (isJob(record, scope)) {
                            return completedFuture(record.offset());
                        }
                    }
                    if (preview.end() > offset) {
                        return search(preview.end(), end, scope, readsLeft - 1, pollsLeft);
                    }
                    CompletableFuture<Void> pause = new CompletableFuture<>();
                    environment.timers().schedule(DOWNLOAD_POLL, () -> pause.complete(null));
                    return pause.thenCompose(
                            over -> search(offset, end, scope, readsLeft, pollsLeft - 1));
                });
    }
}
