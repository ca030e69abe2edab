package io.kq.broker.backup;

import io.kq.broker.backup.StoredPoints.Name;
import io.kq.broker.tiering.PointPins;
import io.kq.log.remote.ObjectStoreException;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.BackupText;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a node informed of the restore points in the store. One thread; blocking. */
public final class PointCatalog {

    private static final Logger LOG = LoggerFactory.getLogger(PointCatalog.class);

    private final Supplier<MetadataImage> image;
    private final StoredPoints points;
    private final Consumer<PointPins> onPins;
    private final Duration interval;
    private final Clock clock;

    private record Needs(
            Map<TopicIdPartition, TierPointer> pointers, Map<UUID, Map<String, String>> configs) {
        static Needs of(ClusterBackup point) {
            return new Needs(
                    point.tiers().pointers(),
                    point.topics().stream().collect(Collectors.toMap(Topic::id, Topic::configs)));
        }
    }

    /** Of the newest and the oldest point. */
    private final Map<Name, Needs> cached = new HashMap<>();

    private long dueNanos;
    private volatile Optional<List<Name>> listed = Optional.empty();

    /** Of the newest point, or else when the backup was first seen to be on. */
    private volatile OptionalLong newestMillis = OptionalLong.empty();

    public PointCatalog(
            Supplier<MetadataImage> image,
            StoredPoints points,
            Consumer<PointPins> onPins,
            Duration interval,
            Clock clock) {
        this.image = image;
        this.points = points;
        this.onPins = onPins;
        this.interval = interval;
        this.clock = clock;
        this.dueNanos = clock.nanoTime();
    }

    /** Newest first; empty until the store has been read. Any thread. */
    public Optional<List<Name>> list() {
        return listed;
    }

    /** Of the newest point; zero if the backup is off. Any thread. */
    public Duration age() {
        long nowMillis = clock.epochMillis();
        return Duration.ofMillis(Math.max(0, nowMillis - newestMillis.orElse(nowMillis)));
    }

    /** Reads the store if that is due, or if it is known to have {@code changed}. */
    public void step(boolean changed) {
        MetadataImage now = image.get();
        if (!now.brokerConfigs().backsUp()) {
            listed = Optional.empty();
            newestMillis = OptionalLong.empty();
            cached.clear();
            dueNanos = clock.nanoTime();
            onPins.accept(PointPins.UNKNOWN);
            return;
        }
        newestMillis = OptionalLong.of(newestMillis.orElseGet(clock::epochMillis));
        if (changed || clock.nanoTime() - dueNanos >= 0) {
            dueNanos = clock.nanoTime() + interval.toNanos();
            try {
                read(now.cluster());
            } catch (ObjectStoreException e) {
                // Health already reports a failing store.
                LOG.debug("Failed to read the restore points reason={}", e.getMessage());
            }
        }
    }

    private void read(MetadataImage.ClusterInfo cluster) throws ObjectStoreException {
        List<Name> all = points.list();
        listed = Optional.of(all);
        List<Name> own = StoredPoints.ofCluster(cluster.id(), all);
        if (own.isEmpty()) {
            return;
        }
        Name newest = own.get(0);
        Name oldest = own.get(own.size() - 1);
        // A restored cluster has had nothing to lose before its creation.
        newestMillis = OptionalLong.of(Math.max(newest.takenAtMillis(), cluster.createdAtMillis()));
        cached.keySet().retainAll(List.of(newest, oldest));
        onPins.accept(
                new PointPins(
                        needsOf(newest).pointers(),
                        needsOf(oldest).pointers(),
                        needsOf(oldest).configs(),
                        own.size() < all.size()));
    }

    /** None for a damaged point, which keeps everything until it is replaced. */
    private Needs needsOf(Name name) throws ObjectStoreException {
        Needs needs = cached.get(name);
        if (needs == null) {
            needs =
                    new StoredBackups(points.store())
                            .firstUsable(
                                    List.of(name.key()),
                                    reason ->
                                            LOG.warn(
                                                    "Failed to read a restore point reason={}",
                                                    reason),
                                    BackupText::parseOutline)
                            .map(stored -> Needs.of(stored.backup()))
                            .orElse(new Needs(Map.of(), Map.of()));
            cached.put(name, needs);
        }
        return needs;
    }
}
