package io.kq.broker.partition.core.share;

import io.kq.protocol.OffsetRanges;
import java.util.ArrayList;
import java.util.List;

/**
 * The offsets beyond a share partition's end offset that its group has already finished elsewhere,
 * such as in the cluster from which the topic was mirrored or restored. They are hidden from reads,
 * so that they look like offsets without a record.
 */
record FinishedAhead(OffsetRanges offsets) {
    static final FinishedAhead NONE = new FinishedAhead(OffsetRanges.NONE);

    /** Marks the finished offsets as empty, and splits batches that are only partly finished. */
    List<LogBatch> hideIn(List<LogBatch> batches) {
        if (offsets.end() <= batches.get(0).baseOffset()) {
            return batches;
        }
        List<LogBatch> parts = new ArrayList<>();
        for (LogBatch batch : batches) {
            for (long at = batch.baseOffset(); at < batch.nextOffset(); ) {
                long end = Math.min(batch.nextOffset(), offsets.nextBound(at));
                parts.add(
                        new LogBatch(
                                at,
                                end,
                                offsets.contains(at) ? LogBatch.Content.NOTHING : batch.content()));
                at = end;
            }
        }
        return parts;
    }

    Preview hideIn(Preview preview) {
        return offsets.end() <= preview.start()
                ? preview
                : preview.only(entry -> !offsets.contains(entry.offset()));
    }
}
