package io.kq.broker.restore;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.broker.tiering.StoreTakeover.Owners;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.protocol.backup.ClusterBackup;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The backup in a store that a node is restored from. Blocking.
 *
 * @param skipped why newer ones cannot be used
 */
record BucketBackup(String key, ClusterBackup backup, List<String> skipped) {

    /**
     * For the node that bootstraps the cluster: the owner's newest usable backup. A restore that
     * was begun is continued with its backup, so that it arrives at the same cluster id.
     *
     * @throws StartRefusedException there is none
     */
    static BucketBackup newest(ObjectStore store) throws ObjectStoreException {
        StoredBackups backups = new StoredBackups(store);
        Owners owners = new StoreTakeover(store).owners();
        if (owners.restored().size() == 1) {
            return firstUsable(
                    backups, List.of(StoredBackups.originOf(owners.restored().iterator().next())));
        }
        Set<String> clusters = new TreeSet<>(Directories.in(store, StoredBackups.PREFIX));
        if (!owners.all().isEmpty()) {
            clusters.retainAll(owners.all());
        }
        if (clusters.isEmpty()) {
            throw noBackup(store, owners);
        }
        if (clusters.size() > 1) {
            clusters.removeAll(predecessors(clusters, backups));
        }
        if (clusters.size() != 1) {
            throw StartRefusedException.failed(
                    "BUCKET_AMBIGUOUS",
                    store.location()
                            + " has backups of the clusters "
                            + String.join(", ", clusters)
                            + ", and no single owner",
                    "download the backup that you want from "
                            + StoredBackups.PREFIX
                            + ", and restore from that file");
        }
        String clusterId = clusters.iterator().next();
        List<String> keys = backups.keysOf(clusterId);
        return keys.isEmpty()
                ? firstUsable(backups, List.of(StoredBackups.originOf(clusterId))).of(clusterId)
                : firstUsable(backups, keys);
    }

    /** A replica of a bucket lacks its deletions, so it still shows the former owners. */
    private static Set<String> predecessors(Set<String> clusters, StoredBackups backups)
            throws ObjectStoreException {
        Set<String> replaced = new TreeSet<>();
        for (String cluster : clusters) {
            Optional<String> origin =
                    backups.firstUsable(List.of(StoredBackups.originOf(cluster)), reason -> {})
                            .map(stored -> stored.backup().clusterId());
            // Without a backup of its own, its restore has not finished.
            if (origin.isPresent()
                    && !backups.keysOf(cluster).isEmpty()
                    && !new StoreTakeover(backups.store()).wasReturnedTo(origin.get())) {
                replaced.add(origin.get());
            }
        }
        return replaced;
    }

    /**
     * A cluster that was lost before its first backup has run, so its id must not be used again.
     */
    BucketBackup of(String clusterId) {
        return new BucketBackup(key, BackupEdits.withClusterId(backup, clusterId), skipped);
    }

    /**
     * For the other nodes: the backup that the store's owner was restored from. They never take the
     * store over, since the restored cluster may be running already.
     *
     * @throws StartRefusedException no restore has been done
     */
    static BucketBackup originOfOwner(ObjectStore store, int founderId)
            throws ObjectStoreException {
        Set<String> owners = new StoreTakeover(store).owners().all();
        if (owners.size() == 1) {
            String key = StoredBackups.originOf(owners.iterator().next());
            if (!store.list(key, "", 1).isEmpty()) {
                return firstUsable(new StoredBackups(store), List.of(key));
            }
        }
        throw StartRefusedException.failed(
                "RESTORE_NOT_BEGUN",
                "no restored cluster owns " + store.location(),
                "run this command with --execute on node "
                        + founderId
                        + " first, which bootstraps the cluster");
    }

    void warnOfSkipped(PrintStream err) {
        skipped.forEach(why ->
                err.println("warning: " + why + "; using an older backup. [BACKUP_UNUSABLE]"));
    }

    static BucketBackup firstUsable(StoredBackups backups, List<String> keys)
            throws ObjectStoreException {
        List<String> skipped = new ArrayList<>();
        Optional<StoredBackups.Stored> found = backups.firstUsable(keys, skipped::add);
        if (found.isPresent()) {
            return new BucketBackup(found.get().key(), found.get().backup(), skipped);
        }
        throw StartRefusedException.failed(
                "BACKUP_UNUSABLE",
                backups.store().location() + " has no usable backup; " + skipped.get(0),
                "put an intact version of that object back, or restore from a file of kq cluster"
                        + " backup");
    }

    private static StartRefusedException noBackup(ObjectStore store, Owners owners)
            throws ObjectStoreException {
        if (!owners.all().isEmpty()) {
            return StartRefusedException.failed(
                    "NO_BACKUP",
                    store.location()
                            + " has no backup of its owner, cluster "
                            + String.join(" or ", owners.all()),
                    "restore from a file of kq cluster backup");
        }
        List<StoredObject> first = store.list("", "", 1);
        return StartRefusedException.failed(
                "NO_BACKUP",
                store.location()
                        + (first.isEmpty()
                                ? " is empty"
                                : " has no backup of a kq cluster, only objects such as "
                                        + first.get(0).key()),
                "set remote.storage.url as the lost cluster had it, with the same prefix");
    }
}
