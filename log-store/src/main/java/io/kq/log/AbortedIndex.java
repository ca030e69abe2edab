package io.kq.log;

import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerTable;
import io.kq.log.producer.TransactionSnapshot;
import io.kq.log.recovery.TransactionScan;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds a log's aborted transactions, like Kafka's transaction index. Those of the active segment
 * are in the in-memory producer table. Those of an older (sealed) segment are in the producer
 * snapshot that was written when it was rolled, or else are rebuilt by scanning its batches. Any
 * thread may call it. It blocks on file I/O unless the transactions of the segments are cached.
 */
final class AbortedIndex {
    private final LogContents contents;
    private final LogProducers producers;
    private final LogSyncer syncer;

    /** Created on first use, because most logs have no transactions. Guarded by this. */
    private @Nullable Map<Segment, Cached> cache;

    /**
     * The transactions at the end of a sealed segment.
     *
     * @param truncationCounter the log's truncation counter when they were read. A truncation can
     *     make the segment active again, which invalidates the entry.
     */
    private record Cached(int truncationCounter, SoftReference<TransactionSnapshot> transactions) {}

    AbortedIndex(LogContents contents, LogProducers producers, LogSyncer syncer) {
        this.contents = contents;
        this.producers = producers;
        this.syncer = syncer;
    }

    /**
     * The aborted transactions that overlap {@code [fromOffset, toOffset)}, in the order of their
     * markers. The result is valid only if the log still has these segments afterwards.
     */
    List<AbortedTransaction> find(SegmentList segments, long fromOffset, long toOffset)
            throws IOException {
        long lastAbortOffset = producers.find(ProducerTable::lastAbortOffset);
        if (fromOffset >= toOffset || fromOffset > lastAbortOffset) {
            return List.of();
        }
        List<AbortedTransaction> found = new ArrayList<>();
        List<Segment> all = segments.all();
        for (int i = Math.max(0, segments.floorIndex(fromOffset)); i + 1 < all.size(); i++) {
            TransactionSnapshot atEnd = atSegmentEnd(all, i);
            atEnd.collectAborts(fromOffset, toOffset, found);
            long end = all.get(i + 1).baseOffset();
            if (end > lastAbortOffset || (end >= toOffset && !atEnd.hasOpenBelow(toOffset))) {
                return Collections.unmodifiableList(found);
            }
        }
        found.addAll(producers.find(table -> table.aborts(fromOffset, toOffset)));
        return Collections.unmodifiableList(found);
    }

    /** Whether {@link #find} from this offset can answer without reading a file. Never blocks. */
    boolean isInMemory(long fromOffset) {
        SegmentList segments = contents.segments();
        List<Segment> all = segments.all();
        for (int i = Math.max(0, segments.floorIndex(fromOffset)); i + 1 < all.size(); i++) {
            if (cached(all.get(i)).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Caches the transactions of a segment that was just sealed, whose snapshot is not written yet.
     * Runs under the append lock.
     */
    void onSegmentSealed(Segment segment, TransactionSnapshot atEnd) {
        if (producers.hasTransactions()) {
            putInCache(segment, contents.truncationCounter(), atEnd);
        }
    }

    /** Returns the transaction state at the end of the sealed segment {@code all.get(index)}. */
    private TransactionSnapshot atSegmentEnd(List<Segment> all, int index) throws IOException {
        int truncationsAtStart = contents.truncationCounter();
        Segment segment = all.get(index);
        Optional<TransactionSnapshot> known = cached(segment);
        if (known.isPresent()) {
            return known.get();
        }
        // Generation 0 means that compaction has never rewritten the segment. Otherwise the
        // snapshot can list transactions whose markers compaction has removed.
        if (segment.generation() == 0) {
            known =
                    syncer.transactionsAt(all.get(index + 1).baseOffset())
                            .filter(atEnd -> atEnd.abortsFrom() <= segment.baseOffset());
        }
        return known.isPresent()
                ? putInCache(segment, truncationsAtStart, known.get())
                : rebuild(all, index, truncationsAtStart);
    }

    /**
     * Rebuilds the transaction state at the end of a segment by scanning batches, from the nearest
     * segment start at which the open transactions are known.
     */
    private TransactionSnapshot rebuild(List<Segment> all, int index, int truncationsAtStart)
            throws IOException {
        int first = index;
        Optional<TransactionSnapshot> known = atSegmentStart(all, first);
        while (known.isEmpty() && first > 0) {
            known = atSegmentStart(all, --first);
        }
        TransactionSnapshot state = known.orElse(TransactionSnapshot.NONE);
        for (Segment segment : all.subList(first, index + 1)) {
            state = putInCache(segment, truncationsAtStart, TransactionScan.of(segment, state));
        }
        return state;
    }

    private Optional<TransactionSnapshot> atSegmentStart(List<Segment> all, int index)
            throws IOException {
        Optional<TransactionSnapshot> known =
                index == 0 ? Optional.empty() : cached(all.get(index - 1));
        return known.isPresent() ? known : syncer.transactionsAt(all.get(index).baseOffset());
    }

    private synchronized Optional<TransactionSnapshot> cached(Segment segment) {
        return Optional.ofNullable(cache == null ? null : cache.get(segment))
                .filter(cached -> cached.truncationCounter() == contents.truncationCounter())
                .map(cached -> cached.transactions().get());
    }

    private synchronized TransactionSnapshot putInCache(
            Segment segment, int truncationsAtStart, TransactionSnapshot atEnd) {
        if (cache == null) {
            cache = new WeakHashMap<>();
        }
        cache.put(segment, new Cached(truncationsAtStart, new SoftReference<>(atEnd)));
        return atEnd;
    }
}
