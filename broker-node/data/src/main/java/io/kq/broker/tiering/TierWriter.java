package io.kq.broker.tiering;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.CleanupHold;
import io.kq.log.io.StorageFaultException;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.work.WorkAge;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes one partition's objects and manifests in one leader epoch. Each step starts from the
 * pointer in the image and does one thing. {@link TierRetention} decides what a tiered topic keeps,
 * and {@link BackupUpkeep} what the backup's copy of any other topic does. One thread at a time;
 * blocking.
 *
 * <p>Invariants: at most one commit is pending, and retention deletes only committed records.
 */
final class TierWriter {

    private static final Duration FIRST_CHECK_RETRY = Duration.ofSeconds(2);

    private final LedLog log;
    private final TierServices services;
    private final StoreOwnership ownership;
    private final Function<TopicImage, RetentionPolicy> retention;
    private final TierRetention tierRetention;
    private final UploadLag lag;
    private final Backoff backoff;
    private final PendingCommit commit;
    private final BackupUpkeep backup;

    private final ManifestRepair repair = new ManifestRepair();
    private final CopyAudit audit;
    private final RetentionChanges retentionChanges = new RetentionChanges();
    private TierSweep sweep;
    private SweepLimit sweepLimit;
    private volatile PurgeSweep purge;
    private SoftReference<StoredTier> cache = new SoftReference<>(null);

    /** The records before it do not wait for the upload interval. */
    private final AtomicLong urgentEnd = new AtomicLong();

    /** Since when the manifest has listed records before the log start. */
    private @Nullable Moment untrimmedSince;

    /** The pointer as its manifest has it; null until this epoch has checked the store. */
    private @Nullable TierPointer listed;

    TierWriter(
            LedLog log,
            TierServices services,
            StoreOwnership ownership,
            Function<TopicImage, RetentionPolicy> retention,
            UploadLag lag,
            BackupUpkeep backup) {
        this.backup = backup;
        this.log = log;
        this.services = services;
        this.ownership = ownership;
        this.retention = retention;
        this.tierRetention =
                new TierRetention(log, services.config().retentionInterval(), this::stored);
        this.lag = lag;
        this.backoff = new Backoff("update the remote tier partition=" + log.id());
        this.commit = new PendingCommit(log, services, backoff);
        this.audit = new CopyAudit(log, services);
        this.sweepLimit = new SweepLimit(log, services);
        this.purge = new PurgeSweep(services);
        this.sweep = new TierSweep(services, log.leaderEpoch());
    }

    /** Any thread. */
    Optional<String> copyProblem() {
        MetadataImage image = services.image().get();
        return purge.problem()
                .filter(any -> image.brokerConfigs().backsUp())
                .or(audit::problem)
                .filter(any -> image.tiers().pointer(log.id()).isPresent());
    }

    /** Any thread. */
    Optional<String> lastError() {
        return backoff.error();
    }

    /** A read has found the manifest or one of its pages unusable. Any thread. */
    void suspectManifest() {
        repair.suspect();
    }

    /** Any thread. */
    void hurry(long endOffset) {
        urgentEnd.accumulateAndGet(endOffset, Math::max);
    }

    /** Whether it waits for the image. Any thread. */
    boolean isCommitting() {
        return commit.exists();
    }

    /** How long the image has not shown its commit, across retries. Any thread. */
    Optional<WorkAge> commitAge(long nowNanos) {
        return commit.age(nowNanos);
    }

