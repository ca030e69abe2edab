package io.kq.metadata.image;

import io.kq.metadata.image.MetadataImage.ClusterInfo;
import io.kq.metadata.record.ControllerTerm;
import java.util.Optional;

/**
 * Identifies one batch of the metadata log, so that a node can later check whether the quorum still
 * has it. A quorum whose disks were rolled back reuses sequence numbers, but in another term. Pure.
 *
 * @param term the controller term of the batch; empty if the cluster records no terms
 */
public record HistoryPoint(long sequence, Optional<ControllerTerm> term) {

    /** Whether a quorum's history has the batch. */
    public enum Verdict {
        INCLUDED,
        LOST,
        UNKNOWN
    }

    public static HistoryPoint lastOf(ClusterInfo cluster) {
        long sequence = cluster.lastBatchSequence();
        return new HistoryPoint(sequence, cluster.termAt(sequence));
    }

    /**
     * Checks whether the quorum's history has this batch.
     *
     * @param current a state that was committed after this batch was seen, so that a missing batch
     *     is lost and not merely yet to be applied
     */
    public Verdict in(ClusterInfo current) {
        if (current.lastBatchSequence() < sequence) {
            return Verdict.LOST;
        }
        if (term.isEmpty() || current.mayHaveDroppedTermAt(sequence)) {
            return Verdict.UNKNOWN;
        }
        return term.equals(current.termAt(sequence)) ? Verdict.INCLUDED : Verdict.LOST;
    }
}
