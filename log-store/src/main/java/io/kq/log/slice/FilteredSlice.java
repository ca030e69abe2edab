package io.kq.log.slice;

import io.kq.log.producer.AbortedBatches;
import io.kq.protocol.record.BatchFilter;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A view of a slice in which an empty batch stands for each aborted one, as after compaction. Its
 * consumer needs no list of aborted transactions.
 */
public final class FilteredSlice implements LogSlice {
    private final LogSlice source;

    /** By position in this view. */
    private final NavigableMap<Integer, Part> parts = new TreeMap<>();

    private int sizeBytes;

    /**
     * Bytes that reach up to the next part.
     *
     * @param placeholder null: they are those of the source from {@code sourcePosition} on
     */
    private record Part(int sourcePosition, @Nullable ByteBuffer placeholder) {}

    private FilteredSlice(LogSlice source) {
        this.source = source;
    }

    /**
     * The slice without its {@linkplain LogSlice#abortedTransactions aborted transactions}. Takes
     * it over, and closes it on failure. Blocking if it is not hot.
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
            FilteredSlice filtered = new FilteredSlice(source);
            filtered.findParts(new AbortedBatches(source.abortedTransactions()));
            built = true;
            return filtered;
        } finally {
            if (!built) {
                source.close();
            }
        }
    }

    private void findParts(AbortedBatches aborted) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);
        boolean inSource = false;
        int position = 0;
        while (position < source.sizeBytes()) {
            source.read(position, bytes.clear());
            RecordBatchHeader header = RecordBatchHeader.read(bytes, 0);
            if (header.sizeBytes() < RecordBatchHeader.SIZE_BYTES) {
                throw new IOException(
                        "invalid length of the batch at offset " + header.baseOffset());
            }
            if (aborted.contains(header)) {
                ByteBuffer placeholder =
                        BatchFilter.placeholder(
                                header.baseOffset(), header.lastOffset(), header.leaderEpoch());
                parts.put(sizeBytes, new Part(position, placeholder));
                sizeBytes += placeholder.remaining();
                inSource = false;
            } else {
                if (!inSource) {
                    parts.put(sizeBytes, new Part(position, null));
                }
                sizeBytes += header.sizeBytes();
                inSource = true;
            }
            position += header.sizeBytes();
        }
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
        return source.nextOffset();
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

    /** A source that is not hot was checked before its headers were read. */
    @Override
    public void verify() {}

    @Override
    public void close() {
        source.close();
    }
}
