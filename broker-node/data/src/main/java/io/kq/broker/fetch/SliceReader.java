package io.kq.broker.fetch;

import io.kq.broker.partition.Watermarks;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.log.slice.EmptySlice;
import io.kq.log.slice.FilteredSlice;
import io.kq.log.slice.LogSlice;
import io.kq.log.slice.PendingSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One run of a {@link SlicePass} over its partitions, in order. The first batch is returned
 * whatever its size, so that a consumer always advances. All others must fit both the partition's
 * and the response's limit (KIP-74).
 *
 * <p>One thread uses a reader, once. {@link SlicePass#mayBlock} tells whether it may block.
 */
final class SliceReader {

    /** A larger slice is examined for empty batches only if its log may be compacted. */
    private static final int EMPTY_BATCHES_MAX = 1024;

    private final List<SliceRequest> requests;
    private final PollLimits limits;

    /** Reads a lagging consumer's next slices while it processes its last response. */
    private final @Nullable ReadAhead ahead;

    private final boolean inBackground;
    private final List<SliceRead> reads;

    /** The indexes of the reads that came from the read-ahead, and so are already verified. */
    private final BitSet readAhead = new BitSet();

    private long totalBytes;

    /** Set once a batch does not fit the response, after which reading more logs rarely helps. */
    private boolean full;

    /**
     * Prepares a run.
     *
     * @param ahead the read-ahead of the consumer's connection; null if this run is itself a
     *     read-ahead
     */
    SliceReader(
            List<SliceRequest> requests,
            PollLimits limits,
            @Nullable ReadAhead ahead,
            boolean inBackground) {
        this.inBackground = inBackground;
        this.ahead = ahead;
        this.requests = requests;
        this.limits = limits;
        this.reads = new ArrayList<>(requests.size());
        this.full = limits.bytesMax() < 0;
    }

    /**
     * Returns a read for each request, or empty if the poll should keep waiting.
     *
     * @param waitExpired whether the poll's wait time has expired
     */
    Optional<List<SliceRead>> read(boolean waitExpired) {
        boolean returned = false;
        try {
            boolean ready = waitExpired;
            long bytesTowardsMin = 0;
            for (SliceRequest request : requests) {
                SliceRead read = read(request);
                reads.add(read);
                totalBytes += read.slice().sizeBytes();
                // A consumer that does not advance past an empty batch would poll without a pause.
                bytesTowardsMin += read.isEmptyBatch() ? 0 : read.slice().sizeBytes();
                ready |= read.isFinal(request.isolation());
            }
            if (!ready && bytesTowardsMin < limits.bytesMin()) {
                return Optional.empty();
            }
            for (int i = 0; i < reads.size(); i++) {
                SliceRequest request = requests.get(i);
                SliceRead read = readAhead.get(i) ? reads.get(i) : verified(request, reads.get(i));
                reads.set(i, withReadAhead(request, read));
            }
            returned = true;
            return Optional.of(reads);
        } finally {
            if (!returned) {
                reads.forEach(read -> read.slice().close());
            }
        }
    }

    private SliceRead read(SliceRequest request) {
        ReadStep step = request.step();
        try {
            Watermarks marks = request.replica().reads().committedWatermarks();
            EpochEnd divergence = step.check().orElse(null);
            if (divergence != null) {
                return new SliceRead(new EmptySlice(request.offset()), marks, divergence, null);
            }
            return new SliceRead(readWithinLimits(request, marks), marks, null, null);
        } catch (RemoteMissException miss) {
            Watermarks marks = request.replica().reads().committedWatermarks();
            return new SliceRead(PendingSlice.at(request.offset()), marks, null, null);
        } catch (RejectedException rejection) {
            return SliceRead.failed(rejection);
        } catch (IOException e) {
            return SliceRead.failed(step.unreadable(e));
        }
    }

    private LogSlice readWithinLimits(SliceRequest request, Watermarks marks) throws IOException {
        if (full || request.offset() >= marks.end(request.isolation())) {
            return new EmptySlice(request.offset());
        }
        long roomBytes = Math.max(0, limits.bytesMax() - totalBytes);
        int bytesMax = (int) Math.min(request.bytesMax(), roomBytes);
        // An oversized first batch can leave less room than mayBlock assumed. An event loop must
        // still take the read-ahead, because a smaller read could block.
        LogSlice slice =
                takeReadAhead(
                        request, marks, inBackground ? bytesMax : request.bytesWithin(limits));
        if (slice == null) {
            slice = readSkippingEmptyBatches(request, marks, bytesMax);
        }
        if (totalBytes == 0 || slice.sizeBytes() <= bytesMax) {
            return slice;
        }
        full = slice.sizeBytes() > roomBytes;
        slice.close();
        return new EmptySlice(request.offset());
    }

    private @Nullable LogSlice takeReadAhead(SliceRequest request, Watermarks marks, int bytesMax) {
        LogSlice slice = ahead == null ? null : ahead.take(request, bytesMax);
        if (slice == null) {
            return null;
        }
        // It may have been loaded after these watermarks were sampled, or before an append.
        if (slice.nextOffset() > marks.end(request.isolation()) || SliceRead.isEmptyBatch(slice)) {
            slice.close();
            return null;
        }
        readAhead.set(reads.size());
        return slice;
    }

    /**
     * Starts the next read-ahead when this slice has been sent, so that it can reuse the memory.
     */
    private SliceRead withReadAhead(SliceRequest request, SliceRead read) {
        LogSlice slice = read.slice();
        if (ahead == null || slice.sizeBytes() == 0 || slice.isHot()) {
            return read;
        }
        int bytesMax = request.bytesWithin(limits);
        SliceRequest next =
                new SliceRequest(
                        request.replica(), slice.nextOffset(), bytesMax, -1, request.isolation());
        ReadAhead target = ahead;
        return new SliceRead(
                new ObservedSlice(slice, () -> target.expect(next, limits.sendsFiles())),
                read.marks(),
                null,
                null);
    }

    /**
     * Reads the next batches, and turns empty ones into offset gaps. kq's compaction leaves empty
     * batches where Kafka's leaves gaps. Some Kafka clients fail on two of them in a row, or on a
     * response that has batches but no record.
     */
    private static LogSlice readSkippingEmptyBatches(
            SliceRequest request, Watermarks marks, int bytesMax) throws IOException {
        long offset = request.offset();
        while (true) {
            ReadStep step = request.step().at(offset);
            LogSlice located = step.locate(marks, bytesMax);
            if (!mayHaveEmptyBatches(request, located)) {
                return located;
            }
            // Skipping by a damaged header could skip records.
            LogSlice verified = step.verified(located, marks, /* sendsFiles= */ false);
            if (verified.sizeBytes() == 0) {
                return verified;
            }
            LogSlice slice = FilteredSlice.withGaps(verified, marks.end(request.isolation()));
            if (slice.sizeBytes() > 0) {
                return slice;
            }
            offset = slice.nextOffset();
            slice.close();
        }
    }

    /**
     * Whether the slice must be scanned for empty batches. A log that is not compacted has them
     * only for offsets that a mirror or a tier lacks, so its slice is read only if its size allows
     * that it consists of them. Closes the slice on failure.
     */
    private static boolean mayHaveEmptyBatches(SliceRequest request, LogSlice slice)
            throws IOException {
        int headerBytes = RecordBatchHeader.SIZE_BYTES;
        int size = slice.sizeBytes();
        if (size == 0) {
            return false;
        }
        if (request.replica().reads().mayBeCompacted()) {
            return true;
        }
        if (size % headerBytes != 0 || size > EMPTY_BATCHES_MAX * headerBytes) {
            return false;
        }
        ByteBuffer first = ByteBuffer.allocate(headerBytes);
        try {
            slice.read(0, first);
        } catch (IOException | RuntimeException e) {
            slice.close();
            throw e;
        }
        return RecordBatchHeader.read(first, 0).sizeBytes() == headerBytes;
    }

    private SliceRead verified(SliceRequest request, SliceRead read) {
        try {
            LogSlice slice =
                    request.step().verified(read.slice(), read.marks(), limits.sendsFiles());
            return new SliceRead(slice, read.marks(), read.divergence(), read.failure());
        } catch (RejectedException rejection) {
            return SliceRead.failed(rejection);
        }
    }
}
