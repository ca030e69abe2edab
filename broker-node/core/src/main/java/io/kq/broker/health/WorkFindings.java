package io.kq.broker.health;

import io.kq.runtime.work.WorkAge;
import io.kq.runtime.work.WorkKind;
import io.kq.runtime.work.WorkMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Findings about work that a node should have finished by now. */
public final class WorkFindings {

    private WorkFindings() {}

    /** Adds one finding for each kind of overdue work. */
    public static NodeReport addTo(NodeReport report, WorkMonitor work) {
        if (report.details().filter(own -> own.controllerId() < 0).isPresent()) {
            // Without a controller nearly all work waits, and that has its own finding.
            return report;
        }
        List<Finding> findings = new ArrayList<>();
        for (WorkKind kind : WorkKind.values()) {
            work.oldest(kind)
                    .filter(WorkAge::isOverdue)
                    .ifPresent(oldest -> findings.add(finding(report.nodeId(), kind, oldest)));
        }
        return report.withFindings(findings);
    }

    private static Finding finding(int nodeId, WorkKind kind, WorkAge oldest) {
        String subject = oldest.subject().isEmpty() ? "" : " (" + oldest.subject() + ")";
        return Finding.of(
                FindingKind.WORK_OVERDUE,
                1,
                String.format(
                        Locale.ROOT,
                        "Node %d has waited %d s for %s%s.",
                        nodeId,
                        oldest.age().toSeconds(),
                        kind.awaited(),
                        subject),
                kind.impact(),
                "resolve the other findings first; without any, check the log, disk and network of"
                        + " node "
                        + nodeId);
    }
}
