package io.kq.metadata.publish;

import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.RecordSize;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The most recent batches, so that a follower that is only a little behind needs no snapshot. It is
 * limited by count and by size. Thread-safe.
 */
final class FeedRing {

    /** A batch with its log index and term. */
    static final class Entry {
        private final long index;
        private final long term;
        private final MetadataBatch batch;
        private byte @Nullable [] encoded;

        Entry(long index, long term, MetadataBatch batch) {
            this.index = index;
            this.term = term;
            this.batch = batch;
        }

        long index() {
            return index;
        }

        long term() {
            return term;
        }

        MetadataBatch batch() {
            return batch;
        }

        /**
         * Returns the batch, which is encoded when the first follower needs it. Feed event loop
         * only.
         */
        byte[] encoded(FeedEncoder encoder) {
            if (encoded == null) {
                encoded = encoder.batch(batch);
            }
            return encoded;
        }
    }

    private static final int ENTRIES_PER_READ_MAX = 64;

    private final int countMax;
    private final long bytesMax;

    /** Ascending by index. Guarded by this. */
    private final Deque<Entry> entries = new ArrayDeque<>();

    private long bytes;

    /** The ring holds every batch after this index. Guarded by this. */
    private long completeAfter = -1;

    FeedRing(int countMax, long bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
    }

    synchronized void add(Entry entry) {
        entries.add(entry);
        bytes += RecordSize.boundBytes(entry.batch().records());
        while (entries.size() > countMax || (bytes > bytesMax && entries.size() > 1)) {
            Entry oldest = entries.remove();
            bytes -= RecordSize.boundBytes(oldest.batch().records());
            completeAfter = oldest.index();
        }
    }

    /** Empties the ring after a snapshot at {@code index} has replaced the image. */
    synchronized void restart(long index) {
        entries.clear();
        bytes = 0;
        completeAfter = index;
    }

    /** Whether the ring holds every batch after {@code index}. */
    synchronized boolean continues(long index) {
        return index >= completeAfter;
    }

    /**
     * Returns the next batches after {@code index}, or empty if some were evicted and the follower
     * needs a snapshot.
     */
    synchronized Optional<List<Entry>> after(long index) {
        if (!continues(index)) {
            return Optional.empty();
        }
        // Search from the newest entry, because followers are seldom far behind.
        Deque<Entry> next = new ArrayDeque<>();
        Iterator<Entry> newestFirst = entries.descendingIterator();
        while (newestFirst.hasNext()) {
            Entry entry = newestFirst.next();
            if (entry.index() <= index) {
                break;
            }
            next.addFirst(entry);
            if (next.size() > ENTRIES_PER_READ_MAX) {
                next.removeLast();
            }
        }
        return Optional.of(List.copyOf(next));
    }
}
