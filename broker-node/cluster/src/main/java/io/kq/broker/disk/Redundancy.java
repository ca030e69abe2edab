package io.kq.broker.disk;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionRef;
import java.util.function.Supplier;

/** Whether the cluster can do without one node. Not thread-safe. */
final class Redundancy {
    private final int nodeId;
    private final Supplier<MetadataImage> metadata;
    private long checkedIndex = Long.MIN_VALUE;
    private boolean rejectsWrites;
    private boolean exhausted;

    Redundancy(int nodeId, Supplier<MetadataImage> metadata) {
        this.nodeId = nodeId;
        this.metadata = metadata;
    }

    /** For a node that has stepped aside. Unless it is fenced, nobody has taken over. */
    boolean needsNode() {
        MetadataImage image = scanned();
        return rejectsWrites || image.isUp(nodeId) || quorumNeedsNode(image);
    }

    /** Whether a partition has lost another replica, and would reject writes without this one. */
    boolean isExhausted() {
        scanned();
        return exhausted;
    }

    /** Scans the partitions only when the metadata has changed. */
    private MetadataImage scanned() {
        MetadataImage image = metadata.get();
        if (image.index() != checkedIndex) {
            checkedIndex = image.index();
            rejectsWrites = image.partitionsOn(nodeId).stream().anyMatch(Redundancy::rejectsWrites);
            exhausted = image.partitionsOn(nodeId).stream().anyMatch(this::hasNoneToSpare);
        }
        return image;
    }

    /** A stalled voter still votes, but cannot lead. */
    private boolean quorumNeedsNode(MetadataImage image) {
        var voters = Witnesses.of(nodeId, image).voters();
        long others = voters.stream().filter(id -> id != nodeId && image.isUp(id)).count();
        return voters.contains(nodeId) && 2 * others <= voters.size();
    }

    private static boolean rejectsWrites(PartitionRef ref) {
        PartitionImage partition = ref.state();
        return !partition.hasLeader() || partition.isr().size() < ref.topic().minIsr(partition);
    }

    private boolean hasNoneToSpare(PartitionRef ref) {
        PartitionImage partition = ref.state();
        int inSync = partition.isr().size();
        return partition.isr().contains(nodeId)
                && inSync == ref.topic().minIsr(partition)
                && inSync < partition.originalReplicas().size();
    }
}
