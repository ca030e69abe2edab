package io.kq.log.slice;

import io.kq.log.producer.AbortedBatches;
import io.kq.log.producer.AbortedTransaction;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A view of a slice without some of its batches: either {@linkplain #of those of aborted
 * transactions} or {@linkplain #withGaps those without records}. Where a consumer must still see
 * their offsets, the view has a <em>placeholder</em>: an empty batch that covers them.
 */
public final class FilteredSlice implements LogSlice {
    private final LogSlice source;

    /** The parts of this view, keyed by their position in it. */
    private final NavigableMap<Integer, Part> parts = new TreeMap<>();

    private final List<AbortedTransaction> aborted;

    private int sizeBytes;
    private long nextOffset;

    /** Where the last part ends in the source; -1 if it is a placeholder, or there is none. */
    private int sourceEnd = -1;

    /**
     * A range of this view, which extends to the start of the next part.
     *
     * @param placeholder the part's bytes, or null if they are those of the source from {@code
     *     sourcePosition} on
     */
    private record Part(int sourcePosition, @Nullable ByteBuffer placeholder) {}

    private FilteredSlice(LogSlice source, List<AbortedTransaction> aborted) {
        this.source = source;
        this.aborted = aborted;
        this.nextOffset = source.nextOffset();
    }

    /**
     * Returns a view in which each batch of the slice's {@linkplain LogSlice#abortedTransactions
     * aborted transactions} is replaced by a placeholder, so that the consumer needs no list of
     * them. It takes ownership of {@code source}, and closes it on failure. Blocks unless the
     * source is {@linkplain LogSlice#isHot in the page cache}.
     */
    public static LogSlice of(LogSlice source) throws IOException {
        if (source.abortedTransactions().isEmpty()) {
            return source;
        }
        boolean built = false;
        try {
            if (!source.isHot()) {
                source.verify();
            }
            FilteredSlice filtered = new FilteredSlice(source, List.of());
            filtered.replace(new AbortedBatches(source.abortedTransactions()));
            built = true;
            return filtered;
        } finally {
            if (!built) {
                source.close();
            }
        }
    }

    /**
     * Returns a view that omits the batches without records, which leaves gaps in the offsets as
     * Kafka's compaction does. A gap keeps one placeholder if it reaches {@code endOffset}, so that
     * a consumer's position advances to there, or if it had a transaction marker, which a mirror
     * must not miss.
     *
     * <p>It takes ownership of {@code source}, and closes it on failure. Blocks unless the source
     * is hot.
     *
     * @param source must be {@linkplain LogSlice#isHot hot} or already verified
     * @return an empty slice if the source has no record and ends before {@code endOffset}
     */
    public static LogSlice withGaps(LogSlice source, long endOffset) throws IOException {
        boolean built = false;
        try {
            // Loads a hot slice with one read, in place of one for each header.
            source.inPlace(0, source.sizeBytes());
            FilteredSlice filtered = new FilteredSlice(source, source.abortedTransactions());
            boolean changed = filtered.leaveGaps(source.nextOffset() >= endOffset);
            built = true;
            return changed ? filtered : source;
        } finally {
            if (!built) {
                source.close();
            }
        }
    }

    private void replace(AbortedBatches batches) throws IOException {
        ByteBuffer scratch = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
        int position = 0;
        while (position < source.sizeBytes()) {
            RecordBatchHeader header = headerAt(position, scratch);
            if (batches.contains(header)) {
                addPlaceholder(header, /* replacesMarker= */ false);
            } else {
                addBatch(header, position);
            }
            position += header.sizeBytes();
        }
    }

    /**
     * Builds the parts for {@link #withGaps}. Returns whether the source has any batch without
     * records.
     */
    private boolean leaveGaps(boolean reachesEnd) throws IOException {
        ByteBuffer scratch = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
        boolean found = false;
        RecordBatchHeader lastOfGap = null;
        boolean gapHasMarker = false;
        int position = 0;
        while (position < source.sizeBytes()) {
            RecordBatchHeader header = headerAt(position, scratch);
            if (header.recordCount() == 0) {
                found = true;
                lastOfGap = header;
                gapHasMarker |= header.replacesMarker();
            } else {
                if (lastOfGap != null && gapHasMarker) {
                    addPlaceholder(lastOfGap, /* replacesMarker= */ true);
                }
                addBatch(header, position);
                lastOfGap = null;
                gapHasMarker = false;
            }
            position += header.sizeBytes();
        }
        if (lastOfGap != null && (reachesEnd || (gapHasMarker && sizeBytes > 0))) {
            addPlaceholder(lastOfGap, gapHasMarker);
        }
        return found;
    }

    private RecordBatchHeader headerAt(int position, ByteBuffer scratch) throws IOException {
        source.read(position, scratch.clear());
        RecordBatchHeader header = RecordBatchHeader.read(scratch, 0);
        if (header.sizeBytes() < RecordBatchHeader.SIZE_BYTES) {
            throw new IOException("invalid length of the batch at offset " + header.baseOffset());
        }
        return header;
    }

    private void addBatch(RecordBatchHeader header, int sourcePosition) {
        if (sourcePosition != sourceEnd) {
            parts.put(sizeBytes, new Part(sourcePosition, null));
        }
        sizeBytes += header.sizeBytes();
        sourceEnd = sourcePosition + header.sizeBytes();
        nextOffset = header.nextOffset();
    }

    private void addPlaceholder(RecordBatchHeader header, boolean replacesMarker) {
        ByteBuffer placeholder =
                BatchFilter.placeholder(
                        header.baseOffset(),
                        header.lastOffset(),
                        header.leaderEpoch(),
                        replacesMarker);
        parts.put(sizeBytes, new Part(-1, placeholder));
        sizeBytes += placeholder.remaining();
        sourceEnd = -1;
        nextOffset = header.nextOffset();
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public long baseOffset() {
        return source.baseOffset();
    }

    @Override
    public long nextOffset() {
        return nextOffset;
    }

    @Override
    public List<AbortedTransaction> abortedTransactions() {
        return aborted;
    }

    @Override
    public boolean isHot() {
        return source.isHot();
    }

    @Override
    public void read(int position, ByteBuffer target) throws IOException {
        if (position < 0 || target.remaining() > sizeBytes - position) {
            throw new IllegalArgumentException(
                    target.remaining() + " bytes from " + position + " of " + sizeBytes);
        }
        int at = position;
        while (target.hasRemaining()) {
            Map.Entry<Integer, Part> part = Objects.requireNonNull(parts.floorEntry(at));
            int end = Objects.requireNonNullElse(parts.higherKey(at), sizeBytes);
            int count = Math.min(target.remaining(), end - at);
            int skipped = at - part.getKey();
            ByteBuffer piece = target.slice(target.position(), count);
            ByteBuffer placeholder = part.getValue().placeholder();
            if (placeholder == null) {
                source.read(part.getValue().sourcePosition() + skipped, piece);
            } else {
                piece.put(placeholder.slice(placeholder.position() + skipped, count));
            }
            target.position(target.position() + count);
            at += count;
        }
    }

    /** Does nothing, because a source that is not hot was verified before its headers were read. */
    @Override
    public void verify() {}

    @Override
    public void close() {
        source.close();
    }
}
