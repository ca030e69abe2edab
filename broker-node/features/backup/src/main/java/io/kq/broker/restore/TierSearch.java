package io.kq.broker.restore;

import io.kq.broker.backup.Coverage;
import io.kq.broker.tiering.ExpiredEnd;
import io.kq.broker.tiering.ManifestRebuild;
import io.kq.broker.tiering.StoredTier;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectListing;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierMode;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the records that a restored partition continues from: those of its newest manifest and of
 * later objects, up to the last intact object. They need not have been committed, because only
 * records below the last stable offset are uploaded. Changes nothing. One use; blocking.
 */
final class TierSearch {

    private final ObjectStore store;
    private final StoredTier stored;
    private final TierKeys keys;
    private final String topic;

    /** As the backup has it. */
    private final TierPointer known;

    private final long backupMillis;
    private final TierMode mode;
    private final boolean recordsExpiry;

    /** Tells the names that a restore to a point has written since the backup. */
    private final Predicate<String> abandoned;

    private List<TierCut.Copy> copies = List.of();
    private final List<String> damage = new ArrayList<>();
    private final List<String> repairs = new ArrayList<>();

    /** The highest in any name. */
    private long sequence;

    /** The highest in any name. */
    private int leaderEpoch = -1;

    private long expiringCount;

    /** The object with the highest base offset that is later than the manifest. */
    private Optional<StoredObject> lastUnlisted = Optional.empty();

    TierSearch(
            ObjectStore store,
            TierKeys keys,
            Topic topic,
            TierPointer known,
            ClusterBackup backup) {
        this.store = store;
        this.stored = new StoredTier(store, keys);
        this.keys = keys;
        this.topic = topic.name();
        this.known = known;
        this.backupMillis = backup.takenAtMillis();
        this.recordsExpiry = ExpiredEnd.isRecordedFor(backup);
        this.mode = Coverage.modeOf(topic, backup);
        int index = keys.partition().partition();
        boolean hasPoints = Coverage.backsUp(backup) && index < topic.partitions().size();
        this.abandoned =
                name ->
                        hasPoints
                                && RestoredCluster.wasRestoredBetween(
                                        topic.partitions().get(index).leaderEpoch(),
                                        TierKeys.leaderEpochOf(name));
        this.sequence = known.sequence();
    }

    private record Named(String name, Manifest manifest) {}

    /** The end of the last intact object, and the leader epoch of its last record. */
    private record End(long offset, int epoch) {}

    RecoveredTier run(BucketSurvey.Purpose purpose, RetentionPolicy retention, long nowMillis)
            throws ObjectStoreException {
        Named newest = newestManifest();
        long start = Math.max(known.startOffset(), newest.manifest().startOffset());
        Manifest manifest = withUnlistedObjects(newest.manifest(), start);
        if (sequence == 0) {
            return result(known, Optional.empty());
        }
        End end = intactEnd(manifest, start);
        if (damage.isEmpty()) {
            checkNothingFollows(end.offset());
        }
        manifest = checked(manifest, start, end.offset(), purpose, retention, nowMillis);
        if (purpose != BucketSurvey.Purpose.COPY_MANIFESTS
                && manifest.equals(newest.manifest())
                && manifest.sequence() == sequence
                && end.offset() >= manifest.endOffset()) {
            return result(
                    pointer(newest.name(), manifest, end).startingAt(start), Optional.empty());
        }
        return replaced(manifest, start, end);
    }

