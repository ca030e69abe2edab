package io.kq.broker.restore;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.backup.StoredPurges;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.tiering.RecordPurge;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.broker.tiering.StoreTakeover.Owners;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectListing;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * {@code kq server reclaim}: gives the store back to this node's cluster after a restore took it
 * over. The node may be running. What the restored cluster added to the tiers is another history of
 * the same offsets, so it is moved aside. Blocking.
 */
public final class ReclaimCommand {

    private final StoppedNode node;
    private final ObjectStore store;
    private final RestoreCommand.Surroundings outside;

    /** {@code store} is empty without {@code remote.storage.url}, which is an error. */
    public ReclaimCommand(
            StoppedNode node, Optional<ObjectStore> store, RestoreCommand.Surroundings outside) {
        this.node = node;
        this.store = RetryingStore.required(store, "reclaim", outside);
        this.outside = outside;
    }

    /**
     * Says what it does, and does it unless this is a dry run.
     *
     * @throws StartRefusedException it cannot be done; if it was begun, it can be repeated
     */
    public void run(Set<Flag> flags) {
        CommandErrors.reporting(() -> reclaim(flags));
    }

    private void reclaim(Set<Flag> flags) throws ObjectStoreException, InterruptedException {
        String clusterId = clusterId();
        ClusterBackup backup = lastBackupOf(clusterId);
        StoreTakeover takeover = new StoreTakeover(store);
        Owners owners = takeover.owners();
        outside.out()
                .println(
                        "Cluster "
                                + clusterId
                                + " reclaims "
                                + store.location()
                                + " from "
                                + (owners.all().isEmpty()
                                        ? "no owner"
                                        : "cluster " + String.join(" and ", owners.all())));
        refuseRecords(writtenAfterRestore(backup), flags);
        reportPurges(backup);
        reportPurges(KeptTiers.asTopics(backup));

        Set<String> others = new TreeSet<>(owners.started());
        others.remove(clusterId);
        OwnerWatch watch = new OwnerWatch(store, outside);
        if (!flags.contains(Flag.EXECUTE)) {
            watch.warnIfRecent(others);
            outside.err().println("Dry run: nothing changed. Add --execute to apply.");
            return;
        }
        watch.requireUnlocked();
        if (!flags.contains(Flag.FORCE)) {
            watch.requireStopped(others, "stop that cluster, or add --force");
        }
        takeover.fenceFor(clusterId);
        watch.awaitFence();
        setAside(writtenAfterRestore(backup));
        new StoredPurges(store).limitTo(backup, outside.random());
        takeover.returnTo(clusterId);
        outside.out().println("Done. Running nodes resume their uploads within a minute.");
    }

    private String clusterId() {
        return node.clusterId()
                .orElseThrow(() ->
                        StartRefusedException.failed(
                                "CLUSTER_MISMATCH",
                                "the disk " + node.firstDirectory() + " belongs to no cluster",
                                "run this command on a node of the cluster that is to own"
                                        + " the store"));
    }

