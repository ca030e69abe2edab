package io.kq.mirror.fetch;

import io.kq.mirror.source.Fetched;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one leader fetches and appends. The log end is the only record of progress. After
 * anything that may have changed either log, it first compares the last batch with the source's. It
 * never truncates: it stops.
 *
 * <p>It has no clock, thread or connection. One thread at a time.
 */
final class CopyCursor {

    /** Keeps the placeholders of one gap within a few megabytes. */
    private static final long OFFSET_MAX = 1L << 47;

    /** A copy that had caught up falls behind briefly whenever others fill a response. */
    private static final long BACKLOG_AFTER_MILLIS = 5_000;

    private enum Phase {
        /** Fetches the last batch again. */
        CHECK,
        /** The source's high watermark is below the log end: asks whether its log is, too. */
        PROBE,
        COPY
    }

    private final CopyLog log;
    private final long salt;
    private final long sinceMillis;
    private final int firstEpoch;
    private Phase phase = Phase.CHECK;
    private long sourceStart;
    private long sourceEnd = -1;

    /** The base offset of the last batch; -1 until it is read. */
    private long checkOffset = -1;

    /** The copy has everything that the source had at this time; -1 until that is known. */
    private long completeMillis = -1;

    /** When the copy last had none of the source's records, and so needed no tombstone. */
    private long emptyMillis;

    /** An end of the source that the copy has yet to reach, and when it was seen. */
    private long goalOffset = -1;

    private long goalMillis;

    /** Until then, what it lacks is live traffic and no backlog. */
    private long liveUntilMillis;

    /** Whether the source is known to have had the records from before a reverse. */
    private boolean matched;

    private String skipped = "";
    private String stop = "";

    /** Runs between a divergence and its stop. Nothing is appended or deleted meanwhile. */
    private @Nullable TailSearch search;

    private String divergence = "";

    /** For a topic whose copy started at {@code sinceMillis}, in {@code firstEpoch}. */
    CopyCursor(CopyLog log, long salt, long sinceMillis, int firstEpoch) {
        this.log = log;
        this.salt = salt;
        this.sinceMillis = sinceMillis;
        this.firstEpoch = firstEpoch;
    }

    /** The connection, the source's leader or its epoch has changed, or an error occurred. */
    void recheck() {
        phase = Phase.CHECK;
        checkOffset = -1;
        sourceStart = 0;
    }

    void stop(String reason) {
        stop = reason;
        search = null;
    }

    /** An earlier leader has found the logs equal. */
    void trustTail() {
        matched = true;
    }

    void resume() {
        liveUntilMillis = 0;
        search = null;
        skipped = "";
        stop = "";
        recheck();
    }

    long fetchOffset() {
        if (search != null) {
            return search.fetchOffset();
        }
        if (phase != Phase.CHECK) {
            return Math.max(log.endOffset(), sourceStart);
        }
        if (checkOffset < 0) {
            checkOffset =
                    log.lastBatch().map(last -> last.header().baseOffset()).orElse(log.endOffset());
        }
        return Math.max(checkOffset, sourceStart);
    }

    /**
     * The source does not have the {@link #fetchOffset}, and its log starts at {@code startOffset}.
     */
    void onOutOfRange(long startOffset) {
        if (search != null) {
            search.onOutOfRange(startOffset);
            stopIfFound(search);
        } else if (fetchOffset() < startOffset) {
            sourceStart = startOffset;
        } else {
            diverged(
                    "The source's log ends before offset "
                            + log.endOffset()
                            + ": it has lost records, or the topic was recreated.");
        }
    }