    /** The same for a restore point, which ends the partition at an offset. */
    RecoveredTier runTo(
            long cutOffset, BucketSurvey.Purpose purpose, RetentionPolicy retention, long nowMillis)
            throws ObjectStoreException {
        List<String> names = manifestsByPreference();
        names.forEach(this::observe);
        for (ObjectListing listing = new ObjectListing(store, keys.logPrefix());
                listing.hasNext(); ) {
            observe(listing.next().name());
        }
        if (sequence == 0) {
            return result(known, Optional.empty());
        }
        Manifest manifest =
                new PointManifest(store, keys, topic, known)
                        .find(names.stream().filter(abandoned.negate()).toList(), cutOffset);
        long start = manifest.startOffset();
        checkExpiredBefore(start);
        End end = intactEnd(manifest, start);
        manifest =
                checked(
                        manifest,
                        start,
                        Math.min(cutOffset, end.offset()),
                        purpose,
                        retention,
                        nowMillis);
        if (start < cutOffset && end.offset() >= cutOffset) {
            try {
                copies = new TierCut(store, manifest, attempt(), backupMillis).at(start, cutOffset);
                ObjectFooter last = copies.get(copies.size() - 1).footer();
                end = new End(last.endOffset(), lastEpochOf(last));
            } catch (ObjectStoreException | DamagedObjectException e) {
                long base =
                        Math.max(
                                start,
                                manifest.objectAt(cutOffset - 1, stored)
                                        .orElseThrow()
                                        .baseOffset());
                damage.add(lostFrom(base, problem("an object under " + keys.logPrefix(), e)));
                end = new End(base, base > start ? manifest.epochAt(base - 1) : -1);
            }
        }
        return replaced(manifest, start, end);
    }

    /** A point starts later than at its cut only if those records have expired, or are lost. */
    private void checkExpiredBefore(long start) throws ObjectStoreException {
        if (!recordsExpiry || start <= known.startOffset()) {
            return;
        }
        long lostFrom = Math.max(known.startOffset(), new ExpiredEnd(store, keys).read());
        if (lostFrom < start) {
            damage.add(
                    "objects and manifests are missing from "
                            + keys.logPrefix()
                            + ", so the records at offsets "
                            + lostFrom
                            + " to "
                            + (start - 1)
                            + " are lost, although they have not expired");
        }
    }

    /** Looks for lost objects. In a backup they become holes, which its download skips. */
    private Manifest checked(
            Manifest manifest,
            long start,
            long end,
            BucketSurvey.Purpose purpose,
            RetentionPolicy retention,
            long nowMillis)
            throws ObjectStoreException {
        Optional<String> lost = firstHole(manifest, start, end);
        lost.ifPresent(damage::add);
        if (purpose == BucketSurvey.Purpose.READ_RECORDS) {
            readRecords(manifest, start, end);
        }
        expiringCount =
                Math.min(end, stored.retainedFrom(manifest, start, retention, nowMillis)) - start;
        return lost.isPresent() && mode == TierMode.BACKUP
                ? stored.withHoles(manifest, start)
                : manifest;
    }

    private Named newestManifest() throws ObjectStoreException {
        List<String> names = manifestsByPreference();
        names.forEach(this::observe);
        for (String name : names.stream().filter(abandoned.negate()).toList()) {
            TierPointer named =
                    new TierPointer(keys.generation(), sequenceOf(name), name, 0, 0, -1, 0);
            try {
                return new Named(
                        name, ManifestCodec.decode(store.get(keys.manifest(name)), keys, named));
            } catch (ObjectStoreException | DamagedObjectException e) {
                repairs.add(problem(keys.manifest(name), e));
            }
        }
        return new Named("", Manifest.none(keys, topic));
    }

    /**
     * Within a sequence: the one known to be committed, else the last attempt of the last leader.
     */
    private List<String> manifestsByPreference() throws ObjectStoreException {
        return store.listAll(keys.manifestPrefix()).stream()
                .filter(object ->
                        sequenceOf(object.name()) > 0 && object.name().endsWith(".manifest"))
                .sorted(
                        Comparator.<StoredObject>comparingLong(object -> sequenceOf(object.name()))
                                .thenComparing(object -> object.name().equals(known.manifest()))
                                .thenComparingInt(object -> TierKeys.leaderEpochOf(object.name()))
                                .thenComparingLong(StoredObject::modifiedMillis)
                                .reversed())
                .map(StoredObject::name)
                .toList();
    }

    private void observe(String name) {
        sequence = Math.max(sequence, sequenceOf(name));
        leaderEpoch = Math.max(leaderEpoch, TierKeys.leaderEpochOf(name));
    }

