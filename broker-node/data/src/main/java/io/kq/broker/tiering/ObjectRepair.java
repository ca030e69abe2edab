package io.kq.broker.tiering;

import io.kq.log.io.LogBytes;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.producer.ProducerTable;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.format.BatchIndex;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.slice.LogSlice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Uploads a lost object again under its own name, which repairs every manifest and restore point
 * that lists it. Those record the sizes of its batches and footer, so both must stay. Blocking.
 *
 * @param mayPad whether all nodes can read a padded footer
 */
record ObjectRepair(LedLog log, StoredTier stored, boolean mayPad) {

    /** Returns false if the log no longer has the object's batches as they were. */
    boolean run(TierEntry object) throws IOException {
        if (object.baseOffset() < log.localStartOffset()) {
            return false;
        }
        List<LogSlice> slices = new ArrayList<>();
        try {
            Optional<LogBytes> batches = read(object, slices);
            return batches.isPresent()
                    && log.compactedEndOffset() <= object.baseOffset()
                    && upload(object, batches.get(), slices);
        } finally {
            slices.forEach(LogSlice::close);
        }
    }

    /**
     * Replicas roll at different offsets, so the batches can be in several segments. The object can
     * begin inside the first batch, if the records before were deleted.
     */
    private Optional<LogBytes> read(TierEntry object, List<LogSlice> slices) throws IOException {
        long offset = object.baseOffset();
        long leftBytes = object.sizeBytes();
        LogBytes batches = joined(slices);
        while (offset < object.endOffset() && leftBytes > 0) {
            LogSlice slice = log.read(offset, object.endOffset(), Math.toIntExact(leftBytes));
            slices.add(slice);
            if (slice.sizeBytes() == 0 || slice.baseOffset() > offset) {
                return Optional.empty();
            }
            slice.verify();
            if (slice.baseOffset() < offset) {
                if (slices.size() > 1) {
                    return Optional.empty();
                }
                TrimmedBatch first = TrimmedBatch.read(batches, 0, offset);
                leftBytes += first.endPosition() - first.bytes().remaining();
                batches = first.followedBy(batches);
            }
            offset = slice.nextOffset();
            leftBytes -= slice.sizeBytes();
        }
        return offset == object.endOffset() && leftBytes == 0
                ? Optional.of(batches)
                : Optional.empty();
    }

    private boolean upload(TierEntry object, LogBytes batches, List<LogSlice> slices)
            throws IOException {
        BatchIndex index =
                BatchIndex.of(batches, Math.toIntExact(object.sizeBytes()), object.baseOffset());
        List<AbortedTransaction> aborted =
                slices.stream()
                        .flatMap(slice -> slice.abortedTransactions().stream())
                        .distinct()
                        .sorted(Comparator.comparingLong(AbortedTransaction::markerOffset))
                        .toList();
        Optional<byte[]> footer =
                log.producersAt(object.endOffset()).stream()
                        .flatMap(producers -> Stream.of(producers, withoutIdle(producers)))
                        .flatMap(producers ->
                                fitted(index.with(aborted, producers), object).stream())
                        .findFirst();
        if (footer.isEmpty()) {
            return false;
        }
        stored.store()
                .put(
                        stored.keys().of(object),
                        ObjectContent.of(batches, 0, object.sizeBytes())
                                .then(ObjectContent.of(footer.get())));
        stored.footer(object);
        return true;
    }

    /** Producers expire by the clock, so a later snapshot of one offset can have another size. */
    private Optional<byte[]> fitted(ObjectFooter footer, TierEntry object) {
        int padding = object.footerBytes() - FooterCodec.encode(footer).length;
        return padding == 0 || (padding > 0 && mayPad)
                ? Optional.of(FooterCodec.encodePadded(footer, padding))
                : Optional.empty();
    }

    private static ProducerSnapshot withoutIdle(ProducerSnapshot producers) {
        ProducerTable table = ProducerTable.from(producers);
        table.forgetAllBut(0);
        return table.snapshot(producers.offset());
    }

    private static LogBytes joined(List<LogSlice> slices) {
        return (target, position) -> {
            long at = position;
            long sliceStart = 0;
            for (LogSlice slice : slices) {
                if (target.hasRemaining() && at < sliceStart + slice.sizeBytes()) {
                    at += TierUpload.bytesOf(slice).read(target, at - sliceStart);
                }
                sliceStart += slice.sizeBytes();
            }
            return (int) (at - position);
        };
    }
}
