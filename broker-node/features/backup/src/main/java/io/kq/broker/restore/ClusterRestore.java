package io.kq.broker.restore;

import io.kq.broker.birth.ClusterId;
import io.kq.broker.birth.DirectoryIdentity;
import io.kq.broker.birth.DirectoryIdentity.Voter;
import io.kq.broker.birth.IdentityFile;
import io.kq.broker.birth.MetadataLocation;
import io.kq.broker.config.HostPort.Peer;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.schema.PendingRestore;
import io.kq.log.layout.StoreLayout;
import io.kq.metadata.record.Capability;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.runtime.RandomSource;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes a stopped node's disks those of a cluster that is restored from a backup. Run on each node
 * with the same file: the voter with the lowest id begins the metadata anew, alone; the others join
 * it when they start. Records stay where they are. Nothing is deleted: what has no place in the
 * restored cluster is renamed. Blocking; with the data directories locked.
 *
 * <p>The restored cluster has another id, the same on all nodes. So a node that was left out, or a
 * voter of the old quorum that comes back, is refused instead of taking part with what it knows.
 */
public final class ClusterRestore {

    private static final String FROM_BUCKET = "--from-bucket";
    private static final String READ_ONLY = "--read-only";

    /** How the operator names the backup on the other nodes. */
    private final String argument;

    private final ClusterBackup backup;
    private final StoppedNode node;
    private final String clusterId;
    private final List<LeftAside> leftAside;

    /** Partitions that the node had, and whose logs are on none of its disks. */
    private final int lostCount;

    private ClusterRestore(
            String argument,
            ClusterBackup backup,
            StoppedNode node,
            List<LeftAside> leftAside,
            int lostCount) {
        this.argument = argument;
        this.backup = backup;
        this.node = node;
        // A rehearsal must not be able to join a real restore of the same backup.
        this.clusterId =
                argument.equals(READ_ONLY)
                        ? ClusterId.restored(restoredId(backup) + READ_ONLY)
                        : restoredId(backup);
        this.leftAside = leftAside;
        this.lostCount = lostCount;
    }

    /**
     * Looks at the file and the disks; changes nothing.
     *
     * @throws StartRefusedException the file is damaged or of another cluster, the restore was done
     *     already, or the node knows more than the file
     */
    public static ClusterRestore plan(Path file, StoppedNode node) {
        ClusterBackup backup;
        try {
            backup = BackupFile.read(file);
        } catch (IOException e) {
            throw StartRefusedException.failed(
                    "BACKUP_UNUSABLE",
                    file + " cannot be used: " + problem(e),
                    "use another backup; kq cluster backup creates one");
        }
        return plan(backup, file.toString(), "this " + file, node);
    }

    /** The same for the backup under a key of the object store. */
    static ClusterRestore planFromBucket(ClusterBackup backup, String key, StoppedNode node) {
        return plan(backup, key, FROM_BUCKET, node);
    }

    /** What it would do once the node's data directories are moved aside. Not to be executed. */
    static ClusterRestore planForEmptiedDisks(ClusterBackup backup, String key, StoppedNode node) {
        requireFit(backup, key, node);
        return new ClusterRestore(FROM_BUCKET, backup, node, List.of(), 0);
    }

    /**
     * Whether the node has newer metadata than a restore point, or logs that may go on after it.
     */
    static boolean hasLaterState(ClusterBackup point, StoppedNode node) throws IOException {
        for (Path directory : node.directories()) {
            if (!new StoreLayout(directory).listPartitions().isEmpty()) {
                return true;
            }
        }
        return LeftAside.lastChange(node.raftDirectory())
                .filter(changed -> changed > point.takenAtMillis())
                .isPresent();
    }

    /** Also sets aside the logs whose records the store's later uploads would replace. */
    ClusterRestore settingAside(DivergedLogs diverged) {
        List<LeftAside> all = new ArrayList<>(leftAside);
        all.addAll(diverged.logs());
        return new ClusterRestore(argument, backup, node, all, lostCount);
    }

    /** The same under the cluster id of a read-only restore. */
    ClusterRestore readOnly() {
        return new ClusterRestore(READ_ONLY, backup, node, leftAside, lostCount);
    }