    /** Continues a manifest with later objects, or rebuilds it if they cannot continue it. */
    private Manifest withUnlistedObjects(Manifest manifest, long start)
            throws ObjectStoreException {
        long firstUnlisted = Long.MAX_VALUE;
        for (ObjectListing listing = new ObjectListing(store, keys.logPrefix());
                listing.hasNext(); ) {
            StoredObject object = listing.next();
            observe(object.name());
            if (TierKeys.hasRecords(object.name())
                    && !abandoned.test(object.name())
                    && sequenceOf(object.name()) > manifest.sequence()) {
                firstUnlisted = Math.min(firstUnlisted, baseOf(object));
                lastUnlisted = Optional.of(object);
            }
        }
        if (manifest.sequence() > 0 && hasUsablePages(manifest, start)) {
            if (lastUnlisted.isEmpty()) {
                return manifest;
            }
            if (firstUnlisted == manifest.endOffset()) {
                return ManifestRebuild.extend(store, manifest);
            }
            if (mode == TierMode.BACKUP
                    && firstUnlisted < manifest.endOffset()
                    && manifest.endOffset() >= known.endOffset()) {
                // The later objects are those of a rewrite that did not finish.
                lastUnlisted = Optional.empty();
                return manifest;
            }
        }
        if (sequence > 0) {
            repairs.add("the manifest is rebuilt from the objects");
        }
        return ManifestRebuild.extend(store, Manifest.emptyAt(keys, topic, start));
    }

    private boolean hasUsablePages(Manifest manifest, long start) throws ObjectStoreException {
        try {
            return !stored.canFillHole(manifest, start);
        } catch (ObjectStoreException | DamagedObjectException e) {
            repairs.add(problem("a manifest page", e));
            return false;
        }
    }

    /** A log can continue only an object whose footer it can read. */
    private End intactEnd(Manifest manifest, long start) throws ObjectStoreException {
        long end = Math.max(start, manifest.endOffset());
        int epoch = -1;
        String problem = "";
        boolean notCopiedYet = true;
        while (end > start) {
            TierEntry last = manifest.objectAt(end - 1, stored).orElseThrow();
            try {
                epoch = lastEpochOf(stored.footer(last));
                break;
            } catch (ObjectStoreException | DamagedObjectException e) {
                problem = problem(keys.of(last), e);
                // A copy of a live bucket lacks what was uploaded while it ran.
                notCopiedYet &=
                        isMissing(e)
                                && last.baseOffset() >= known.endOffset()
                                && last.uploadedAtMillis() >= backupMillis;
                end = Math.max(start, last.baseOffset());
            }
        }
        if (!problem.isEmpty()) {
            (notCopiedYet ? repairs : damage).add(lostFrom(end, problem));
        }
        return new End(end, epoch);
    }

    /** Without the newest manifest, only the backup and the listing can tell of later records. */
    private void checkNothingFollows(long end) {
        if (lastUnlisted.isPresent() && baseOf(lastUnlisted.get()) >= end) {
            damage.add(lostFrom(end, lastUnlisted.get().key() + " is damaged"));
        } else if (end < known.endOffset()) {
            damage.add(lostFrom(end, "objects are missing from " + keys.logPrefix()));
        }
    }

    private static String lostFrom(long offset, String problem) {
        return problem + ", so the records from offset " + offset + " on are lost";
    }

    /** A batch that stands for lost records does not tell their epoch. */
    private static int lastEpochOf(ObjectFooter footer) {
        boolean isGap =
                footer.sizeBytes() == RecordBatchHeader.SIZE_BYTES
                        && footer.producers()
                                .equals(ProducerSnapshot.unknownAt(footer.endOffset()));
        return isGap ? -1 : footer.epochAt(footer.endOffset() - 1);
    }