    /** Its own, or else the one that its successor was restored from. */
    private ClusterBackup lastBackupOf(String clusterId) throws ObjectStoreException {
        StoredBackups backups = new StoredBackups(store);
        List<String> keys = new ArrayList<>(backups.keysOf(clusterId));
        Directories.in(store, StoredBackups.PREFIX)
                .forEach(other -> keys.add(StoredBackups.originOf(other)));
        for (String key : keys) {
            Optional<ClusterBackup> found =
                    backups.firstUsable(List.of(key), reason -> {})
                            .map(StoredBackups.Stored::backup)
                            .filter(backup -> backup.clusterId().equals(clusterId));
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw StartRefusedException.failed(
                "BUCKET_FOREIGN",
                store.location() + " has no backup of this node's cluster " + clusterId,
                "correct remote.storage.url, or run this command on a node of the store's former"
                        + " owner");
    }

    private List<StoredObject> writtenAfterRestore(ClusterBackup backup)
            throws ObjectStoreException {
        List<StoredObject> found = laterObjectsOfTopics(backup);
        found.addAll(laterObjectsOfTopics(KeptTiers.asTopics(backup)));
        return found;
    }

    private List<StoredObject> laterObjectsOfTopics(ClusterBackup backup)
            throws ObjectStoreException {
        Map<UUID, UUID> storedIds = new HashMap<>();
        backup.tiers()
                .pointers()
                .forEach((id, at) -> storedIds.put(id.topicId(), at.tier(id.topicId()).topicId()));
        List<StoredObject> found = new ArrayList<>();
        for (Topic topic : backup.topics()) {
            String prefix = TierKeys.TOPICS + storedIds.getOrDefault(topic.id(), topic.id()) + "/";
            for (ObjectListing listing = new ObjectListing(store, prefix); listing.hasNext(); ) {
                StoredObject object = listing.next();
                // Generation, partition, directory and name.
                String[] path = object.key().substring(prefix.length()).split("/", -1);
                if (path.length == 4 && path[1].matches("\\d{1,6}")) {
                    int index = Integer.parseInt(path[1]);
                    int epoch =
                            index < topic.partitions().size()
                                    ? topic.partitions().get(index).leaderEpoch()
                                    : 0;
                    if (RestoredCluster.wasRestoredBetween(
                            epoch, TierKeys.leaderEpochOf(object.name()))) {
                        found.add(object);
                    }
                }
            }
        }
        return found;
    }

    private void refuseRecords(List<StoredObject> foreign, Set<Flag> flags) {
        long count = foreign.stream().map(StoredObject::name).filter(TierKeys::hasRecords).count();
        if (count > 0 && !flags.contains(Flag.ALLOW_LOSS)) {
            throw StartRefusedException.failed(
                    "BUCKET_DIVERGED",
                    "the restored cluster has uploaded "
                            + count
                            + " object(s) with records that this cluster does not have",
                    "add --allow-loss to move them to "
                            + TierKeys.SET_ASIDE
                            + ", where no cluster reads or deletes them");
        }
        outside.out()
                .println(
                        "  moves "
                                + foreign.size()
                                + " object(s) of the restored cluster to "
                                + TierKeys.SET_ASIDE);
    }

    private void reportPurges(ClusterBackup backup) throws ObjectStoreException {
        for (RecordPurge purge : new StoredPurges(store).foreignTo(backup)) {
            String author =
                    purge.clusterId()
                            .map(id -> "cluster " + id)
                            .orElse("an unknown cluster (repeat it if it was this one)");
            for (Topic topic : backup.topics()) {
                List<String> ends = undoneEnds(purge, topic, backup);
                if (!ends.isEmpty()) {
                    outside.out()
                            .println(
                                    String.format(
                                            Locale.ROOT,
                                            "  undoes the purge of %s, by %s, up to"
                                                    + " partition:offset %s",
                                            topic.name(),
                                            author,
                                            String.join(" ", ends)));
                }
            }
        }
    }

    private static List<String> undoneEnds(RecordPurge purge, Topic topic, ClusterBackup backup) {
        List<String> ends = new ArrayList<>();
        for (int index = 0; index < topic.partitions().size(); index++) {
            TopicIdPartition id = new TopicIdPartition(topic.id(), index);
            TierPointer pointer = backup.tiers().pointers().get(id);
            if (pointer != null) {
                long end = RecordPurge.endOf(TierKeys.of(id, pointer), List.of(purge));
                if (end > pointer.startOffset()) {
                    ends.add(index + ":" + end);
                }
            }
        }
        return ends;
    }

    /** One at a time, because each passes through the heap. */
    private void setAside(List<StoredObject> objects) throws ObjectStoreException {
        ProgressBar progress = outside.progress("Moving objects", "objects");
        progress.show(0, objects.size());
        for (int i = 0; i < objects.size(); i++) {
            StoredObject object = objects.get(i);
            String copy = TierKeys.SET_ASIDE + object.key();
            int size = Math.toIntExact(object.sizeBytes());
            store.put(
                    copy,
                    ObjectContent.of(size == 0 ? new byte[0] : store.get(object.key(), 0, size)));
            Invariant.check(
                    store.list(copy, "", 1).stream().anyMatch(stored -> stored.sizeBytes() == size),
                    "%s is deleted only after its copy is stored",
                    object.key());
            store.delete(object.key());
            progress.show(i + 1L, objects.size());
        }
        progress.end();
    }
}
