package io.kq.broker.restore;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.broker.tiering.StoreTakeover.Owners;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * {@code kq server restore --once-from}: a restore that can run before every start of every node.
 * The lost cluster's id tells a restore that is due from one that is done. Blocking.
 */
public final class RestoreOnce {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final StoppedNode node;
    private final ObjectStore store;
    private final RestoreCommand.Surroundings outside;

    public RestoreOnce(
            StoppedNode node, Optional<ObjectStore> store, RestoreCommand.Surroundings outside) {
        this.node = node;
        this.store = RetryingStore.required(store, "--once-from", outside);
        this.outside = outside;
    }

    /**
     * Runs {@code restore} if this node still needs it, and after the first voter's.
     *
     * @throws StartRefusedException the store is neither that cluster's nor its successor's
     */
    public void run(String lostId, Runnable restore) {
        CommandErrors.reporting(() -> {
            if (isDue(lostId)) {
                restore.run();
            }
        });
    }

    private boolean isDue(String lostId) throws ObjectStoreException, InterruptedException {
        Owners owners = new StoreTakeover(store).owners();
        if (isStillOf(lostId, owners)) {
            if (node.isFounder()) {
                return true;
            }
            owners = awaitTakeover(lostId);
        }
        String successor = successorOf(lostId, owners);
        Optional<String> own = node.clusterId();
        if (own.isEmpty() && !owners.started().isEmpty()) {
            requireRunning(successor);
        }
        // The first voter of a cluster that has run replaces a lost disk like any other.
        boolean replaced = own.isEmpty() && node.isFounder() && !owners.started().isEmpty();
        if (replaced || own.equals(Optional.of(successor))) {
            outside.out()
                    .println(
                            "Nothing to do: cluster "
                                    + lostId
                                    + " was restored as "
                                    + successor
                                    + ".");
            return false;
        }
        if (node.isFounder() && !owners.started().isEmpty()) {
            throw StartRefusedException.failed(
                    "CLUSTER_MISMATCH",
                    "the disk belongs to cluster "
                            + own.orElseThrow()
                            + ", not to the restored cluster "
                            + successor,
                    "use an empty data directory");
        }
        return true;
    }

    /** An empty disk can only join a cluster that others keep running. */
    private void requireRunning(String successor)
            throws ObjectStoreException, InterruptedException {
        boolean onlyVoter = node.isFounder() && node.peers().size() == 1;
        if (onlyVoter || !new OwnerWatch(store, outside).isRunning(successor)) {
            throw StartRefusedException.failed(
                    "ALREADY_RESTORED",
                    "that cluster was restored as "
                            + successor
                            + ", which this empty disk cannot join",
                    "start that cluster's other nodes; if all its disks are lost, restore the id "
                            + successor);
        }
    }

    /** A copy of a bucket may lack the owner objects. */
    private boolean isStillOf(String lostId, Owners owners) throws ObjectStoreException {
        return owners.all().isEmpty()
                ? BucketBackup.newest(store).backup().clusterId().equals(lostId)
                : owners.all().contains(lostId);
    }

    private Owners awaitTakeover(String lostId) throws ObjectStoreException, InterruptedException {
        outside.out()
                .println("Waiting for node " + node.founder().nodeId() + " to restore the cluster");
        Owners owners;
        do {
            outside.pause().take(POLL_INTERVAL);
            owners = new StoreTakeover(store).owners();
        } while (isStillOf(lostId, owners));
        return owners;
    }

    private String successorOf(String lostId, Owners owners) throws ObjectStoreException {
        for (String owner : owners.all()) {
            if (new StoredBackups(store)
                    .firstUsable(List.of(StoredBackups.originOf(owner)), reason -> {})
                    .filter(origin -> origin.backup().clusterId().equals(lostId))
                    .isPresent()) {
                return owner;
            }
        }
        throw StartRefusedException.failed(
                "BUCKET_FOREIGN",
                store.location()
                        + " is the store of cluster "
                        + BucketBackup.newest(store).backup().clusterId()
                        + ", not of "
                        + lostId,
                "correct the cluster id or remote.storage.url");
    }
}