    /** Does the most urgent thing that is due. */
    void step(Moment now) {
        // In this order, a local start after the tier's end proves that records are lost.
        long localStart = log.localStartOffset();
        MetadataImage image = services.image().get();
        Optional<TopicImage> topic = image.topic(log.id().topicId()).filter(image::hasTier);
        // The end of a failover's hold can delete records by mistake, as a lower limit can.
        topic.map(one ->
                        CleanupHold.applies(one, image)
                                ? RetentionPolicy.keepAll()
                                : retention.apply(one))
                .ifPresent(policy -> retentionChanges.observe(policy, now));
        if (topic.isEmpty()
                || !log.isLeading()
                || !(backoff.isOver(now) || commit.isOverdue(now) || isFirstCheckDue(now))) {
            return;
        }
        Optional<TierPointer> pointer = image.tiers().pointer(log.id());
        TierPointer listedBefore = listed;
        try {
            if (!commit.settle(pointer, now)) {
                return;
            }
            if (pointer.isEmpty()
                    || (pointer.get().isEmpty() && localStart > pointer.get().endOffset())) {
                commit.advanceStart(localStart, now);
            } else if (topic.get().isTiered()) {
                stepTier(topic.get(), pointer.get(), localStart, now);
            } else {
                stepBackup(topic.get(), pointer.get(), localStart, now);
            }
            // A check of the store or a commit in flight does not end a failure of the uploads.
            if (!commit.exists() && Objects.equals(listed, listedBefore)) {
                backoff.succeeded();
            }
        } catch (IOException
                | StorageFaultException
                | RejectedException
                | DamagedObjectException
                | IllegalArgumentException e) {
            if (StoredTier.isDamage(e)) {
                repair.suspect();
            }
            backoff.failed(e, now);
        }
    }

    /**
     * The store has the only copy of a tiered topic's old records, so its retention applies there.
     */
    private void stepTier(TopicImage topic, TierPointer pointer, long localStart, Moment now)
            throws IOException {
        backup.endRewrite();
        // Clients read a former backup copy now, and must not see what was deleted.
        if (advanceStart(backup.lastLocalStart(), pointer, now)) {
            return;
        }
        long deleted = Math.min(pointer.startOffset(), log.highWatermark());
        if (deleted > localStart) {
            log.deleteBefore(deleted);
        }
        if (!repair.isRebuilding()
                && !repair.isCheckDue(now)
                && advanceStart(
                        tierRetention.nextStart(topic.name(), retention.apply(topic), pointer, now),
                        pointer,
                        now)) {
            return;
        }

        if (isStoreCheckDue(pointer, now)) {
            checkStore(topic, pointer, now);
        } else if (repair.isRebuilding()) {
            rebuild(pointer, now);
        } else {
            if (isAuditDue(pointer, now)) {
                audit.step(pointer, false, now);
            }
            if (!purge(topic, pointer, now)) {
                boolean copies = !TopicConfig.REMOTE_LOG_COPY_DISABLE.flag(topic.configs());
                upload(topic, pointer, localStart, copies, now);
            }
        }
    }

    /**
     * The log has all records of a backed-up topic, so its copy follows it and is repaired from it.
     */
    private void stepBackup(TopicImage topic, TierPointer pointer, long localStart, Moment now)
            throws IOException {
        if (advanceStart(backup.startOf(pointer, localStart), pointer, now)) {
            return;
        }
        if (isStoreCheckDue(pointer, now)) {
            if (checkStore(topic, pointer, now)
                    && backup.beginRewriteIfUnusable(pointer, repair.isRebuilding())) {
                repair.end();
            }
            return;
        }
        if (repair.isRebuilding()) {
            rebuild(pointer, now);
            return;
        }

        backup.check(topic, stored(pointer), pointer, services.config().uploadInterval(), now);
        if (!backup.isRewriting()) {
            if (isAuditDue(pointer, now) && !audit.step(pointer, true, now)) {
                backup.beginRewrite();
            }
            if (purge(topic, pointer, now)) {
                return;
            }
        }
        if (!backup.isRewriting()) {
            upload(topic, pointer, localStart, true, now);
        } else if (backup.canRewrite(pointer, localStart) && ownership.check(now)) {
            rewrite(topic, pointer, localStart, now);
        }
    }

    /** Returns whether the start moves. */
    private boolean advanceStart(long offset, TierPointer pointer, Moment now) {
        boolean moves = offset > pointer.startOffset();
        if (moves) {
            commit.advanceStart(offset, now);
        }
        return moves;
    }

    /** Writes go on unchecked until the store responds, so an outage gets only a short backoff. */
    private boolean isFirstCheckDue(Moment now) {
        return listed == null && backoff.isOutageOlderThan(FIRST_CHECK_RETRY, now);
    }

    private boolean isStoreCheckDue(TierPointer pointer, Moment now) {
        return listed == null
                || listed.generation() != pointer.generation()
                || repair.isCheckDue(now);
    }

