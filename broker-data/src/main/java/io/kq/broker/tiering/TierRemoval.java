package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.tier.TierId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Empties the prefixes of tiers that have ended, on the first broker that is up. Blocking. */
final class TierRemoval {

    private static final int DELETIONS_PER_STEP = 200;

    private final int nodeId;
    private final TierServices services;
    private final StoreOwnership ownership;
    private final Backoff backoff = new Backoff("delete the objects of an ended tier");

    /** When each tombstone was first seen, or its removal asked for. */
    private final Map<TierId, Moment> since = new HashMap<>();

    TierRemoval(int nodeId, TierServices services, StoreOwnership ownership) {
        this.nodeId = nodeId;
        this.services = services;
        this.ownership = ownership;
    }

    /** Any thread. */
    Optional<String> lastError() {
        return backoff.error();
    }

    /** Deletes some objects. The delay lets reads and uploads in progress end first. */
    void step(Moment now) {
        MetadataImage image = services.image().get();
        since.keySet().retainAll(image.tiers().tombstones());
        image.tiers().tombstones().forEach(tier -> since.putIfAbsent(tier, now));
        boolean first =
                image.replicaHosts().stream()
                        .filter(broker -> !broker.fenced())
                        .limit(1)
                        .anyMatch(broker -> broker.id() == nodeId);
        Optional<TierId> due =
                image.tiers().tombstones().stream()
                        .filter(
                                tier ->
                                        now.isAtLeast(
                                                services.config().deleteDelay(),
                                                since.getOrDefault(tier, now)))
                        .findFirst();
        if (!first || due.isEmpty()) {
            backoff.succeeded();
        } else if (backoff.isOver(now)) {
            try {
                empty(due.get(), now);
                backoff.succeeded();
            } catch (ObjectStoreException | RejectedException e) {
                backoff.failed(e, now);
            }
        }
    }

    private void empty(TierId tier, Moment now) throws ObjectStoreException {
        if (!ownership.check(now)) {
            return;
        }
        List<StoredObject> left =
                services.store().list(TierKeys.prefixOf(tier), "", DELETIONS_PER_STEP);
        for (StoredObject object : left) {
            services.store().delete(object.key());
        }
        if (left.isEmpty()) {
            since.put(tier, now);
            var unused = services.commits().apply(new TierCommit.Emptied(tier));
        }
    }
}
