package io.kq.broker.health;

import io.kq.broker.scrub.ScrubReport;
import io.kq.runtime.Bugs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The bugs and the damage that a node has met. Whoever may see the health may see these, so they
 * name no topic and quote no exception's message. Pure.
 */
public final class IntegrityFindings {

    /** A bug that fails one request must not leave the cluster degraded until a restart. */
    private static final Duration BUG_SHOWN_FOR = Duration.ofMinutes(10);

    private IntegrityFindings() {}

    /** {@code nowNanos} is of the system's clock, like the time of a bug. */
    public static List<Finding> ofBugs(
            int nodeId, Optional<Bugs.Report> latest, int stoppedReplicas, long nowNanos) {
        String search =
                "search the log of node " + nodeId + " for " + Bugs.MARKER + ", and report the bug";
        List<Finding> findings = new ArrayList<>();
        if (stoppedReplicas > 0) {
            findings.add(
                    Finding.of(
                            FindingKind.REPLICA_STOPPED,
                            stoppedReplicas,
                            Phrases.count(stoppedReplicas, "replica", "is", "are")
                                    + " out of service on broker "
                                    + nodeId
                                    + " after an internal error.",
                            "The files are kept. A partition without another in-sync replica is"
                                    + " unavailable.",
                            "restart node " + nodeId + ", which recovers the logs",
                            search));
        }
        if (latest.isPresent() && nowNanos - latest.get().nanos() < BUG_SHOWN_FOR.toNanos()) {
            findings.add(
                    Finding.of(
                            FindingKind.INTERNAL_ERROR,
                            1,
                            "Node "
                                    + nodeId
                                    + " had an internal error in the last "
                                    + BUG_SHOWN_FOR.toMinutes()
                                    + " minutes: "
                                    + latest.get().cause().getClass().getSimpleName()
                                    + ".",
                            "This is a bug in kq. A request or a background task has failed.",
                            search));
        }
        return findings;
    }

    /** {@code strays} are the directories of logs that were set aside. */
    public static List<Finding> ofStrays(int nodeId, List<Path> strays) {
        if (strays.isEmpty()) {
            return List.of();
        }
        String parents =
                strays.stream()
                        .map(stray -> String.valueOf(stray.getParent()))
                        .distinct()
                        .collect(Collectors.joining(", "));
        return List.of(
                Finding.of(
                        FindingKind.STRAY_LOGS,
                        strays.size(),
                        Phrases.count(strays.size(), "log", "is", "are")
                                + " set aside on broker "
                                + nodeId
                                + ".",
                        "The metadata neither assigns them to this broker nor is known to have"
                                + " removed them. They use disk space, and may be the only copy of"
                                + " their records.",
                        "check the directories named *.stray in "
                                + parents
                                + ", and delete those that you do not need; the node can keep"
                                + " running"));
    }

    public static List<Finding> ofScrubber(int nodeId, ScrubReport report) {
        List<Finding> findings = new ArrayList<>();
        if (report.unrepairedCount() > 0) {
            findings.add(
                    Finding.of(
                            FindingKind.REPLICA_UNREPAIRED,
                            report.unrepairedCount(),
                            Phrases.count(report.unrepairedCount(), "replica", "has", "have")
                                    + " damaged or unreadable data on broker "
                                    + nodeId
                                    + ".",
                            "The repair waits until min.insync.replicas other replicas, and at"
                                + " least two, are in sync. A read of the damaged batch quarantines"
                                + " the replica.",
                            "search the log of node "
                                    + nodeId
                                    + " for 'Failed to repair' and 'Failed to check', and check its"
                                    + " disk",
                            "start the brokers of the other replicas, or reassign the partition to"
                                    + " three; without a good copy, copy the records out and delete"
                                    + " them up to the damage"));
        }
        if (report.overdue()) {
            findings.add(
                    Finding.of(
                            FindingKind.SCRUB_OVERDUE,
                            1,
                            "Broker "
                                    + nodeId
                                    + " has not checked all its replicas for "
                                    + report.passAge().toDays()
                                    + " days.",
                            "Damage may stay unnoticed until that replica is needed.",
                            "raise log.scrub.bytes.per.second, or search the node's log for 'Failed"
                                    + " to check a replica'"));
        }
        return findings;
    }
}
