package io.kq.broker.partition.files;

import io.kq.metadata.image.HistoryPoint;
import io.kq.metadata.image.MetadataImage.ClusterInfo;
import io.kq.metadata.record.ControllerTerm;
import io.kq.protocol.TopicIdPartition;
import java.util.Optional;
import java.util.Set;

/**
 * The newest position in the metadata log that a data directory has seen. It is used to detect that
 * the metadata was rolled back. Pure.
 *
 * @param sequence the sequence number of the last metadata batch
 * @param term the controller term of that batch; empty below {@code metadata.version} 10
 * @param replicas the local logs that this metadata assigned to the node, or whose deletion was
 *     pending
 * @param refused whether the node has since detected a rollback and stopped
 */
public record SeenMetadata(
        long sequence,
        Optional<ControllerTerm> term,
        Set<TopicIdPartition> replicas,
        boolean refused) {

    public SeenMetadata {
        replicas = Set.copyOf(replicas);
    }

    public static SeenMetadata of(ClusterInfo cluster, Set<TopicIdPartition> replicas) {
        long sequence = cluster.lastBatchSequence();
        return new SeenMetadata(sequence, cluster.termAt(sequence), replicas, false);
    }

    public SeenMetadata asRefused() {
        return new SeenMetadata(sequence, term, replicas, true);
    }

    public HistoryPoint.Verdict in(ClusterInfo current) {
        return new HistoryPoint(sequence, term).in(current);
    }
}