    /**
     * Takes the response to a fetch from the {@link #fetchOffset}, which was sent at {@code
     * askedMillis}.
     *
     * @param admission returns those of the first batches that may be appended now
     */
    void onFetched(
            Fetched fetched,
            UnaryOperator<List<BatchBytes>> admission,
            long askedMillis,
            long nowMillis) {
        Invariant.check(stop.isEmpty(), "a stopped partition was fetched");
        sourceEnd = fetched.highWatermark();
        if (search != null) {
            search.onFetched(fetched);
            stopIfFound(search);
            return;
        }
        if (phase == Phase.PROBE || sourceEnd < log.endOffset()) {
            phase = phase == Phase.PROBE ? Phase.CHECK : Phase.PROBE;
            checkOffset = -1;
            return;
        }
        List<BatchBytes> batches = fetched.batches();
        if (phase == Phase.CHECK && !matchesTail(batches)) {
            return;
        }
        phase = Phase.COPY;
        matched = true;
        List<BatchBytes> copies = continuation(admission.apply(batches), fetched.startOffset());
        if (continues() && !copies.isEmpty()) {
            appendUnlessIncomplete(copies, fetched.startOffset(), nowMillis);
        }
        if (continues()) {
            noteProgress(askedMillis);
            log.followStart(fetched.startOffset());
        }
    }

    private boolean matchesTail(List<BatchBytes> batches) {
        if (batches.isEmpty() && fetchOffset() < log.endOffset()) {
            return false; // Other partitions have filled the response.
        }
        log.lastBatch().ifPresent(last -> compare(last, batches));
        return continues();
    }

    private boolean continues() {
        return stop.isEmpty() && search == null;
    }

    private void compare(BatchBytes last, List<BatchBytes> batches) {
        OptionalLong difference =
                batches.stream()
                        .flatMapToLong(batch -> BatchCopies.firstDifference(last, batch).stream())
                        .findFirst();
        if (difference.isPresent()) {
            diverged(otherRecordAt(difference.getAsLong()));
        } else if (!matched
                && isOriginal(last)
                && batches.stream().noneMatch(batch -> BatchCopies.shareAnOffset(last, batch))) {
            diverged("The source has deleted or compacted the copy's last offsets.");
        }
    }

    /** Whether it was here before a reverse, so that the source may never have had it. */
    private boolean isOriginal(BatchBytes batch) {
        return batch.header().leaderEpoch() < firstEpoch;
    }

    private static String otherRecordAt(long offset) {
        return "The source has another record at offset "
                + offset
                + ": it has lost records, or the topic was recreated.";
    }

    private void diverged(String why) {
        divergence = why;
        search = new TailSearch(log);
    }

    private void stopIfFound(TailSearch tail) {
        OptionalLong first = tail.difference();
        String why = first.isPresent() ? otherRecordAt(first.getAsLong()) : divergence;
        tail.tailStart()
                .ifPresent(start ->
                        stop(
                                why
                                        + " The records from offset "
                                        + start
                                        + " may exist only here; save them before a"
                                        + " resync."));
    }

    private List<BatchBytes> continuation(List<BatchBytes> batches, long startOffset) {
        List<BatchBytes> copies = new ArrayList<>();
        long next = log.endOffset();
        if (sourceEnd > OFFSET_MAX) {
            stop(
                    "The source's log ends at offset "
                            + sourceEnd
                            + "; the limit is "
                            + OFFSET_MAX
                            + ".");
            return copies;
        }
        for (BatchBytes batch : batches) {
            RecordBatchHeader header = batch.header();
            if (header.baseOffset() >= sourceEnd) {
                break;
            }
            if (header.nextOffset() > next) {
                if (header.baseOffset() < next && header.recordCount() > 0) {
                    diverged(otherRecordAt(next));
                    break;
                }
                copies.addAll(BatchCopies.gap(next, header.baseOffset(), log.leaderEpoch()));
                copies.add(BatchCopies.stamped(batch, log.leaderEpoch(), salt));
                next = header.nextOffset();
            }
        }
        // Only if the source is empty: otherwise its first batch may begin before its log start.
        if (startOffset == sourceEnd) {
            copies.addAll(BatchCopies.gap(next, sourceEnd, log.leaderEpoch()));
        }
        return copies;
    }

