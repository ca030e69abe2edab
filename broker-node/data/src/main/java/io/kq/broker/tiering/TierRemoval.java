package io.kq.broker.tiering;

import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.RejectedException;
import io.kq.protocol.tier.TierId;
import io.kq.runtime.Invariant;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Empties the prefixes of tiers that have ended, on the first broker that is up. Blocking. */
final class TierRemoval {

    private static final Logger LOG = LoggerFactory.getLogger(TierRemoval.class);

    private static final int DELETIONS_PER_STEP = 200;
    private static final Duration EXPIRY_INTERVAL = Duration.ofSeconds(2);

    private final int nodeId;
    private final TierServices services;
    private final StoreOwnership ownership;
    private final Supplier<PointPins> pins;
    private final DeletedTopicPurges purges;
    private final Backoff backoff = new Backoff("delete the objects of an ended tier");

    /** When each tombstone was first seen, or its removal asked for. */
    private final Map<TierId, Moment> since = new HashMap<>();

    private @Nullable Moment expiredAt;
    private CompletableFuture<?> expiring = CompletableFuture.completedFuture(null);

    TierRemoval(
            int nodeId, TierServices services, StoreOwnership ownership, Supplier<PointPins> pins) {
        this.pins = pins;
        this.nodeId = nodeId;
        this.services = services;
        this.ownership = ownership;
        this.purges = new DeletedTopicPurges(services, ownership);
    }

    /** Any thread. */
    Optional<String> lastError() {
        return backoff.error().or(purges::lastError);
    }

    static boolean hasWork(MetadataImage image) {
        return !image.tiers().tombstones().isEmpty() || !image.tiers().kept().topics().isEmpty();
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
        if (first
                && expiring.isDone()
                && (expiredAt == null || now.isAtLeast(EXPIRY_INTERVAL, expiredAt))) {
            expiredAt = now;
            expireKeptTopics(image, now);
        }
        purges.step(image.tiers().kept(), first ? pins.get().purges() : List.of(), now);
        Optional<TierId> due =
                image.tiers().tombstones().stream()
                        .filter(tier ->
                                now.isAtLeast(
                                        services.config().deleteDelay(),
                                        since.getOrDefault(tier, now)))
                        .filter(tier -> !pins.get().keeps(tier, image, now.millis()))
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

    private void expireKeptTopics(MetadataImage image, Moment now) {
        long createdAt = image.cluster().createdAtMillis();
        expiring =
                CompletableFuture.allOf(
                        image.tiers().kept().topics().values().stream()
                                .filter(topic -> topic.purgeAtMillis(createdAt) <= now.millis())
                                .filter(topic ->
                                        !pins.get().keepsDeleted(topic.id(), image, now.millis()))
                                .limit(DELETIONS_PER_STEP)
                                .map(topic ->
                                        services.commits()
                                                .apply(new TierCommit.Expired(topic.id())))
                                .toArray(CompletableFuture<?>[]::new));
    }

    private void empty(TierId tier, Moment now) throws ObjectStoreException {
        if (!ownership.check(now)) {
            return;
        }
        List<StoredObject> left =
                services.store().list(TierKeys.prefixOf(tier), "", DELETIONS_PER_STEP);
        delete(tier, left.stream().map(StoredObject::key).toList(), services);
        if (left.isEmpty()) {
            LOG.info("Deleted the objects of an ended tier prefix={}", TierKeys.prefixOf(tier));
            since.put(tier, now);
            var _ = services.commits().apply(new TierCommit.Emptied(tier));
        }
    }

    static boolean hasEnded(TierId tier, MetadataImage image) {
        return !image.tiers().isInUse(tier);
    }

    /** Deletes objects of a tier that has ended. */
    static void delete(TierId tier, List<String> keys, TierServices services)
            throws ObjectStoreException {
        for (String key : keys) {
            Invariant.check(
                    key.startsWith(TierKeys.prefixOf(tier))
                            && hasEnded(tier, services.image().get()),
                    "%s is deleted only after its tier has ended",
                    key);
            services.store().delete(key);
        }
    }
}
