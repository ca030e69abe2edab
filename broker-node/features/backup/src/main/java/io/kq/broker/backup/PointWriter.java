package io.kq.broker.backup;

import io.kq.broker.backup.StoredPoints.Name;
import io.kq.broker.tiering.PointPins;
import io.kq.broker.tiering.PointPromise;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.runtime.Clock;
import io.kq.runtime.Invariant;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts, stores and expires restore points while this node is the active controller. The next cut
 * follows the completion of the last, which compaction relies on. One thread; blocking.
 */
public final class PointWriter {

    private static final Logger LOG = LoggerFactory.getLogger(PointWriter.class);

    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration HOLD_MIN = Duration.ofMillis(500);
    private static final Duration HOLD_MAX = Duration.ofSeconds(4);
    private static final Duration EXPIRY_INTERVAL = Duration.ofHours(1);

    private final BooleanSupplier controlling;
    private final CutSource source;
    private final StoredPoints points;
    private final Options options;
    private final PointRetention retention;
    private final Clock clock;
    private final RandomSource random;
    private final PointReview review;
    private final CutTolerance tolerance = new CutTolerance();
    private final ConnectOffsets offsets;

    private @Nullable PendingPoint pending;
    private long cutDueNanos;
    private long checkDueNanos;
    private long expiryDueNanos;

    /** It grows with each failed cut, so that a large or busy cluster gets its points too. */
    private Duration hold = HOLD_MIN;

    private volatile String obstacle = "";
    private volatile int offlineCount;

    /**
     * The settings.
     *
     * @param interval between two cuts, at least
     * @param retention of all points but the newest
     * @param withoutOffsets the names of topics that do not hold Connect's offsets, whatever their
     *     keys
     */
    public record Options(
            Duration interval, Duration retention, Predicate<String> withoutOffsets) {}

    /**
     * The store of {@code points} must reject the writes of a cluster that is not its owner.
     *
     * @param promises as {@link PointCatalog#promiseOf}
     */
    public PointWriter(
            BooleanSupplier controlling,
            CutSource source,
            StoredPoints points,
            Function<Name, Optional<PointPromise>> promises,
            Options options,
            Clock clock,
            RandomSource random) {
        this.controlling = controlling;
        this.source = source;
        this.points = points;
        this.options = options;
        this.retention = new PointRetention(options.retention(), promises);
        this.clock = clock;
        this.random = random;
        this.review = new PointReview(points.store());
        this.offsets = new ConnectOffsets(source, options.withoutOffsets());
        this.cutDueNanos = clock.nanoTime();
        this.checkDueNanos = cutDueNanos;
        this.expiryDueNanos = cutDueNanos;
    }

    /** What the next point waits for, without topic names; empty if nothing. Any thread. */
    public String obstacle() {
        return obstacle;
    }

    /** How many partitions the last point has left out. Any thread. */
    public int offlineCount() {
        return offlineCount;
    }

    /** Does what is due, and returns whether it has stored a point. */
    public boolean step() throws InterruptedException {
        MetadataImage image = source.image();
        if (!controlling.getAsBoolean() || !image.brokerConfigs().hasBackupSetting()) {
            pending = null;
            offlineCount = 0;
            tolerance.reset();
            return false;
        }
        if (!isDue(checkDueNanos)) {
            return false;
        }
        try {
            return advance(image);
        } catch (ObjectStoreException | DamagedObjectException | RejectedException e) {
            String reason = String.valueOf(e.getMessage());
            if (!reason.equals(obstacle)) {
                LOG.warn("Failed to take a restore point, retrying reason={}", reason);
            }
            obstacle = reason;
            pending =
                    e instanceof ObjectStoreException failure && failure.kind().isOutage()
                            ? pending
                            : null;
            pause();
            return false;
        }
    }