    private void appendUnlessIncomplete(List<BatchBytes> copies, long startOffset, long nowMillis) {
        long end = log.endOffset();
        if (end <= startOffset) {
            emptyMillis = nowMillis;
        }
        if (end > 0 && end < startOffset && copies.get(0).header().isPlaceholder()) {
            skipped =
                    "The source deleted the offsets "
                            + end
                            + " to "
                            + (startOffset - 1)
                            + " before they were copied.";
            if (log.hasOpenTransaction()) {
                long deletedEnd =
                        copies.stream()
                                .map(BatchBytes::header)
                                .filter(header -> !header.isPlaceholder())
                                .mapToLong(RecordBatchHeader::baseOffset)
                                .reduce(startOffset, Math::min);
                abortOpenTransactions(deletedEnd - end);
                return;
            }
        }
        if (copies.stream().anyMatch(BatchCopies::isCompacted) && mayLackTombstones(nowMillis)) {
            stop(
                    "The source has compacted the offsets from "
                            + end
                            + ", and the copy was behind for longer than delete.retention.ms, so it"
                            + " may lack tombstones or markers.");
            return;
        }
        log.append(copies);
    }

    /**
     * Their markers may be among the deleted offsets, and their records are before those. So their
     * outcome matters only if deleted records are kept. One that goes on opens again with its next
     * batch.
     */
    private void abortOpenTransactions(long deletedCount) {
        if (log.keepsDeleted()) {
            stop(skipped + " The outcome of an open transaction may be among them.");
            return;
        }
        List<TransactionMarker> aborts = log.abortMarkers();
        if (aborts.size() > deletedCount) {
            stop(
                    skipped
                            + " They are too few for the markers of "
                            + aborts.size()
                            + " open transactions. Resync the topic, or resume the mirror when the"
                            + " source has deleted more.");
            return;
        }
        // The present time would hide the lag from the next leader.
        long timestamp = log.lastBatch().map(last -> last.header().maxTimestamp()).orElse(0L);
        List<BatchBytes> markers = new ArrayList<>();
        for (TransactionMarker abort : aborts) {
            markers.add(
                    BatchCopies.marker(
                            abort,
                            log.endOffset() + markers.size(),
                            log.leaderEpoch(),
                            Math.max(0, timestamp)));
        }
        log.append(markers);
    }

    private boolean mayLackTombstones(long nowMillis) {
        OptionalLong kept = log.tombstoneMillis();
        return kept.isPresent()
                && Math.min(lagMillis(nowMillis), nowMillis - emptyMillis) > kept.getAsLong();
    }

    /**
     * Under steady traffic no response may reach the source's end, so an earlier end counts too.
     */
    private void noteProgress(long askedMillis) {
        long end = log.endOffset();
        if (end >= sourceEnd) {
            completeMillis = askedMillis;
            liveUntilMillis = askedMillis + BACKLOG_AFTER_MILLIS;
            goalOffset = -1;
        } else if (end >= goalOffset) {
            if (goalOffset >= 0) {
                completeMillis = goalMillis;
                liveUntilMillis = goalMillis + BACKLOG_AFTER_MILLIS;
            }
            goalOffset = sourceEnd;
            goalMillis = askedMillis;
        }
    }

    /** A new leader knows only that the copy was complete when its last record was written. */
    long lagMillis(long nowMillis) {
        if (completeMillis < 0) {
            Optional<BatchBytes> last = log.lastBatch();
            long written = last.map(batch -> batch.header().maxTimestamp()).orElse(0L);
            // Keys from before a reverse need tombstones that can be older than the mirror.
            boolean predatesMirror =
                    last.filter(this::isOriginal).isPresent()
                            || (log.tombstoneMillis().isPresent() && log.startsBefore(firstEpoch));
            long earliest = predatesMirror ? 0 : sinceMillis;
            completeMillis = written > nowMillis ? earliest : Math.max(earliest, written);
        }
        return Math.max(0, nowMillis - completeMillis);
    }

    boolean hasBacklog(long nowMillis) {
        return sourceEnd < 0 || (sourceEnd > log.endOffset() && nowMillis >= liveUntilMillis);
    }

    boolean isChecked() {
        return phase == Phase.COPY && search == null;
    }

    /** Whether it needs read_committed fetches, to find the start of a diverged tail. */
    boolean isSearching() {
        return search != null;
    }

    /** -1 before the first response. */
    long sourceEnd() {
        return sourceEnd;
    }

    /** Empty unless it has stopped. */
    String stopReason() {
        return stop;
    }

    /** The last range that the source deleted too early; may be empty. */
    String skipped() {
        return skipped;
    }
}
