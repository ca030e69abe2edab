package io.kq.log.segment;

import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.ArrayList;
import java.util.List;

/** Chooses the batches that one write puts into one segment (ADR 37). Pure. */
public final class RunChoice {

    /** What differs between a client's batches and a leader's. */
    public interface Rules {

        /** Whether {@code next} may share a write with the batch before it. */
        boolean joins(BatchBytes last, BatchBytes next);

        /**
         * The batch as it is stored in a log that ends at {@code end}.
         *
         * @throws RejectedException if it may not stand there
         */
        StampedBatch stamp(BatchBytes batch, LogTail end);
    }

    private RunChoice() {}

    /**
     * The first of {@code batches}, and those behind it for as long as the rules and the room in
     * the segment allow. One that is refused ends the run: it is the first of the next.
     *
     * @throws RejectedException if the first is refused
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
            } catch (RejectedException refused) {
                break;
            }
        }
        return run;
    }
}
