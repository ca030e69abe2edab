package io.kq.log.segment;

import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses a <em>run</em>: the consecutive batches that one system call writes to one segment (ADR
 * 37). Pure.
 */
public final class RunChoice {

    /** The rules that differ between appends from a client and appends replicated from a leader. */
    public interface Rules {

        /** Whether {@code next} may share a write with the batch before it. */
        boolean joins(BatchBytes last, BatchBytes next);

        /**
         * Returns the batch as it will be stored in a log that ends at {@code end}.
         *
         * @throws RejectedException if it cannot be appended there
         */
        StampedBatch stamp(BatchBytes batch, LogTail end);
    }

    private RunChoice() {}

    /**
     * Returns the first batch, and those that follow while the rules and the segment's size allow.
     * A rejected batch ends the run, and its error is thrown when it starts the next one.
     *
     * @throws RejectedException if the first batch is rejected
     */
    public static List<StampedBatch> of(
            List<BatchBytes> batches, LogTail tail, long segmentBytes, Rules rules) {
        List<StampedBatch> run = new ArrayList<>(batches.size());
        run.add(rules.stamp(batches.get(0), tail));
        LogTail end = tail;
        for (int i = 1; i < batches.size(); i++) {
            BatchBytes next = batches.get(i);
            end = end.plus(run.get(i - 1).header());
            if (end.positionBytes() + next.sizeBytes() > segmentBytes
                    || !rules.joins(batches.get(i - 1), next)) {
                break;
            }
            try {
                run.add(rules.stamp(next, end));
            } catch (RejectedException rejected) {
                break;
            }
        }
        return run;
    }
}
