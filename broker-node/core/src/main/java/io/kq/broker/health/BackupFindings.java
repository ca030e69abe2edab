package io.kq.broker.health;

import io.kq.broker.tiering.StoreLock;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Findings about the cluster backup. Pure. */
public final class BackupFindings {

    private BackupFindings() {}

    /** Only for a cluster that has an object store, and could turn the backup on. */
    static Optional<Finding> unprotected(HealthFacts facts) {
        MetadataImage image = facts.image();
        if (image.tiers().claim().isEmpty()
                || !image.cluster().supports(Capability.CONTINUOUS_BACKUP)) {
            return Optional.empty();
        }
        List<String> topics = image.unprotectedTopics();
        if (topics.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Finding.of(
                        FindingKind.TOPICS_UNPROTECTED,
                        topics.size(),
                        Phrases.count(topics.size(), "topic", "is", "are")
                                + " not copied to the object store"
                                + Phrases.listing(
                                        topics.stream().filter(facts.topicVisible()).toList(),
                                        topics.size()),
                        "A restore from the bucket would lack their records.",
                        image.brokerConfigs().backsUp()
                                ? "remove remote.backup.enable=false or"
                                        + " remote.log.copy.disable=true from their configs"
                                : "kq configs --alter --entity-type brokers --entity-default"
                                        + " --add-config remote.backup.enable=true"));
    }

    /** {@code obstacle} is what the next point waits for, or empty. */
    public static Finding stale(Duration age, String obstacle) {
        return Finding.of(
                FindingKind.RESTORE_POINT_STALE,
                1,
                "The cluster has had no restore point for "
                        + age.toMinutes()
                        + " min"
                        + (obstacle.isEmpty() ? "." : ": " + obstacle + "."),
                "A consistent restore would lose everything since, and compaction is delayed.",
                "fix offline partitions and the object store first",
                "kq doctor (finds hanging transactions)");
    }

    /**
     * Why the newest restore point lacks records.
     *
     * @param copyProblems one for each affected partition that the node leads
     * @param offlineCount the partitions that the point has left out
     */
    public static List<Finding> incomplete(
            int nodeId, List<String> copyProblems, int offlineCount) {
        List<Finding> findings = new ArrayList<>();
        if (!copyProblems.isEmpty()) {
            findings.add(
                    Finding.of(
                            FindingKind.BACKUP_INCOMPLETE,
                            copyProblems.size(),
                            Phrases.count(copyProblems.size(), "partition", "has", "have")
                                    + " an incomplete backup on node "
                                    + nodeId
                                    + ": "
                                    + copyProblems.get(0)
                                    + ".",
                            "A restore would lack records. The leader uploads lost objects again if"
                                    + " it can.",
                            "check the bucket's lifecycle rules",
                            "kq server verify"));
        }
        if (offlineCount > 0) {
            findings.add(
                    Finding.of(
                            FindingKind.BACKUP_INCOMPLETE,
                            offlineCount,
                            Phrases.count(offlineCount, "partition", "was", "were")
                                    + " unavailable or lagging for the newest restore point.",
                            "A restore would have only their uploaded records.",
                            "bring the partitions back, or delete their topics",
                            "if uploads lag, check the store and look for hanging transactions",
                            "kq server verify (names them)"));
        }
        return findings;
    }

    /** {@code keys} are those of the metadata backups and uploads that were set aside. */
    public static List<Finding> setAside(List<String> keys) {
        List<String> uploads =
                keys.stream().filter(key -> key.startsWith(TierKeys.SET_ASIDE_UPLOADS)).toList();
        List<String> backups =
                keys.stream().filter(key -> !key.startsWith(TierKeys.SET_ASIDE_UPLOADS)).toList();
        List<Finding> findings = new ArrayList<>();
        if (!backups.isEmpty()) {
            findings.add(
                    Finding.of(
                            FindingKind.BACKUP_SET_ASIDE,
                            backups.size(),
                            "The voters have lost metadata that the backup "
                                    + backups.get(0)
                                    + " has.",
                            "Later topics, ACLs and users are missing, and deleted ones are back.",
                            "to recover them, restore from that object (docs/operate/restore.md)",
                            "otherwise delete it from the object store"));
        }
        if (!uploads.isEmpty()) {
            findings.add(
                    Finding.of(
                            FindingKind.BACKUP_SET_ASIDE,
                            uploads.size(),
                            "A partition has lost records that the object "
                                    + uploads.get(0)
                                    + " has.",
                            "New records get their offsets.",
                            "read them, and produce them again (docs/operate/restore.md)",
                            "then delete the objects under " + TierKeys.SET_ASIDE_UPLOADS));
        }
        return findings;
    }

    public static Finding locked() {
        return Finding.of(
                FindingKind.REMOTE_STORAGE_BLOCKED,
                1,
                "The object store " + StoreLock.PROBLEM + ".",
                "Nothing expires there, and a restore cannot take it over.",
                "remove the lock, and protect the bucket by versioning or replication");
    }

    /** Of a node that is elected for partitions whose records it has yet to download. */
    public static Finding downloading(int nodeId, int count, Optional<String> error) {
        return Finding.of(
                FindingKind.BACKUP_DOWNLOADING,
                count,
                Phrases.count(count, "partition", "is", "are")
                        + " being downloaded from the backup on node "
                        + nodeId
                        + error.map(cause -> ", which fails: " + cause).orElse("")
                        + ".",
                "Clients cannot use them until then.",
                error.isEmpty()
                        ? "wait for the download"
                        : "check the store and the disk, or put the object back; the topic config"
                                + " unclean.leader.election.enable=true gives damaged records up");
    }
}