    /** {@code copies}: whether the topic allows new objects. */
    private void upload(
            TopicImage topic, TierPointer pointer, long localStart, boolean copies, Moment now)
            throws IOException {
        boolean uploadDue = isUploadDue(topic, pointer, localStart, copies, now);
        if (uploadDue
                || isTrimDue(requireNonNull(listed), pointer, now)
                || sweep.needsCommit(pointer)) {
            if (ownership.check(now)) {
                StoredTier stored = stored(pointer);
                // Under constant uploads the sweep would otherwise never get its turn.
                if (isSweepDue(topic, pointer, now)) {
                    sweep.step(stored, pointer);
                }
                TierUpload upload =
                        new TierUpload(
                                stored, pointer, topic.name(), attempt(pointer), now.millis());
                publish(
                        stored,
                        upload,
                        pointer,
                        uploadDue ? OptionalLong.of(localStart) : OptionalLong.empty(),
                        now);
            }
        } else if (isSweepDue(topic, pointer, now) && ownership.check(now)) {
            sweep.step(stored(pointer), pointer);
        }
    }

    private boolean isAuditDue(TierPointer pointer, Moment now) throws ObjectStoreException {
        return audit.isDue(now)
                && log.stableEndOffset() >= pointer.endOffset()
                && ownership.check(now);
    }

    /** Returns whether it has replaced the manifest. */
    private boolean purge(TopicImage topic, TierPointer pointer, Moment now) throws IOException {
        long purgedEnd = backup.purgedEnd(pointer);
        if (services.image().get().brokerConfigs().backsUp()
                && purgedEnd <= requireNonNull(listed).startOffset()
                && purge.isDue(purgedEnd, now)
                && ownership.check(now)) {
            Optional<Manifest> next = purge.step(stored(pointer), pointer, topic.name(), now);
            if (next.isPresent()) {
                replaceManifest(next.get(), pointer, now);
                return true;
            }
        }
        return false;
    }

    private boolean isSweepDue(TopicImage topic, TierPointer pointer, Moment now)
            throws ObjectStoreException {
        MetadataImage image = services.image().get();
        if (!image.brokerConfigs().backsUp()) {
            return sweep.isDue(pointer, now);
        }
        sweep.setCompacted(backup.isCompacted(topic));
        TierKeys keys = TierKeys.of(log.id(), pointer);
        boolean erases = !BackupSettings.keepsDeleted(image);
        if (erases
                && image.cluster().supports(Capability.BACKUP_SETTINGS)
                && !retentionChanges.isShared()) {
            if (!ownership.check(now)) {
                return false;
            }
            retentionChanges.share(services.store(), keys);
        }
        PointPins pins = backup.pins();
        return sweepLimit
                .advance(
                        pins,
                        pointer,
                        () -> !erases || retentionChanges.concern(pins.of(keys)),
                        now)
                .filter(limit -> sweep.isDue(limit, now))
                .isPresent();
    }

    /** Copies one more object of the log, and commits them all after the last. */
    private void rewrite(TopicImage topic, TierPointer pointer, long localStart, Moment now)
            throws IOException {
        TierUpload upload =
                backup.resumeRewrite(
                        stored(pointer), pointer, topic, localStart, () -> attempt(pointer), now);
        if (upload.isComplete()) {
            backup.discardUpload();
            publish(stored(pointer), upload, pointer, OptionalLong.empty(), now);
            backup.endRewrite();
        } else {
            upload.addNext(log, localStart, services.config().objectBytes());
        }
    }

    /** An upload that comes soon drops the expired objects too, which saves a manifest. */
    private boolean isTrimDue(TierPointer known, TierPointer pointer, Moment now) {
        if (pointer.sequence() == 0 || known.startOffset() >= pointer.startOffset()) {
            return false;
        }
        if (untrimmedSince == null) {
            untrimmedSince = now;
        }
        return pointer.isEmpty() || now.isAtLeast(services.config().deleteDelay(), untrimmedSince);
    }

    private StoredTier stored(TierPointer pointer) {
        StoredTier stored = cache.get();
        if (stored == null || stored.keys().generation() != pointer.generation()) {
            stored = new StoredTier(services.store(), TierKeys.of(log.id(), pointer));
            cache = new SoftReference<>(stored);
        }
        return stored;
    }

