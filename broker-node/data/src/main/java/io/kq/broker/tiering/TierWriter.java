package io.kq.broker.tiering;

import io.kq.broker.partition.CleanupHold;
import io.kq.log.io.StorageFaultException;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Invariant;
import io.kq.runtime.work.WorkAge;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one partition's tier in one leader epoch. Each step starts from the pointer in the image
 * and does one thing, so a commit with an unknown outcome needs no resolution: it is sent again
 * until the image shows it or something later. One thread at a time; blocking.
 *
 * <p>Invariants: at most one commit is pending, and retention deletes only committed records.
 */
final class TierWriter {

    /** Tiering may be turned off and on before the image has shown an accepted commit. */
    private static final Duration RESEND_AFTER = Duration.ofSeconds(10);

    private static final Duration COMMIT_BACKOFF_MAX = Duration.ofSeconds(2);

    private final LedLog log;
    private final TierServices services;
    private final StoreOwnership ownership;
    private final Function<TopicImage, RetentionPolicy> retention;
    private final TierRetention tierRetention;
    private final UploadLag lag;
    private final Backoff backoff;
    private final BackupUpkeep backup;

    private final ManifestRepair repair = new ManifestRepair();
    private final CopyAudit audit;
    private final RetentionChanges retentionChanges = new RetentionChanges();
    private TierSweep sweep;
    private SweepLimit sweepLimit;
    private volatile PurgeSweep purge;
    private SoftReference<StoredTier> cache = new SoftReference<>(null);
    private volatile @Nullable Pending pending;
    private @Nullable TierUpload rewrite;

    /** The records before it do not wait for the upload interval. */
    private final AtomicLong urgentEnd = new AtomicLong();

    /** Since when the manifest has listed records before the log start. */
    private @Nullable Moment untrimmedSince;

    /** The pointer as its manifest has it; null until this epoch has checked the store. */
    private @Nullable TierPointer listed;

