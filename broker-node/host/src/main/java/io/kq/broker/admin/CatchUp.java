package io.kq.broker.admin;

import io.kq.broker.census.PartitionCensus;
import io.kq.broker.census.TopicPartitionImage;
import io.kq.metadata.image.PartitionImage;
import java.util.Optional;

/**
 * Whether a node has what was written while it was away. Until then it is not ready: who replaces
 * nodes one after the other, as Kubernetes does, would take the next one, and leave partitions with
 * too few replicas in sync to be written. Latched: what falls behind later is another matter, and
 * no reason to send clients away. Any thread.
 */
public final class CatchUp {

    private final int nodeId;
    private final PartitionCensus census;
    private volatile boolean done;

    public CatchUp(int nodeId, PartitionCensus census) {
        this.nodeId = nodeId;
        this.census = census;
    }

    /** What is missing; empty: nothing, or it once was so. To be asked once the node is active. */
    public Optional<String> missing() {
        if (done) {
            return Optional.empty();
        }
        long behind =
                census.take()
                        .hosted()
                        .map(TopicPartitionImage::state)
                        .filter(this::isBehind)
                        .count();
        done = behind == 0;
        return done
                ? Optional.empty()
                : Optional.of("replicas that are not in sync yet: " + behind);
    }

    /** Where nobody leads there is nobody to catch up with. */
    private boolean isBehind(PartitionImage partition) {
        return partition.hasLeader()
                && partition.targetReplicas().contains(nodeId)
                && partition.misses(nodeId);
    }
}
