package io.kq.broker.partition.core.share;

import io.kq.broker.partition.core.share.Losses.Suspicion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One fetch's pass over the batches that were read for it. It acquires records in offset order:
 * first the available ones below the queue's end offset, and then new ones. Offsets that have
 * nothing to deliver, such as compaction gaps, are finished.
 */
final class Acquisition {

    private final AcquireRequest request;
    private final List<LogBatch> batches;
    private final ShareRules rules;
    private final long deadlineMillis;
    private final Allowance allowance;
    private final long pacedMax;
    private final List<Range> locked = new ArrayList<>();
    private final List<AcquiredRange> acquired = new ArrayList<>();
    private int batchIndex;
    private long count;
    private long redelivered;
    private boolean full;

    Acquisition(
            AcquireRequest request,
            List<LogBatch> batches,
            ShareRules rules,
            Allowance allowance,
            long nowMillis) {
        this.request = request;
        this.batches = batches;
        this.rules = rules;
        this.deadlineMillis = nowMillis + rules.lockMillis();
        this.allowance = allowance;
        this.pacedMax = allowance.recordsMax();
    }

    long readEnd() {
        return batches.get(batches.size() - 1).nextOffset();
    }

    /**
     * Acquires from the unfinished records that were read, and advances {@code target} to the end
     * of the read.
     */
    void redeliver(Ranges deliverable, long fetchOffset, Rewrite target) {
        target.keepBefore(fetchOffset);
        for (Range range : deliverable.list()) {
            if (full || range.start() >= readEnd()) {
                break;
            }
            target.keepBefore(range.start());
            Range part = target.take(Math.min(range.end(), readEnd()));
            if (part != null) {
                redeliver(part, target);
            }
        }
        target.keepBefore(readEnd());
    }

    /** Acquires from an unfinished range, and puts what remains of it into {@code target}. */
    private void redeliver(Range range, Rewrite target) {
        if (range.state() != Range.State.AVAILABLE || full || !allowance.admits(range, rules)) {
            target.add(range);
            return;
        }
        long isolatedCount = rules.isolatedCount(range);
        boolean isolated = isolatedCount > 0;
        if (isolated && count > 0) {
            full = true;
            target.add(range);
            return;
        }
        long before = count;
        long hardMax = isolated ? Math.min(isolatedCount, pacedMax) : pacedMax;
        long reached =
                walk(
                        range,
                        request.recordsMax(),
                        hardMax,
                        part ->
                                target.add(
                                        range.isFresh()
                                                ? part.withFirstFetchCount((int) part.count())
                                                : part));
        if (reached < range.end()) {
            target.add(range.over(reached, range.end()));
        }
        if (isolated && count > 0) {
            full = true;
            if (rules.isFair()) {
                request.workload().onIsolatedFetch();
            }
            if (allowance.equals(Allowance.FINAL_TRIAL)) {
                request.workload().reservation().onUsed();
            }
        }
        redelivered += range.deliveryCount() > 0 ? count - before : 0;
    }

    /**
     * Acquires records that were never delivered.
     *
     * @param softRoom the records that the group's limit allows, which may be exceeded to finish a
     *     batch
     * @return the first offset that remains undelivered
     */
    long deliver(long from, long softRoom, long hardRoom, Rewrite target) {
        if (full || from >= readEnd() || !allowance.admits(Suspicion.NONE)) {
            return from;
        }
        long before = count;
        List<Range> taken = new ArrayList<>();
        Range fresh = new Range(from, readEnd(), Range.State.AVAILABLE, 0, 0, "", 0);
        long softMax = Math.min(request.recordsMax(), count + softRoom);
        long reached = walk(fresh, softMax, Math.min(count + hardRoom, pacedMax), taken::add);
        taken.forEach(range -> target.add(range.withFirstFetchCount((int) (count - before))));
        return reached;
    }

    /** Returns the offset up to which the range is acquired or finished. */
    private long walk(Range range, long softMax, long hardMax, Consumer<Range> target) {
        long countMax = request.exact() ? Math.min(softMax, hardMax) : hardMax;
        long at = range.start();
        while (at < range.end() && !full) {
            while (batches.get(batchIndex).nextOffset() <= at) {
                batchIndex++;
            }
            LogBatch batch = batches.get(batchIndex);
            long stop = Math.min(range.end(), batch.nextOffset());
            if (at < batch.baseOffset()) {
                at = Math.min(range.end(), batch.baseOffset());
            } else if (!delivers(batch, range)) {
                at = stop;
            } else if (count >= Math.min(softMax, hardMax)) {
                full = true;
            } else {
                long taken = Math.min(stop - at, countMax - count);
                Range part =
                        range.over(at, at + taken).acquiredBy(request.memberId(), deadlineMillis);
                target.accept(part);
                addAcquired(part);
                at += taken;
            }
        }
        return at;
    }

    /**
     * Whether the batch is delivered. A transaction marker is delivered at most once, so that it
     * never reaches the delivery limit. With fair delivery it is never delivered, because Kafka's
     * consumer waits out its poll timeout after a response without records.
     */
    private boolean delivers(LogBatch batch, Range range) {
        return switch (batch.content()) {
            case RECORDS -> true;
            case MARKER ->
                    request.acquiresMarkers() && !rules.isFair() && range.deliveryCount() == 0;
            case NOTHING -> false;
        };
    }

    private void addAcquired(Range part) {
        locked.add(part);
        count += part.count();
        long first = part.start();
        if (!acquired.isEmpty()) {
            AcquiredRange last = acquired.get(acquired.size() - 1);
            if (last.lastOffset() + 1 == first && last.deliveryCount() == part.deliveryCount()) {
                first = acquired.remove(acquired.size() - 1).firstOffset();
            }
        }
        acquired.add(new AcquiredRange(first, part.end() - 1, part.deliveryCount()));
    }

    List<AcquiredRange> acquired() {
        return acquired;
    }

    List<Range> locked() {
        return locked;
    }

    boolean hasNewRecords() {
        return count > redelivered;
    }

    long redelivered() {
        return redelivered;
    }
}