    private boolean advance(MetadataImage image) throws ObjectStoreException, InterruptedException {
        if (!image.brokerConfigs().backsUp()) {
            pending = null;
            offlineCount = 0;
            if (isDue(expiryDueNanos)) {
                expire(image);
                expiryDueNanos = clock.nanoTime() + EXPIRY_INTERVAL.toNanos();
            }
            return false;
        }
        expiryDueNanos = clock.nanoTime();
        if (pending != null) {
            return complete(pending, image);
        }
        if (isDue(cutDueNanos)) {
            Duration allowed = hold;
            hold = Collections.min(List.of(hold.multipliedBy(2), HOLD_MAX));
            // A cluster that is too slow for any cut must not have its commits held all the time.
            cutDueNanos =
                    clock.nanoTime()
                            + (allowed.equals(HOLD_MAX) ? options.interval().toNanos() : 0);
            pending =
                    new ClusterCut(source, random.nextLong(), allowed)
                            .take(clock, tolerance, offsets)
                            .orElse(null);
            hold = Collections.max(List.of(allowed.dividedBy(2), HOLD_MIN));
            cutDueNanos = clock.nanoTime() + options.interval().toNanos();
            if (pending == null) {
                // This cut was fast enough, and each topic is discovered only once.
                hold = allowed;
                cutDueNanos = clock.nanoTime();
            }
        }
        return false;
    }

    private boolean complete(PendingPoint cut, MetadataImage image)
            throws ObjectStoreException, InterruptedException {
        cut.observe(image, clock.nanoTime());
        List<TopicIdPartition> waiting = cut.waitingFor(image);
        if (!waiting.isEmpty()) {
            obstacle =
                    waiting.size()
                            + " partition(s) are not uploaded to the cut, because the store is slow"
                            + " or a transaction is open";
            cut.requireReachable(source, tolerance, clock.nanoTime());
            checkDueNanos =
                    clock.nanoTime() + Math.min(PAUSE.toNanos(), options.interval().toNanos() / 10);
            return false;
        }
        ClusterBackup point =
                cut.complete(
                        image,
                        (id, pointer, offset) ->
                                new StoredTier(points.store(), TierKeys.of(id, pointer))
                                        .manifest(pointer)
                                        .epochAt(offset));
        Optional<PointNote> note = Optional.empty();
        if (image.cluster().supports(Capability.PARTIAL_RESTORE_POINTS)) {
            note = Optional.of(review.of(cut, point, clock.epochMillis()));
            if (!tolerance.accepts(note.get().trimmed(), clock.nanoTime())) {
                LOG.info("Records of a cut were deleted before their upload, cutting again");
                pending = null;
                return false;
            }
        }
        points.add(point, note);
        offlineCount = cut.offline().size() + cut.lagging().size();
        pending = null;
        obstacle = "";
        expire(image);
        return true;
    }

    /** For a while after a restore, another point of the former cluster can still be chosen. */
    private void expire(MetadataImage image) throws ObjectStoreException {
        List<Name> all = points.list();
        List<Name> own = StoredPoints.ofCluster(image.cluster().id(), all);
        List<Name> expired =
                new ArrayList<>(image.brokerConfigs().backsUp() ? retention.expired(own) : own);
        if (offlineCount > 0) {
            long since = clock.epochMillis() - options.retention().toMillis();
            Stream.concat(
                            points.firstWithAllPartitions(own).stream(),
                            points.skipLagging(own).stream().limit(1))
                    .filter(name -> name.takenAtMillis() >= since)
                    .forEach(expired::remove);
        }
        if (clock.epochMillis() - image.cluster().createdAtMillis()
                > PointPins.UNDO_PERIOD.toMillis()) {
            all.stream().filter(name -> !own.contains(name)).forEach(expired::add);
        }
        for (Name name : expired) {
            Invariant.check(
                    !image.brokerConfigs().backsUp() || own.indexOf(name) != 0,
                    "the newest point %s stays while the backup is on",
                    name);
            points.store().delete(name.key());
        }
        if (!expired.isEmpty()) {
            points.deleteStrayNotes();
            Name oldest = all.get(all.size() - 1);
            if (expired.contains(oldest)) {
                new StoredPurges(points.store()).expire(oldest.takenAtMillis());
            }
        }
    }

    private boolean isDue(long nanos) {
        return clock.nanoTime() - nanos >= 0;
    }

    private void pause() {
        checkDueNanos = clock.nanoTime() + Math.min(PAUSE.toNanos(), options.interval().toNanos());
    }
}
