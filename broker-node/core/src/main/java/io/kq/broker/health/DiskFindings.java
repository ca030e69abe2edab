package io.kq.broker.health;

import io.kq.log.disk.DirectoryReport;
import io.kq.metadata.controller.DiskReport;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.Demotion;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Findings about directories that are stalled or slow. Pure. */
public final class DiskFindings {
    private DiskFindings() {}

    /** For the active controller, which speaks for a node that may be unable to respond. */
    public static List<Finding> ofReports(List<DiskReport> reports, MetadataImage image) {
        return reports.stream().flatMap(report -> of(report, image).stream()).toList();
    }

    private static Optional<Finding> of(DiskReport report, MetadataImage image) {
        int id = report.nodeId();
        String subject = subject(report.directory(), id);
        return switch (report.condition()) {
            case HEALTHY -> Optional.empty();
            case STALLED ->
                    Optional.of(
                            Finding.of(
                                    FindingKind.DIRECTORY_STALLED,
                                    1,
                                    subject + " has stalled.",
                                    "The node is fenced and rejects clients. It returns by itself"
                                            + " once the disk has worked for a while.",
                                    check(id)));
            case SLOW ->
                    Optional.of(
                            Finding.of(
                                    FindingKind.DIRECTORY_SLOW,
                                    1,
                                    subject + " is much slower than those of its peers.",
                                    slowImpact(id, image),
                                    check(id)));
        };
    }

    private static String slowImpact(int nodeId, MetadataImage image) {
        return Demotion.isDemoted(nodeId, image)
                ? "Until the disk recovers, the node leads and is in an ISR only where it is"
                        + " needed."
                : "It delays writes. The node is not demoted yet: that needs metadata.version 9,"
                        + " and is limited to a third of the nodes.";
    }

    /** For a node's own directories that are slow, although it does not ask to be demoted. */
    public static List<Finding> ofSlow(int nodeId, Map<String, Duration> latencies) {
        return latencies.entrySet().stream()
                .map(one -> slow(nodeId, one.getKey(), one.getValue()))
                .toList();
    }

    private static Finding slow(int nodeId, String directory, Duration latency) {
        return Finding.of(
                FindingKind.DIRECTORY_SLOW,
                1,
                subject(directory, nodeId)
                        + " takes "
                        + latency.toMillis()
                        + " ms or more to sync a write.",
                "It delays commits and writes. The node is not demoted, because no peers are much"
                        + " faster, it lacks CPU, or disk.slow.demotion.enable is false.",
                check(nodeId));
    }

    /** For a node's own directories whose background syncs miss their interval. */
    public static List<Finding> ofOverdueSyncs(int nodeId, List<DirectoryReport> directories) {
        return directories.stream()
                .flatMap(one -> one.overdueSync().map(age -> overdue(nodeId, one, age)).stream())
                .toList();
    }

    private static Finding overdue(int nodeId, DirectoryReport directory, Duration age) {
        return Finding.of(
                FindingKind.DIRECTORY_SLOW,
                1,
                subject(directory.directory().toString(), nodeId)
                        + " has records that are not synced after "
                        + age.toSeconds()
                        + " s.",
                "The disk cannot sync all written partitions in time. A power loss would take more"
                        + " records from this node, and its recovery would take longer.",
                "give node " + nodeId + " a volume with more IOPS, or fewer partitions");
    }

    /** For a node's own directories, whose writes have waited so long. */
    public static List<Finding> ofBlocked(int nodeId, List<WorkAge> directories) {
        return directories.stream()
                .filter(WorkAge::isOverdue)
                .map(wait -> blocked(nodeId, wait))
                .toList();
    }

    private static Finding blocked(int nodeId, WorkAge wait) {
        return Finding.of(
                FindingKind.DIRECTORY_STALLED,
                1,
                subject(wait.subject(), nodeId)
                        + " has completed no write for "
                        + wait.age().toSeconds()
                        + " s.",
                "Requests wait for it. The node does not step aside, because no other nodes can"
                        + " take over or disk.stall.fencing.enable is false.",
                check(nodeId));
    }

    private static String subject(String directory, int nodeId) {
        return "Directory " + directory + " of node " + nodeId;
    }

    private static String check(int nodeId) {
        return "check the volume of node " + nodeId + " and its limits (iostat -x, dmesg)";
    }
}
