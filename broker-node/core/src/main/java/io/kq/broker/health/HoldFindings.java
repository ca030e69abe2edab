package io.kq.broker.health;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.HoldStatus;
import io.kq.log.disk.DirectoryReport;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Warns of holds that endanger a node's disk. Names no topic or group. Pure. */
public final class HoldFindings {

    private HoldFindings() {}

    /**
     * Only leaders know what is held. In a balanced cluster a node stores what it leads times the
     * replication factor. The holds endanger a directory that has less than that left: it is full
     * before they have lasted as long again.
     */
    public static List<Finding> of(
            int nodeId,
            List<HoldStatus> holds,
            MetadataImage image,
            List<DirectoryReport> directories) {
        // The holds of one partition overlap.
        Map<TopicIdPartition, Long> byPartition = new HashMap<>();
        for (HoldStatus status : holds) {
            int replicaCount =
                    image.partition(status.id()).map(at -> at.replicas().size()).orElse(1);
            byPartition.merge(status.id(), status.bytes() * replicaCount, Math::max);
        }
        long heldBytes = byPartition.values().stream().mapToLong(Long::longValue).sum();
        long usableBytes =
                directories.stream()
                        .filter(directory -> directory.freeBytes() >= 0)
                        .mapToLong(one -> Math.max(0, one.freeBytes() - one.reserveBytes()))
                        .min()
                        .orElse(Long.MAX_VALUE);
        if (heldBytes <= usableBytes) {
            return List.of();
        }

        Hold largest = Collections.max(holds, Comparator.comparingLong(HoldStatus::bytes)).hold();
        return List.of(
                Finding.of(
                        FindingKind.HOLDS_ENDANGER_DISK,
                        1,
                        "Node "
                                + nodeId
                                + " keeps about "
                                + heldBytes
                                + " bytes beyond their retention or compaction, and has room for "
                                + usableBytes
                                + " more.",
                        "The disk fills unless the holds end. The largest is of the kind "
                                + largest.kind().code()
                                + ".",
                        "find the topics in the metric kq_hold_bytes",
                        "kq topics --describe --topic TOPIC"));
    }
}
