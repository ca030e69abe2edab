package io.kq.broker.health;

import io.kq.broker.health.RemoteReport.Damage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Findings about tiered storage. Pure. */
public final class RemoteFindings {

    private static final long DAYS_MAX = 365;

    private RemoteFindings() {}

    static List<Finding> of(HealthFacts facts) {
        List<Finding> findings = new ArrayList<>();
        List<Damage> damaged = new ArrayList<>();
        for (NodeReport report : facts.reports().values()) {
            RemoteReport remote = report.remote();
            if (!remote.failure().isEmpty()) {
                findings.add(failing(report.nodeId(), remote));
            }
            if (!remote.blocker().isEmpty()) {
                findings.add(blocked(report.nodeId(), remote));
            }
            damaged.addAll(remote.damaged());
        }
        if (!damaged.isEmpty()) {
            findings.add(damaged(facts, damaged.stream().distinct().toList()));
        }
        return findings;
    }

    /** Of a node that was restored with {@code --read-only}. */
    public static Finding readOnly(int nodeId) {
        return Finding.of(
                FindingKind.REMOTE_STORAGE_READ_ONLY,
                1,
                "Node " + nodeId + " runs a read-only restore.",
                "New records and backups stay on its disk, and never reach the object store.",
                "for production, restore on empty disks without --read-only");
    }

    private static Finding failing(int nodeId, RemoteReport remote) {
        return Finding.of(
                FindingKind.REMOTE_STORAGE_FAILING,
                1,
                "Remote storage fails on node " + nodeId + ": " + sentence(remote.failure()),
                "Records that are only there may be unreadable. " + diskOutlook(remote),
                "check the store, and the remote.storage settings of node " + nodeId,
                "kq cluster brokers -o wide (shows the free space)");
    }

    private static Finding blocked(int nodeId, RemoteReport remote) {
        return Finding.of(
                FindingKind.REMOTE_STORAGE_BLOCKED,
                1,
                "Node "
                        + nodeId
                        + " cannot change its remote storage: "
                        + sentence(remote.blocker()),
                diskOutlook(remote),
                "give every node the same remote.storage.url, and no other cluster that prefix",
                "if a restore took the store over by mistake, run kq server reclaim on this node");
    }

    private static String diskOutlook(RemoteReport remote) {
        String kept = "Records stay on the disk until they are uploaded";
        return remote.diskSeconds() < 0
                ? kept + "."
                : kept + "; at the present rate it lasts " + roughly(remote.diskSeconds()) + ".";
    }

    private static String roughly(long seconds) {
        Duration time = Duration.ofSeconds(seconds);
        if (time.toDays() > DAYS_MAX) {
            return "over a year";
        }
        if (time.toDays() >= 2) {
            return "about " + time.toDays() + " days";
        }
        return "about "
                + (time.toHours() >= 2 ? time.toHours() + " hours" : time.toMinutes() + " min");
    }

    private static Finding damaged(HealthFacts facts, List<Damage> damaged) {
        List<Damage> visible =
                damaged.stream()
                        .filter(one -> facts.topicVisible().test(one.partition().topic()))
                        .toList();
        return Finding.of(
                FindingKind.REMOTE_OBJECT_DAMAGED,
                damaged.size(),
                Phrases.count(damaged.size(), "part", "is", "are")
                        + " missing or damaged in remote storage"
                        + Phrases.listing(
                                visible.stream().map(Damage::partition).toList(), damaged.size()),
                "Consumers that reach these records get an error, and skip nothing."
                        + (visible.isEmpty()
                                ? ""
                                : " First: " + sentence(visible.get(0).problem())),
                "restore the object from the bucket's versions or a backup; the nodes' logs name"
                        + " every one",
                "or give its records up with kq records --delete, which also deletes all before"
                        + " them");
    }

    private static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }
}
