package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadReplica;
import io.kq.broker.partition.Watermarks;
import io.kq.log.io.FileRange;
import io.kq.log.slice.ForwardingSlice;
import io.kq.log.slice.LogSlice;
import io.kq.log.slice.PendingSlice;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One read of one partition together with the header of each batch, for a caller that sends only
 * some of the batches. Aborted batches appear as placeholders. Only one thread may use a scan at a
 * time.
 */
public final class BatchScan implements AutoCloseable {

    /**
     * How much is read at once when the previous batch was small (under an eighth of this size), so
     * that one read covers several headers.
     */
    private static final int WINDOW_BYTES = 8 << 10;

    private final LogSlice slice;
    private final List<RecordBatchHeader> headers = new ArrayList<>();
    private boolean ownershipTransferred;

    private BatchScan(LogSlice slice) {
        this.slice = slice;
    }

    /** Whether a read at this offset can run on an event loop. */
    public static boolean isInMemory(ReadReplica replica, long offset, Isolation isolation) {
        return step(replica, offset, isolation).isInMemory();
    }

    /** The size that {@link #read} would have, without reading the batches. */
    public static int sizeBytes(
            ReadReplica replica, long offset, Isolation isolation, int bytesMax) {
        Watermarks marks = replica.reads().committedWatermarks();
        try (LogSlice slice = step(replica, offset, isolation).locate(marks, bytesMax)) {
            return slice.sizeBytes();
        }
    }

    /**
     * Reads whole committed batches, starting with the one that contains {@code offset}, and at
     * least one if any exists. May block unless {@link #isInMemory} is true.
     *
     * @throws RejectedException NOT_LEADER, OFFSET_OUT_OF_RANGE, STORAGE_FAULT
     */
    public static BatchScan read(
            ReadReplica replica, long offset, Isolation isolation, int bytesMax) {
        ReadStep step = step(replica, offset, isolation);
        Watermarks marks = replica.reads().committedWatermarks();
        try {
            return of(
                    step.withoutAborted(step.verified(step.locate(marks, bytesMax), marks, false)));
        } catch (IOException e) {
            throw step.unreadable(e);
        }
    }

    /** Takes over a slice, and reads its headers. Blocks. */
    public static BatchScan of(LogSlice slice) throws IOException {
        BatchScan scan = new BatchScan(slice);
        try {
            scan.readHeaders();
            return scan;
        } catch (IOException e) {
            scan.close();
            throw e;
        }
    }

    private static ReadStep step(ReadReplica replica, long offset, Isolation isolation) {
        return new ReadStep(replica, offset, FetchTarget.NO_EPOCH, FetchTarget.NO_EPOCH, isolation);
    }

    private void readHeaders() throws IOException {
        int headerBytes = RecordBatchHeader.SIZE_BYTES;
        ByteBuffer window = ByteBuffer.allocate(Math.min(WINDOW_BYTES, slice.sizeBytes())).limit(0);
        int windowStart = 0;
        int lastBytes = Integer.MAX_VALUE;
        for (int position = 0; position < slice.sizeBytes(); position += lastBytes) {
            int remaining = slice.sizeBytes() - position;
            if (remaining < headerBytes) {
                throw new IOException("a batch is truncated");
            }
            if (position - windowStart + headerBytes > window.limit()) {
                int wanted = lastBytes < WINDOW_BYTES / 8 ? WINDOW_BYTES : headerBytes;
                slice.read(position, window.clear().limit(Math.min(wanted, remaining)));
                windowStart = position;
            }
            RecordBatchHeader header = RecordBatchHeader.read(window, position - windowStart);
            lastBytes = header.sizeBytes();
            if (lastBytes < headerBytes || lastBytes > remaining) {
                throw new IOException(
                        "invalid length of the batch at offset " + header.baseOffset());
            }
            headers.add(header);
        }
    }

    public List<RecordBatchHeader> headers() {
        return headers;
    }

    /**
     * Whether the scan is empty because its records are being downloaded from remote storage. The
     * download wakes the fetches that wait on the replica when it ends.
     */
    public boolean isPending() {
        return slice instanceof PendingSlice;
    }

    public int sizeBytes() {
        return slice.sizeBytes();
    }

    /** Copies bytes from {@code position} in the batches until {@code target} is full. */
    public void copyTo(int position, ByteBuffer target) throws IOException {
        slice.read(position, target);
    }

    /**
     * Returns the batches that contain the offsets in this inclusive range. The caller must close
     * the result, and closing the scan then has no effect.
     */
    public LogSlice take(long firstOffset, long lastOffset) {
        int start = 0;
        int size = 0;
        long baseOffset = -1;
        long nextOffset = -1;
        for (RecordBatchHeader header : headers) {
            if (header.nextOffset() <= firstOffset) {
                start += header.sizeBytes();
            } else if (header.baseOffset() <= lastOffset) {
                baseOffset = size == 0 ? header.baseOffset() : baseOffset;
                nextOffset = header.nextOffset();
                size += header.sizeBytes();
            }
        }
        ownershipTransferred = true;
        return size == slice.sizeBytes()
                ? slice
                : new SubSlice(slice, start, size, baseOffset, nextOffset);
    }

    @Override
    public void close() {
        if (!ownershipTransferred) {
            slice.close();
        }
    }

    private record SubSlice(
            LogSlice slice, int start, int sizeBytes, long baseOffset, long nextOffset)
            implements ForwardingSlice {

        @Override
        public void read(int position, ByteBuffer target) throws IOException {
            slice.read(within(position, target.remaining()), target);
        }

        @Override
        public @Nullable ByteBuffer inPlace(int position, int count) throws IOException {
            return slice.inPlace(within(position, count), count);
        }

        @Override
        public @Nullable FileRange inFile(int position, int count) throws IOException {
            return slice.inFile(within(position, count), count);
        }

        private int within(int position, int count) {
            if (position < 0 || count > sizeBytes - position) {
                throw new IllegalArgumentException(
                        count + " bytes from " + position + " of " + sizeBytes);
            }
            return start + position;
        }
    }
}