    /** A commit that the image does not show yet, and the condition under which it does. */
    private record Pending(
            TierCommit commit,
            Predicate<TierPointer> isShown,
            CompletableFuture<Void> reply,
            Moment sentAt,
            Moment firstSentAt) {

        boolean isSettled(Optional<TierPointer> pointer) {
            return pointer.map(isShown::test).orElse(commit instanceof TierCommit.Publish);
        }
    }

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
        return pending != null;
    }

    /** How long the image has not shown its commit, across retries. Any thread. */
    Optional<WorkAge> commitAge(long nowNanos) {
        return Optional.ofNullable(pending)
                .filter(sent -> !sent.isSettled(services.image().get().tiers().pointer(log.id())))
                .map(
                        sent ->
                                new WorkAge(
                                        "",
                                        Duration.ofNanos(
                                                Math.max(
                                                        0,
                                                        nowNanos - sent.firstSentAt().nanos()))));
    }

    /** Does the most urgent thing that is due. */
    void step(Moment now) {
        // In this order, a local start after the tier's end proves that records are lost.
        long localStart = log.localStartOffset();
        MetadataImage image = services.image().get();
        Optional<TopicImage> topic = image.topic(log.id().topicId()).filter(image::hasTier);
        // The end of a failover's hold can delete records by mistake, as a lower limit can.
        topic.map(
                        one ->
                                CleanupHold.applies(one, image)
                                        ? RetentionPolicy.keepAll()
                                        : retention.apply(one))
                .ifPresent(policy -> retentionChanges.observe(policy, now));
        if (topic.isEmpty() || !log.isLeading() || isBackingOff(now)) {
            return;
        }
        Optional<TierPointer> pointer = image.tiers().pointer(log.id());
        TierPointer listedBefore = listed;
        try {
            if (!settle(pointer, now)) {
                return;
            }
            if (pointer.isEmpty()
                    || (pointer.get().isEmpty() && localStart > pointer.get().endOffset())) {
                advanceStart(localStart, now);
            } else if (!trimCopy(topic.get(), pointer.get(), localStart, now)
                    && !(topic.get().isTiered()
                            && retain(topic.get(), pointer.get(), localStart, now))) {
                maintain(topic.get(), pointer.get(), localStart, now);
            }
            // A check of the store or a commit in flight does not end a failure of the uploads.
            if (pending == null && Objects.equals(listed, listedBefore)) {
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
     * The long backoffs are for the store. A commit must follow soon after a controller returns.
     */
    private boolean isBackingOff(Moment now) {
        Pending sent = pending;
        return !backoff.isOver(now)
                && (sent == null || !now.isAtLeast(COMMIT_BACKOFF_MAX, sent.sentAt()));
    }

    /** Whether no commit is pending any more. */
    private boolean settle(Optional<TierPointer> pointer, Moment now) {
        Pending sent = pending;
        if (sent == null || sent.isSettled(pointer)) {
            if (sent != null && sent.commit() instanceof TierCommit.Publish) {
                backoff.succeeded();
            }
            pending = null;
            return true;
        }
        Throwable failure = sent.reply().handle((done, thrown) -> thrown).getNow(null);
        if (failure != null) {
            backoff.failed(RejectionCodec.fromThrowable(failure), now);
        }
        if (failure != null
                || (sent.reply().isDone() && now.isAtLeast(RESEND_AFTER, sent.sentAt()))) {
            send(sent.commit(), sent.isShown(), now);
        }
        return false;
    }

    private void send(TierCommit commit, Predicate<TierPointer> isShown, Moment now) {
        Pending earlier = pending;
        Invariant.check(
                earlier == null || earlier.commit().equals(commit),
                "a second tier commit would be pending: %s",
                commit);
        Moment first = earlier == null ? now : earlier.firstSentAt();
        pending = new Pending(commit, isShown, services.commits().apply(commit), now, first);
    }

    private void advanceStart(long offset, Moment now) {
        send(
                new TierCommit.AdvanceStart(log.id(), log.leaderEpoch(), offset),
                shown -> shown.startOffset() >= offset,
                now);
    }

    /** A backed-up topic applies its retention locally. Returns whether the start moves. */
    private boolean trimCopy(TopicImage topic, TierPointer pointer, long localStart, Moment now) {
        long start = backup.startOf(topic, pointer, localStart);
        if (start > pointer.startOffset()) {
            advanceStart(start, now);
        }
        return start > pointer.startOffset();
    }

    /** Applies a tiered topic's total retention. Returns whether the start moves. */
    private boolean retain(TopicImage topic, TierPointer pointer, long localStart, Moment now)
            throws IOException {
        long deleted = Math.min(pointer.startOffset(), log.highWatermark());
        if (deleted > localStart) {
            log.deleteBefore(deleted);
        }
        if (repair.isRebuilding() || repair.isCheckDue(now)) {
            return false;
        }
        OptionalLong start =
                tierRetention.nextStart(topic.name(), retention.apply(topic), pointer, now);
        start.ifPresent(offset -> advanceStart(offset, now));
        return start.isPresent();
    }

    private void maintain(TopicImage topic, TierPointer pointer, long localStart, Moment now)
            throws IOException {
        TierPointer known = listed;
        if (known == null || known.generation() != pointer.generation() || repair.isCheckDue(now)) {
            checkStore(topic, pointer, now);
            return;
        }
        if (repair.isRebuilding()) {
            rebuild(pointer, now);
            return;
        }
        if (!topic.isTiered()) {
            backup.check(topic, stored(pointer), pointer, services.config().uploadInterval(), now);
        }
        if (!backup.isRewriting()) {
            auditAndPurge(topic, pointer, known.startOffset(), now);
            if (pending != null) {
                return;
            }
        }
        if (backup.isRewriting()) {
            rewrite(topic, pointer, localStart, now);
            return;
        }
        boolean uploadDue = isUploadDue(topic, pointer, localStart, now);
        if (uploadDue || isTrimDue(known, pointer, now) || sweep.needsCommit(pointer)) {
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

    private void auditAndPurge(
            TopicImage topic, TierPointer pointer, long manifestStart, Moment now)
            throws IOException {
        if (audit.isDue(now)
                && log.stableEndOffset() >= pointer.endOffset()
                && ownership.check(now)
                && !audit.step(pointer, !topic.isTiered(), now)) {
            backup.beginRewrite();
        }
        long purgedEnd = backup.purgedEnd(pointer);
        if (services.image().get().brokerConfigs().backsUp()
                && purgedEnd <= manifestStart
                && purge.isDue(purgedEnd, now)
                && ownership.check(now)) {
            Optional<Manifest> next = purge.step(stored(pointer), pointer, topic.name(), now);
            if (next.isPresent()) {
                replaceManifest(next.get(), pointer, now);
            }
        }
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
        if (pointer.isEmpty() || topic.isTiered()) {
            rewrite = null;
            backup.endRewrite();
            return;
        }
        if (localStart >= pointer.endOffset()
                || log.stableEndOffset() < pointer.endOffset()
                || !ownership.check(now)) {
            return;
        }
        TierUpload upload = rewrite;
        if (upload == null || !upload.resume(pointer, localStart, attempt(pointer))) {
            upload =
                    TierUpload.rewrite(
                            stored(pointer),
                            pointer,
                            topic.name(),
                            localStart,
                            attempt(pointer),
                            now.millis());
            rewrite = upload;
        }
        if (!upload.isComplete()) {
            upload.addNext(log, localStart, services.config().objectBytes());
            return;
        }
        rewrite = null;
        publish(stored(pointer), upload, pointer, OptionalLong.empty(), now);
        backup.endRewrite();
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

    private void checkStore(TopicImage topic, TierPointer pointer, Moment now)
            throws ObjectStoreException {
        if (!ownership.check(now)) {
            return;
        }
        cache.clear();
        StoredTier stored = stored(pointer);
        boolean hasLeftover = stored.requireNotAhead(pointer);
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
            sweep.supersede(pointer.sequence() + 1);
        }
        // An empty tier's manifest is replaced unread: it may be the lost one whose records
        // an operator has given up.
        boolean unread = pointer.isEmpty() || repair.isRebuilding();
        listed =
                TierPointer.initial(
                        pointer.generation(), unread ? 0 : stored.manifest(pointer).startOffset());
        // A backup is repaired from the log. And if the log is compacted beyond it, an earlier
        // leader may have copied a value whose tombstone this one has removed.
        if (!topic.isTiered()
                && !pointer.isEmpty()
                && (repair.isRebuilding() || log.compactedEndOffset() > pointer.endOffset())) {
            repair.end();
            backup.beginRewrite();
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
            TopicImage topic, TierPointer pointer, long localStart, Moment now) {
        long end = pointer.endOffset();
        long stable = log.stableEndOffset();
        if (localStart > end) {
            return stable > localStart || localStart == log.logEndOffset();
        }
        return stable > end
                && !(topic.isTiered() && TopicConfig.REMOTE_LOG_COPY_DISABLE.flag(topic.configs()))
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
        send(
                new TierCommit.Publish(log.id(), log.leaderEpoch(), next),
                shown ->
                        shown.generation() != pointer.generation()
                                || shown.sequence() > pointer.sequence(),
                now);
    }
}
