package io.kq.metadata.image;

import io.kq.metadata.image.MetadataImage.ClusterInfo;
import io.kq.metadata.record.ControllerTerm;
import java.util.Optional;

/**
 * A metadata batch. A rolled-back quorum uses its sequence again, but in another term. Pure.
 *
 * @param term empty if the cluster records no terms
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

    /** {@code current} was committed after this was seen, so it cannot merely lag. */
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
