package io.kq.broker.compaction;

import io.kq.log.compaction.CompactionReport;
import io.kq.log.compaction.CompactionResources;
import io.kq.log.compaction.DirtyRange;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.EventLoop.Cancellable;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.Invariant;
import io.kq.runtime.TokenBucket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the logs of a node, leaders and followers alike, one at a time, the dirtiest first, on a
 * thread of its own and at a bounded pace. Appends and reads go on meanwhile.
 */
public final class LogCleaner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);

    /** A shorter pause would cost more than the work between two pauses. */
    private static final long PAUSE_NANOS_MIN = Duration.ofMillis(100).toNanos();

    private final Supplier<List<CompactedPartition>> partitions;
    private final Clock clock;
    private final EventLoop loop;

    private volatile CleanerSettings settings;

    /** The round to come. The loop's. */
    private Cancellable next = () -> {};

    /** Guarded by this. */
    private TokenBucket pace;

    /** Set when the node stops; whoever waits for the pace is woken. Guarded by this. */
    private boolean closed;

    /** A partition and what there is to do. */
    private record Candidate(CompactedPartition partition, DirtyRange range) {}

    /**
     * Begins after the first backoff.
     *
     * @param partitions what there is now; asked again before each pass
     * @param faults told of bugs only
     */
    public LogCleaner(
            Supplier<List<CompactedPartition>> partitions,
            CleanerSettings settings,
            Clock clock,
            FaultHandler faults) {
        this.partitions = partitions;
        this.settings = settings;
        this.clock = clock;
        this.pace = throttle(settings.bytesPerSecond(), clock.nanoTime());
        this.loop = EventLoop.start("kq-log-cleaner", faults);
        loop.submit(this::rest);
    }

    /** May take other means from now on, also where it waits because of the former ones. */
    public synchronized void change(CleanerSettings changed) {
        CleanerSettings former = settings;
        settings = changed;
        if (changed.bytesPerSecond() != former.bytesPerSecond()) {
            pace = throttle(changed.bytesPerSecond(), clock.nanoTime());
            notifyAll();
        }
        if (!changed.backoff().equals(former.backoff())) {
            loop.submit(this::rest);
        }
    }

    /** Until the next round. */
    private void rest() {
        next.cancel();
        next = loop.schedule(settings.backoff(), this::round);
    }

    /** Compacts whatever is due, until nothing is. */
    private void round() {
        Set<TopicPartition> leftAlone = new HashSet<>();
        Candidate candidate = dirtiest(leftAlone);
        while (candidate != null && !isClosed()) {
            if (!compact(candidate.partition())) {
                leftAlone.add(candidate.partition().name());
            }
            candidate = dirtiest(leftAlone);
        }
        rest();
    }

    private @Nullable Candidate dirtiest(Set<TopicPartition> leftAlone) {
        Candidate dirtiest = null;
        for (CompactedPartition partition : partitions.get()) {
            Optional<DirtyRange> range =
                    leftAlone.contains(partition.name()) ? Optional.empty() : rangeOf(partition);
            if (range.isPresent()
                    && (dirtiest == null || range.get().ratio() > dirtiest.range().ratio())) {
                dirtiest = new Candidate(partition, range.get());
            }
        }
        return dirtiest;
    }

    private Optional<DirtyRange> rangeOf(CompactedPartition partition) {
        try {
            return partition
                    .log()
                    .dirtyRange(partition.policy(), partition.committedEnd(), clock.epochMillis());
        } catch (RejectedException refused) {
            LOG.debug("Could not compact partition={}", partition.name(), refused);
            return Optional.empty();
        }
    }

    /** Whether it came on. */
    private boolean compact(CompactedPartition partition) {
        try {
            Optional<CompactionReport> report =
                    partition
                            .log()
                            .compact(
                                    partition.policy(),
                                    new CompactionResources(settings.keyMapBytes(), this::took),
                                    partition.committedEnd(),
                                    clock.epochMillis());
            Optional<CompactionReport> progress = report.filter(r -> r.toOffset() > r.fromOffset());
            progress.ifPresent(done ->
                    Invariant.checkOrder(
                            done.toOffset(),
                            partition.committedEnd(),
                            "compacted end <= planned end",
                            partition.name()));
            return progress.isPresent();
        } catch (RejectedException refused) {
            if (!isClosed()) {
                LOG.warn(
                        "Compaction failed; retrying in {} s partition={} reason={}",
                        settings.backoff().toSeconds(),
                        partition.name(),
                        refused.getMessage());
            }
            return false;
        }
    }

    static TokenBucket throttle(long bytesPerSecond, long nowNanos) {
        return new TokenBucket((double) bytesPerSecond, Duration.ZERO, nowNanos);
    }

    /** Charges the bytes, and returns how long to pause. */
    static long pauseNanos(TokenBucket throttle, long bytes, long nowNanos) {
        throttle.take((double) bytes, nowNanos);
        long debtNanos = throttle.debtNanos(nowNanos);
        return debtNanos > PAUSE_NANOS_MIN ? debtNanos : 0;
    }

    /** Holds the pass back, and breaks it off when the node stops. Another pace begins anew. */
    private synchronized void took(long bytes) {
        TokenBucket its = pace;
        long until = clock.nanoTime();
        until += pauseNanos(its, bytes, until);
        try {
            while (!closed && pace == its && until - clock.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, until - clock.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (closed) {
            throw new RejectedException(ErrorCode.NOT_READY, "the node is stopping");
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Breaks off the pass that is under way: what it has not put in place is as if never begun. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        loop.close();
    }
}
