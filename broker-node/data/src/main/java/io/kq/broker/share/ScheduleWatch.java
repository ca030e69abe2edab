package io.kq.broker.share;

import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.partition.core.share.Range;
import io.kq.runtime.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Detects scheduled records (jobs) that retention may delete before they are due, for a health
 * warning. The share partition keeps no timestamps, so this class reads those of two jobs: the one
 * with the latest due time, and the first in the log, which retention reaches before any other. Any
 * thread may call it, and it never blocks.
 */
final class ScheduleWatch {

    private final Previews log;
    private final Clock clock;

    /** The reads of the jobs' timestamps, by offset. */
    private final Map<Long, CompletableFuture<Preview>> reads = new HashMap<>();

    ScheduleWatch(Previews log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    /**
     * Describes the risk, as text that follows the partition's name in a sentence; empty if the
     * jobs are safe.
     */
    synchronized Optional<String> risk(
            List<Range> jobs, JobLifetime lifetime, ShareGroupConfig group) {
        reads.keySet().retainAll(jobs.stream().map(Range::start).toList());
        for (Range job : jobs) {
            if (!lifetime.strict()
                    && lifetime.millis() >= 0
                    && job.deadlineMillis() - timestampMillis(job.start()) > lifetime.millis()) {
                return Optional.of(
                        "has a job at offset "
                                + job.start()
                                + " for "
                                + Instant.ofEpochMilli(job.deadlineMillis())
                                + ", but may remove it "
                                + lifetime.millis()
                                + " ms after its timestamp ("
                                + lifetime.settings()
                                + ").");
            }
        }
        return !jobs.isEmpty() && lifetime.isSizeLimited() && !lifetime.savesJobsOf(group)
                ? Optional.of(
                        "has retention.bytes="
                                + lifetime.retention().retentionBytes()
                                + ", which deletes them without a copy in a dead letter.")
                : Optional.empty();
    }

    /** The record's timestamp, or the current time until it has been read. */
    private long timestampMillis(long offset) {
        long nowMillis = clock.epochMillis();
        CompletableFuture<Preview> read =
                reads.computeIfAbsent(offset, at -> log.read(new Preview.Request(at, 1)));
        if (!read.isDone()) {
            return nowMillis;
        }
        if (read.isCompletedExceptionally() || read.join().entries().isEmpty()) {
            reads.remove(offset);
            return nowMillis;
        }
        long timestamp = read.join().entries().get(0).timestampMillis();
        return timestamp < 0 ? nowMillis : timestamp;
    }
}