    private static ClusterRestore plan(
            ClusterBackup backup, String file, String argument, StoppedNode node) {
        requireFit(backup, file, node);
        try {
            refuseOlder(file, backup, node);
            List<LeftAside> leftAside = new ArrayList<>();
            for (Path directory : node.directories()) {
                leftAside.addAll(LeftAside.logsWithoutTopic(directory, node.id(), backup));
            }
            // A restore from the store expects empty disks, and lowers the offsets itself.
            int lostCount = argument.equals(FROM_BUCKET) ? 0 : lostCount(backup, node);
            return new ClusterRestore(argument, backup, node, leftAside, lostCount);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private static void requireFit(ClusterBackup backup, String file, StoppedNode node) {
        requireKnownVersion(backup, file);
        // Refuses another node's metadata.dir before anything has changed.
        metadataDirectories(node);
        for (Path directory : node.directories()) {
            new IdentityFile(directory)
                    .written()
                    .ifPresent(identity -> refuseUnfit(identity, directory, backup, node));
        }
    }

    /** The directories besides the first data directory in which the node has Raft logs. */
    static Set<Path> metadataDirectories(StoppedNode node) {
        try {
            return MetadataLocation.occupied(node.firstDirectory(), node.metadataDirectory());
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    static void requireKnownVersion(ClusterBackup backup, String file) {
        RestoredCluster.problem(backup)
                .ifPresent(why -> {
                    throw StartRefusedException.failed(
                            "BACKUP_TOO_NEW",
                            file + " cannot be used: " + why,
                            "restore with the version of kq that the cluster ran");
                });
    }

    static String summary(ClusterBackup backup) {
        return "Backup of cluster "
                + backup.clusterId()
                + ", taken "
                + time(backup.takenAtMillis())
                + ": "
                + backup.contents();
    }

    private static int lostCount(ClusterBackup backup, StoppedNode node) throws IOException {
        Set<TopicIdPartition> logs = new HashSet<>();
        for (Path directory : node.directories()) {
            logs.addAll(new StoreLayout(directory).listPartitions());
        }
        int count = 0;
        for (Topic topic : backup.topics()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                boolean had = topic.partitions().get(i).replicas().contains(node.id());
                count += had && !logs.contains(new TopicIdPartition(topic.id(), i)) ? 1 : 0;
            }
        }
        return count;
    }

    private static String problem(IOException e) {
        return e instanceof FileSystemException
                ? FileProblem.of(e)
                : String.valueOf(e.getMessage());
    }

    static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String restoredId(ClusterBackup backup) {
        return ClusterId.restored(backup.clusterId() + " " + backup.takenAtMillis());
    }

    private static void refuseUnfit(
            DirectoryIdentity identity, Path directory, ClusterBackup backup, StoppedNode node) {
        if (identity.nodeId() != node.id()) {
            throw StartRefusedException.failed(
                    "NODE_MISMATCH",
                    "the disk "
                            + directory
                            + " belongs to node "
                            + identity.nodeId()
                            + ", but node.id is "
                            + node.id(),
                    "correct node.id or data.dirs");
        }
        // Once it has run it was told who votes, and may have logs that the backup does not know.
        boolean hasRun = identity.raftStarted() || identity.votersVersion() > 0;
        if (identity.clusterId().equals(restoredId(backup)) && hasRun) {
            throw StartRefusedException.failed(
                    "ALREADY_RESTORED",
                    "node " + node.id() + " was restored from this backup and has run since",
                    "start it");
        }
        boolean fits =
                !identity.hasCluster()
                        || identity.clusterId().equals(backup.clusterId())
                        || identity.clusterId().equals(restoredId(backup));
        if (!fits) {
            throw StartRefusedException.failed(
                    "CLUSTER_MISMATCH",
                    "the disk "
                            + directory
                            + " belongs to cluster "
                            + identity.clusterId()
                            + ", but the backup is of cluster "
                            + backup.clusterId(),
                    "use a backup of that cluster, or an empty data directory");
        }
    }

    /** What is on the disk of a voter may be newer, and would be given up for what is older. */
    private static void refuseOlder(String file, ClusterBackup backup, StoppedNode node)
            throws IOException {
        Optional<Long> changed = LeftAside.lastChange(node.raftDirectory());
        if (changed.isPresent() && changed.get() > backup.takenAtMillis()) {
            throw StartRefusedException.failed(
                    "NEWER_METADATA",
                    "node "
                            + node.id()
                            + " has metadata from "
                            + time(changed.get())
                            + ", but "
                            + file
                            + " is from "
                            + time(backup.takenAtMillis()),
                    "back up this node's metadata, and use that backup on all nodes: kq server"
                            + " backup");
        }
    }

    ClusterBackup backup() {
        return backup;
    }

    /** Of the restored cluster. */
    String clusterId() {
        return clusterId;
    }

    /** Says what {@link #execute} would do. */
    public void describe(PrintStream out) {
        out.println(summary(backup));
        out.println(
                node.isFounder()
                        ? "Node "
                                + node.id()
                                + " bootstraps cluster "
                                + clusterId
                                + " from the backup as its only voter"
                        : "Node "
                                + node.id()
                                + " joins cluster "
                                + clusterId
                                + ", which node "
                                + node.founder().nodeId()
                                + " bootstraps");
        if (lostCount > 0) {
            out.println(
                    "  records of "
                            + lostCount
                            + " partition(s) that it hosted are not on its disks: are all disks"
                            + " mounted?");
        }
        leftAside.forEach(left -> out.println("  set aside: " + left));
        Stream.concat(Stream.of(node.firstDirectory()), metadataDirectories(node).stream())
                .map(directory -> directory.resolve("raft"))
                .filter(Files::exists)
                .forEach(raft -> out.println("  set aside: " + raft + ", its old metadata"));
    }

    /** Does it. Whoever is interrupted may run it again. */
    public void execute(RandomSource random, long nowMillis) {
        execute(backup, random, nowMillis);
    }

    /** The same with the backup as the object store has brought it up to date. */
    void execute(ClusterBackup updated, RandomSource random, long nowMillis) {
        try {
            for (LeftAside left : leftAside) {
                left.rename();
            }
            for (Path directory : metadataDirectories(node)) {
                MetadataLocation.setAside(directory);
            }
            MetadataLocation.forget(node.firstDirectory());
            LeftAside.rename(node.raftDirectory());
            if (!argument.equals(READ_ONLY)) {
                LeftAside.rename(ReadOnlyRestore.overlayIn(node.firstDirectory()));
            }
            if (node.isFounder()) {
                new RestoredCluster(updated, clusterId, node.shardCount(), nowMillis)
                        .firstState()
                        .write(node.raftDirectory());
            }
            if (Capability.SCHEMA_REGISTRY.isSupportedBy(backup)) {
                Files.createDirectories(node.directories().get(0));
                new PendingRestore(node.directories().get(0)).write(backup);
            }
            // The first directory last: until then the node does not start.
            for (int i = node.directories().size() - 1; i >= 0; i--) {
                new IdentityFile(node.directories().get(i)).write(identity(i == 0, random));
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** New ids throughout: no vote of before counts under them. */
    private DirectoryIdentity identity(boolean first, RandomSource random) {
        DirectoryIdentity fresh = DirectoryIdentity.fresh(node.id(), random.nextUuid());
        List<Voter> voters =
                first && node.isFounder()
                        ? List.of(
                                new Voter(
                                        node.id(),
                                        fresh.directoryId(),
                                        node.raftAddress(),
                                        node.founder().address()))
                        : List.of();
        return fresh.in(clusterId, voters, 0);
    }

    /** What is left to be done, by a person. */
    public void tellNext(PrintStream out) {
        List<Integer> others =
                node.peers().stream()
                        .map(Peer::nodeId)
                        .filter(id -> id != node.founder().nodeId())
                        .toList();
        out.println("Done. Next:");
        if (argument.equals(READ_ONLY)) {
            out.println("  start node " + node.id() + ", and no other");
            return;
        }
        out.println(
                argument.equals(FROM_BUCKET)
                        ? "  on every other node: the same command"
                        : "  on every other node that has data: the same command with " + argument);
        out.println("  start node " + node.founder().nodeId() + ", then the others");
        others.forEach(id -> out.println("  kq cluster add-voter " + id));
        List<String> unsure =
                backup.groups().stream().filter(ClusterRestore::isUnsure).map(Group::id).toList();
        if (lostCount > 0 && !unsure.isEmpty()) {
            out.println(
                    "  if no node has these records any more, before consumers start, for each"
                            + " group G of "
                            + String.join(", ", unsure)
                            + ":");
            out.println(
                    "    kq groups --reset-offsets --group G --all-topics --to-earliest --execute");
        }
    }

    /** By offsets without a leader epoch nobody can see that what was before them is lost. */
    private static boolean isUnsure(Group group) {
        return group.offsets().values().stream()
                .anyMatch(at -> at.offset() > 0 && at.leaderEpoch() < 0);
    }

    static StartRefusedException unusable(IOException e) {
        return StartRefusedException.failed(
                "DATA_DIRECTORY_UNUSABLE",
                "a data directory cannot be used: " + e,
                "fix the problem, and run this command again");
    }
}
