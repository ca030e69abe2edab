package io.kq.metadata.publish;

import io.kq.metadata.record.MetadataBatch;
import io.kq.metadata.record.RecordSize;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The newest batches, for followers that are only a little behind. Bounded. Any thread. */
final class FeedRing {

    /** A batch at its place in the log. */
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

        /** Encoded when the first follower needs it. Feed loop only. */
        byte[] encoded(FeedEncoder encoder) {
            if (encoded == null) {
                encoded = encoder.batch(batch);
            }
            return encoded;
        }
    }

    private static final int PER_READ_MAX = 64;

    private final int countMax;
    private final long bytesMax;

    /** Ascending by index. Guarded by this. */
    private final Deque<Entry> entries = new ArrayDeque<>();

    private long bytes;

    /** All batches after this index, and before the newest, are here. Guarded by this. */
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

    /** The image was replaced by one at {@code index}: what led there is not known. */
    synchronized void restart(long index) {
        entries.clear();
        bytes = 0;
        completeAfter = index;
    }

    /** Whether all batches after {@code index} are here. */
    synchronized boolean continues(long index) {
        return index >= completeAfter;
    }

    /** The next batches after {@code index}; empty: they are gone, the image must be sent. */
    synchronized Optional<List<Entry>> after(long index) {
        if (!continues(index)) {
            return Optional.empty();
        }
        // From the newest back: who reads is seldom far behind.
        Deque<Entry> next = new ArrayDeque<>();
        Iterator<Entry> newestFirst = entries.descendingIterator();
        while (newestFirst.hasNext()) {
            Entry entry = newestFirst.next();
            if (entry.index() <= index) {
                break;
            }
            next.addFirst(entry);
            if (next.size() > PER_READ_MAX) {
                next.removeLast();
            }
        }
        return Optional.of(List.copyOf(next));
    }
}
