package io.kq.broker.backup;

import io.kq.log.remote.ObjectStoreException;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.Capability;
import io.kq.metadata.restore.MetadataBackup;
import io.kq.protocol.RejectedException;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads a backup at an interval, and soon after the metadata or the schemas change, while this
 * node is the active controller. One thread; blocking.
 */
public final class BackupUploader {

    private static final Logger LOG = LoggerFactory.getLogger(BackupUploader.class);

    /** Bounds the uploads during a series of changes, and the retries after a failure. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final Supplier<Optional<MetadataImage>> controlled;
    private final BackupSource source;
    private final Ownership ownership;
    private final StoredBackups backups;
    private final Duration interval;
    private final Clock clock;

    /** The image of the last backup; null: none in this term, or an attempt has failed since. */
    private @Nullable MetadataImage uploaded;

    /** Of the newest backup; null: not read in this term. Another node may have written it. */
    private @Nullable List<ClusterBackup.Group> groups;

    private OptionalLong checkedAtNanos = OptionalLong.empty();
    private boolean failing;

    private volatile List<String> setAside = List.of();

    /** When the last backup was taken, else when the term began; empty on other nodes. */
    private volatile OptionalLong takenAtNanos = OptionalLong.empty();

    /** Whether this cluster may write to the store. */
    @FunctionalInterface
    public interface Ownership {
        /**
         * False while the claim is being committed. Blocking.
         *
         * @throws RejectedException the store is another cluster's
         */
        boolean check() throws ObjectStoreException;
    }

    /** {@code controlled} gives the newest image if this node is the active controller. */
    public BackupUploader(
            Supplier<Optional<MetadataImage>> controlled,
            BackupSource source,
            Ownership ownership,
            StoredBackups backups,
            Duration interval,
            Clock clock) {
        this.controlled = controlled;
        this.source = source;
        this.ownership = ownership;
        this.backups = backups;
        this.interval = interval;
        this.clock = clock;
    }

    /** The age of the last backup; zero unless this node is the one to upload. Any thread. */
    public Duration age() {
        OptionalLong since = takenAtNanos;
        return since.isEmpty()
                ? Duration.ZERO
                : Duration.ofNanos(clock.nanoTime() - since.getAsLong());
    }

    /**
     * The keys of backups and uploads that the cluster has lost; empty on other nodes. Any thread.
     */
    public List<String> setAside() {
        return setAside;
    }

    /** Uploads a backup if one is due. */
    public void step() throws InterruptedException {
        Optional<MetadataImage> image =
                controlled.get().filter(now -> now.cluster().supports(Capability.TIERED_STORAGE));
        if (image.isEmpty()) {
            uploaded = null;
            groups = null;
            setAside = List.of();
            takenAtNanos = OptionalLong.empty();
            return;
        }
        long nowNanos = clock.nanoTime();
        if (takenAtNanos.isEmpty()) {
            takenAtNanos = OptionalLong.of(nowNanos);
        }
        long pauseNanos = Math.min(PAUSE.toNanos(), interval.toNanos());
        if (checkedAtNanos.isPresent() && nowNanos - checkedAtNanos.getAsLong() < pauseNanos) {
            return;
        }
        try {
            if (!setAside.isEmpty()) {
                setAside = new BackupPosition(backups).preserved(image.get().cluster());
            }
            if (isDue(image.get()) && !upload(image.get(), nowNanos)) {
                return;
            }
            failing = false;
        } catch (ObjectStoreException | RejectedException e) {
            if (!failing) {
                LOG.warn(
                        "Failed to upload the metadata backup, retrying reason={}", e.getMessage());
            }
            failing = true;
            uploaded = null;
        }
        checkedAtNanos = OptionalLong.of(clock.nanoTime());
    }

    private boolean isDue(MetadataImage image) throws InterruptedException {
        return uploaded == null
                || age().compareTo(interval) >= 0
                || differ(uploaded, image)
                || source.hasNewSchemas();
    }

    /** A pointer that only advances is no reason: a restore finds the newest manifest itself. */
    private static boolean differ(MetadataImage before, MetadataImage after) {
        return !before.topics().equals(after.topics())
                || !before.acls().equals(after.acls())
                || !before.users().equals(after.users())
                || !before.quotas().equals(after.quotas())
                || !before.brokerConfigs().equals(after.brokerConfigs())
                || !before.groupConfigs().equals(after.groupConfigs())
                || !before.balancer().policy().equals(after.balancer().policy())
                || !before.tiers().kept().topics().equals(after.tiers().kept().topics())
                || before.tiers().pointers().size() != after.tiers().pointers().size();
    }

    /** False if the cluster has yet to claim the store. */
    private boolean upload(MetadataImage image, long nowNanos)
            throws ObjectStoreException, InterruptedException {
        if (!ownership.check()) {
            return false;
        }
        ClusterBackup metadata = MetadataBackup.of(image, clock.epochMillis());
        BackupPosition position = new BackupPosition(backups);
        if (uploaded == null) {
            position.preserveIfAhead(image.cluster());
        }
        setAside = position.preserved(image.cluster());
        if (groups == null) {
            groups = backups.newestGroupsOf(metadata.clusterId());
        }
        ClusterBackup backup = source.complete(metadata, groups);
        // Reading the groups can take longer than a check is valid, or than a term lasts.
        if (controlled.get().isEmpty() || !ownership.check()) {
            return false;
        }
        position.record(image.cluster());
        backups.add(backup);
        uploaded = image;
        // Only queues fall back on earlier offsets, and the others can be many.
        groups =
                backup.groups().stream().filter(group -> group.shareOffsets().isPresent()).toList();
        takenAtNanos = OptionalLong.of(nowNanos);
        return true;
    }
}