    /** Returns false if this cluster does not own the store. */
    private boolean checkStore(TopicImage topic, TierPointer pointer, Moment now)
            throws IOException {
        if (!ownership.check(now)) {
            return false;
        }
        cache.clear();
        StoredTier stored = stored(pointer);
        boolean hasLeftover = compareWithStore(stored, pointer);
        repair.check(stored, topic.name(), pointer, now);
        // A rebuilt manifest can list an object that the manifest of a waiting sweep does not.
        if (listed == null
                || listed.generation() != pointer.generation()
                || repair.isRebuilding()) {
            sweep = new TierSweep(services, log.leaderEpoch());
            sweepLimit = new SweepLimit(log, services);
            purge = new PurgeSweep(services);
        }
        // After a rollback, a restore would take it for the offsets that this leader writes.
        if (hasLeftover) {
            new LaterUploads(services.store(), stored.keys(), pointer.sequence())
                    .preserveMissingFrom(log, pointer.endOffset());
            sweep.supersede(pointer.sequence() + 1);
        }
        // An empty tier's manifest is replaced unread: it may be the lost one whose records
        // an operator has given up.
        boolean unread = pointer.isEmpty() || repair.isRebuilding();
        listed =
                TierPointer.initial(
                        pointer.generation(), unread ? 0 : stored.manifest(pointer).startOffset());
        return true;
    }

    /** As {@link StoredTier#requireNotAhead}. The election may not have waited for the store. */
    private boolean compareWithStore(StoredTier stored, TierPointer pointer)
            throws ObjectStoreException {
        try {
            boolean hasLeftover = stored.requireNotAhead(pointer);
            log.onStoreCompared(pointer.generation(), Optional.empty());
            return hasLeftover;
        } catch (RejectedException ahead) {
            log.onStoreCompared(
                    pointer.generation(), Optional.of(String.valueOf(ahead.getMessage())));
            throw ahead;
        }
    }

    private void rebuild(TierPointer pointer, Moment now) throws IOException {
        Optional<Manifest> rebuilt =
                repair.advance(attempt(pointer), services.config().pageEntries(), now);
        if (rebuilt.isPresent() && ownership.check(now)) {
            replaceManifest(rebuilt.get(), pointer, now);
            repair.end();
        }
    }

    private void replaceManifest(Manifest next, TierPointer pointer, Moment now)
            throws IOException {
        StoredTier stored = stored(pointer);
        TierUpload upload = new TierUpload(stored, pointer, next, attempt(pointer), now.millis());
        publish(stored, upload, pointer, OptionalLong.empty(), now);
    }

    private TierKeys.Attempt attempt(TierPointer after) {
        return new TierKeys.Attempt(
                after.sequence() + 1, log.leaderEpoch(), services.random().nextLong());
    }

    private boolean isUploadDue(
            TopicImage topic, TierPointer pointer, long localStart, boolean copies, Moment now) {
        long end = pointer.endOffset();
        long stable = log.stableEndOffset();
        if (localStart > end) {
            return stable > localStart || localStart == log.logEndOffset();
        }
        return stable > end
                && copies
                && (urgentEnd.get() > end
                        || backup.isUploadUrgent(
                                topic, lag.age(end, now.nanos()), services.image().get())
                        || TierPolicy.isUploadDue(
                                end,
                                stable,
                                log.segments(),
                                log.bytesFrom(end),
                                lag.age(end, now.nanos()),
                                services.config()));
    }

    /** Writes the next manifest, with an object if there is a local start to upload from. */
    private void publish(
            StoredTier stored,
            TierUpload upload,
            TierPointer pointer,
            OptionalLong localStart,
            Moment now)
            throws IOException {
        TierPointer next = null;
        try {
            if (localStart.isPresent()) {
                upload.addNext(log, localStart.getAsLong(), services.config().objectBytes());
            }
            next = upload.finish(services.config().pageEntries());
        } finally {
            if (next == null) {
                sweep.expectOrphans();
            }
            List<String> written = stored.takeWritten();
            // The tier may have ended, and been emptied already.
            if (TierRemoval.hasEnded(stored.keys().tier(), services.image().get())) {
                TierRemoval.delete(stored.keys().tier(), written, services);
            }
        }
        upload.superseded()
                .ifPresent(names -> sweep.expectSuperseded(pointer.sequence() + 1, names));
        untrimmedSince = null;
        listed = next;
        commit.publish(pointer, next, now);
    }
}