    /** An older object that is lost does not cost the records after it, so it stays listed. */
    private Optional<String> firstHole(Manifest manifest, long start, long end)
            throws ObjectStoreException {
        ObjectListing listing = new ObjectListing(store, keys.logPrefix());
        long offset = start;
        Optional<String> archived = Optional.empty();
        while (offset < end) {
            TierEntry entry = manifest.objectAt(offset, stored).orElseThrow();
            String key = keys.of(entry);
            while (listing.hasNext() && listing.peek().key().compareTo(key) < 0) {
                listing.next();
            }
            boolean exists = listing.hasNext() && listing.peek().key().equals(key);
            if (!exists || listing.peek().sizeBytes() < entry.sizeBytes() + entry.footerBytes()) {
                return Optional.of(
                        (entry.isHole() ? "an object under " + keys.logPrefix() : key)
                                + (exists ? " is truncated" : " is missing")
                                + ", so reads of offsets "
                                + entry.baseOffset()
                                + " to "
                                + (entry.endOffset() - 1)
                                + (mode == TierMode.BACKUP
                                        ? " will find no records"
                                        : " will fail"));
            }
            if (archived.isEmpty() && listing.peek().cold()) {
                archived = store.archival(key);
                archived.ifPresent(damage::add);
            }
            offset = entry.endOffset();
        }
        return Optional.empty();
    }

    /** Stops at the first damaged object. */
    private void readRecords(Manifest manifest, long start, long end) throws ObjectStoreException {
        long offset = start;
        while (offset < end && damage.isEmpty()) {
            TierEntry entry = manifest.objectAt(offset, stored).orElseThrow();
            try {
                RecordCheck.run(store, keys.of(entry), stored.footer(entry));
            } catch (ObjectStoreException | DamagedObjectException e) {
                damage.add(problem(keys.of(entry), e));
            }
            offset = entry.endOffset();
        }
    }

    /** Its names have an epoch of the restored cluster, by which a reclaim recognizes them. */
    private TierKeys.Attempt attempt() {
        return new TierKeys.Attempt(
                sequence + 1,
                Math.max(leaderEpoch, known.lastEpoch()) + RestoredCluster.EPOCHS_LEFT_OUT,
                0);
    }

    private RecoveredTier replaced(Manifest found, long start, End end)
            throws ObjectStoreException {
        TierKeys.Attempt attempt = attempt();
        ManifestDraft draft = new ManifestDraft(found);
        draft.startAt(start, stored);
        draft.endAt(copies.isEmpty() ? end.offset() : copies.get(0).entry().baseOffset(), stored);
        copies.forEach(copy -> draft.append(copy.entry(), copy.footer().epochs()));
        ManifestDraft.Result result =
                draft.finish(attempt, ManifestDraft.PAGE_ENTRIES, backupMillis);
        TierPointer kept =
                new TierPointer(
                        keys.generation(),
                        sequence,
                        attempt.manifestName(),
                        start,
                        end.offset(),
                        end.epoch(),
                        0);
        return result(
                pointer(attempt.manifestName(), result.manifest(), end),
                Optional.of(new RecoveredTier.Replacement(result, kept, copies)));
    }

    private TierPointer pointer(String name, Manifest manifest, End end) {
        return new TierPointer(
                keys.generation(),
                manifest.sequence(),
                name,
                manifest.startOffset(),
                manifest.endOffset(),
                end.epoch(),
                manifest.sizeBytes());
    }

    private RecoveredTier result(
            TierPointer pointer, Optional<RecoveredTier.Replacement> replacement) {
        return new RecoveredTier(
                keys,
                pointer,
                leaderEpoch,
                expiringCount,
                joined(damage),
                joined(repairs),
                replacement);
    }

    private static Optional<String> joined(List<String> lines) {
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", lines));
    }

    /** Describes the loss of an object, and rethrows any other failure. */
    private static String problem(String key, Exception failure) throws ObjectStoreException {
        StoredTier.rethrowUnlessDamage(failure);
        if (failure instanceof DamagedObjectException) {
            return key + " is damaged (" + failure.getMessage() + ")";
        }
        return key + (isMissing(failure) ? " is missing" : " is truncated");
    }

    private static boolean isMissing(Exception failure) {
        return failure instanceof ObjectStoreException request && request.kind() == Kind.NOT_FOUND;
    }

    private static long baseOf(StoredObject object) {
        return TierKeys.baseOffsetOf(object.name()).orElseThrow();
    }

    private static long sequenceOf(String name) {
        return TierKeys.sequenceOf(name).orElse(0);
    }
}
