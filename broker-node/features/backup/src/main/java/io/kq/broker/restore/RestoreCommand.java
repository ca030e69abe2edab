package io.kq.broker.restore;

import io.kq.broker.backup.Coverage;
import io.kq.broker.backup.StoredBackups;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.backup.StoredPurges;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.log.layout.StoreLayout;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.metadata.restore.RestoredCluster;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Partition;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * {@code kq server restore}: restores a stopped node from a file or from the object store. In both
 * cases the node that bootstraps the cluster takes the store over, and reads the tiers' present
 * state from it. Nothing changes before every check has passed. Blocking.
 */
public final class RestoreCommand {

    private final StoppedNode node;
    private final Optional<ObjectStore> configured;
    private final Surroundings outside;
    private final RestoreReport report;

    /** What the current run restores from the bucket; empty for a file. */
    private Optional<PointChoice> choice = Optional.empty();

    /**
     * What the operator asks for.
     *
     * @param file empty: the backup is in the store, and the records on the disks are lost
     * @param at the restore point is the newest that is not after this time
     * @param setAside the topics whose diverged logs may be set aside
     */
    public record Options(
            Optional<Path> file, Set<Flag> flags, OptionalLong at, Set<String> setAside) {

        public Options {
            flags = Set.copyOf(flags);
            setAside = Set.copyOf(setAside);
        }

        /** Without topics to set aside. */
        public Options(Optional<Path> file, Set<Flag> flags, OptionalLong at) {
            this(file, flags, at, Set.of());
        }

        /** Without a time. */
        public Options(Optional<Path> file, Set<Flag> flags) {
            this(file, flags, OptionalLong.empty());
        }

        boolean has(Flag flag) {
            return flags.contains(flag);
        }
    }

    /** Lets time pass. */
    @FunctionalInterface
    public interface Pause {
        void take(Duration duration) throws InterruptedException;
    }

    /**
     * What the command uses of its process.
     *
     * @param terminal whether a line of {@code err} can be redrawn
     */
    public record Surroundings(
            PrintStream out,
            PrintStream err,
            boolean terminal,
            Clock clock,
            RandomSource random,
            Pause pause) {

        ProgressBar progress(String label, String unit) {
            return new ProgressBar(err, terminal, label, unit);
        }
    }

    /** {@code store} is empty without {@code remote.storage.url}. */
    public RestoreCommand(StoppedNode node, Optional<ObjectStore> store, Surroundings outside) {
        this.node = node;
        this.configured = store.map(opened -> new RetryingStore(opened, outside));
        this.outside = outside;
        this.report = new RestoreReport(outside.out());
    }

    /**
     * Says what the restore does, and does it unless this is a dry run.
     *
     * @throws StartRefusedException it cannot be done; if it was begun, it can be repeated
     */
    public void run(Options options) {
        CommandErrors.reporting(() -> restore(options));
    }

    /** Prints the restore points. It needs no disk, so the node may be running. */
    public void listPoints() {
        CommandErrors.reporting(() -> PointChoice.list(store(), outside.out()));
    }

    private void restore(Options options) throws IOException, InterruptedException {
        boolean fromBucket = options.file().isEmpty();
        choice = fromBucket ? Optional.of(choose(options)) : Optional.empty();
        ClusterRestore restore =
                choice.isPresent()
                        ? planFromBucket(choice.get().found(), options)
                        : ClusterRestore.plan(options.file().get(), node);
        DivergedLogs diverged =
                configured.isPresent() && !isPoint() && !options.has(Flag.READ_ONLY)
                        ? DivergedLogs.find(node, restore.backup(), store())
                        : DivergedLogs.NONE;
        restore = restore.settingAside(diverged);
        restore.describe(outside.out());
        // A restore to a point gives up the later records too.
        NewerHolds holds =
                isPoint()
                        ? NewerHolds.NONE
                        : NewerHolds.find(node, restore.backup(), restore.clusterId());
        holds.describe(outside.out());
        diverged.requireNamed(options.setAside());
        ClusterBackup restored = restore.backup();
        if (node.isFounder()) {
            if (choice.isPresent() && Coverage.backsUp(restored)) {
                report.point(choice.get(), BucketBackup.newest(store()).backup());
                choice.get().warnOfGaps(store(), outside.err());
                restored = choice.get().retained(store());
                report.deletedSince(restore.backup(), restored);
            }
            RestoredRetention retention =
                    RestoredRetention.of(
                            options.has(Flag.NO_EXPIRY)
                                    ? RestoredRetention.withoutExpiry(restored)
                                    : restored,
                            node.id(),
                            node.retention());
            report.retention(retention);
            if (options.has(Flag.READ_ONLY)) {
                restored = rehearse(retention, options);
            } else if (fromBucket || usesStore(restore)) {
                restored = takeOver(restore, retention, options);
            } else {
                restored = retention.backup();
            }
        }
        if (!options.has(Flag.EXECUTE)) {
            outside.err().println("Dry run: nothing changed. Add --execute to apply.");
            return;
        }
        holds.keep();
        restore.execute(restored, outside.random(), outside.clock().epochMillis());
        restore.tellNext(outside.out());
    }

    private ObjectStore store() {
        return configured.orElseThrow(() -> CommandErrors.noStore("--from-bucket"));
    }

    private boolean isPoint() {
        return choice.filter(PointChoice::isPoint).isPresent();
    }

    private PointChoice choose(Options options) throws ObjectStoreException {
        if (options.has(Flag.READ_ONLY)) {
            ReadOnlyRestore.requireSpare(node);
        }
        return node.isFounder()
                ? PointChoice.of(store(), options)
                : PointChoice.recognize(
                        BucketBackup.originOfOwner(store(), node.founder().nodeId()), store());
    }

    private ClusterRestore planFromBucket(BucketBackup found, Options options) throws IOException {
        found.warnOfSkipped(outside.err());
        if (options.at().isPresent()
                && !options.has(Flag.READ_ONLY)
                && ClusterRestore.hasLaterState(found.backup(), node)) {
            return planGoingBack(found, options);
        }
        ClusterRestore restore = ClusterRestore.planFromBucket(found.backup(), found.key(), node);
        if (isPoint()) {
            requireNoLogs();
        }
        return options.has(Flag.READ_ONLY) ? restore.readOnly() : restore;
    }

    /** The disks are the only way back to the present, so the operator moves them aside. */
    private ClusterRestore planGoingBack(BucketBackup found, Options options) {
        ClusterRestore plan = ClusterRestore.planForEmptiedDisks(found.backup(), found.key(), node);
        String problem = "node " + node.id() + " has data from after the restore point";
        String remedy =
                "stop all nodes and move their data directories aside (here: "
                        + node.directories().stream()
                                .map(Path::toString)
                                .collect(Collectors.joining(", "))
                        + "), or take back single topics with kq topics restore --at";
        if (options.has(Flag.EXECUTE)) {
            throw StartRefusedException.failed("DISK_NOT_EMPTY", problem, remedy);
        }
        outside.err()
                .println(
                        "warning: "
                                + problem
                                + ". Before --execute, "
                                + remedy
                                + ". [DISK_NOT_EMPTY]");
        return plan;
    }

    /** A surviving log would win its election with the records after the point. */
    private void requireNoLogs() throws IOException {
        for (Path directory : node.directories()) {
            if (!new StoreLayout(directory).listPartitions().isEmpty()) {
                throw StartRefusedException.failed(
                        "DISK_NOT_EMPTY",
                        directory + " has logs, which may go on after the restore point",
                        "move the data directory aside, or keep its records by restoring all nodes"
                                + " with --all-records");
            }
        }
    }

    private BucketSurvey survey(RestoredRetention retention, BucketSurvey.Purpose purpose)
            throws ObjectStoreException, InterruptedException {
        return BucketSurvey.of(retention, isPoint(), store(), purpose, outside);
    }

    /** Whether the store belongs to the cluster of a backup file. */
    private boolean usesStore(ClusterRestore restore) throws ObjectStoreException {
        boolean hasTiers =
                Coverage.backsUp(restore.backup())
                        || restore.backup().topics().stream().anyMatch(BucketSurvey::isTiered);
        if (configured.isEmpty()) {
            if (hasTiers) {
                throw StartRefusedException.config(
                        "INVALID_CONFIG",
                        "the backup has tiered topics, but remote.storage.url is not set",
                        "set it as the lost cluster had it");
            }
            return false;
        }
        Set<String> owners = new StoreTakeover(store()).owners().all();
        boolean isOwn =
                owners.contains(restore.backup().clusterId())
                        || owners.contains(restore.clusterId());
        if (hasTiers && !isOwn && !owners.isEmpty()) {
            throw StartRefusedException.failed(
                    "BUCKET_FOREIGN",
                    store().location()
                            + " belongs to cluster "
                            + String.join(" or ", owners)
                            + ", but the backup is of cluster "
                            + restore.backup().clusterId(),
                    "correct remote.storage.url, or use a backup of the store's owner");
        }
        return isOwn || hasTiers;
    }

    private ClusterBackup rehearse(RestoredRetention retention, Options options)
            throws IOException, InterruptedException {
        BucketSurvey survey = survey(retention, BucketSurvey.Purpose.COPY_MANIFESTS);
        report.records("only reads " + store().location(), survey);
        report.unprotected(survey.updated());
        report.expiry(survey, retention);
        ClusterBackup restored = withResumedGroups(survey, options);
        refuseDamage(survey, options);
        if (options.has(Flag.EXECUTE)) {
            ReadOnlyRestore.createOverlay(survey, store(), node, outside.clock());
        }
        return ReadOnlyRestore.onOneNode(restored, node.id());
    }

    /** Returns the backup with what the former owner has left in the store. */
    private ClusterBackup takeOver(
            ClusterRestore restore, RestoredRetention retention, Options options)
            throws ObjectStoreException, InterruptedException {
        BucketSurvey survey = survey(retention, BucketSurvey.Purpose.LIST);
        LaterTopics later = laterTopics(survey);
        report.records(
                "takes over " + store().location(),
                new BucketSurvey(survey.backup(), survey.tiers(), later.leftAlone()));
        if (!later.names().isEmpty()) {
            outside.out()
                    .println(
                            "  not in the backup, and listed as deleted topics: "
                                    + String.join(", ", later.names()));
        }
        if (options.file().isEmpty()) {
            report.brokers(survey.backup());
            report.unprotected(survey.updated());
        }
        report.expiry(survey, retention);
        refuseDamage(survey, options);

        StoreTakeover takeover = new StoreTakeover(store());
        OwnerWatch watch = new OwnerWatch(store(), outside);
        if (!options.has(Flag.EXECUTE)) {
            watch.warnIfRecent(takeover.owners().started());
            return withResumedGroups(survey, options);
        }
        watch.requireUnlocked();
        if (!options.has(Flag.FORCE)) {
            watch.requireStopped(
                    takeover.owners().started(),
                    "rehearse with --from-bucket --read-only, or stop that cluster; --force takes"
                            + " the store from it, and it then cannot read its older records");
        }
        StoredBackups backups = new StoredBackups(store());
        backups.write(StoredBackups.originOf(restore.clusterId()), restore.backup());
        takeover.handTo(restore.clusterId());
        watch.awaitFence();

        BucketSurvey settled = survey(retention, BucketSurvey.Purpose.LIST);
        if (!settled.damage().equals(survey.damage())) {
            refuseDamage(settled, options);
        }
        writeReplacements(settled);
        ClusterBackup resumed = laterTopics(settled).addTo(withResumedGroups(settled, options));
        BucketSurvey deleted =
                KeptTiers.survey(resumed, store(), BucketSurvey.Purpose.LIST, outside);
        writeReplacements(deleted);
        ClusterBackup restored = KeptTiers.updated(resumed, deleted);
        ClusterBackup first = firstBackup(restored, restore.clusterId(), options);
        backups.write(StoredBackups.keyOf(first, 0), first);
        if (isPoint()) {
            new StoredPoints(store()).write(first, 0);
        }
        return restored;
    }

    private LaterTopics laterTopics(BucketSurvey survey) throws ObjectStoreException {
        return LaterTopics.find(survey, store(), outside.clock().epochMillis());
    }

    private void writeReplacements(BucketSurvey survey)
            throws ObjectStoreException, InterruptedException {
        List<Callable<RecoveredTier>> writes =
                survey.tiers().values().stream()
                        .filter(tier -> tier.replacement().isPresent())
                        .<Callable<RecoveredTier>>map(tier ->
                                () -> {
                                    tier.writeReplacement(store());
                                    return tier;
                                })
                        .toList();
        if (!writes.isEmpty()) {
            StoreTasks.run(writes, outside.progress("Writing manifests", "partitions"));
        }
    }

    /** What the groups resume from if the restored cluster is lost before its first uploads. */
    private static ClusterBackup firstBackup(
            ClusterBackup restored, String clusterId, Options options) {
        Map<TopicIdPartition, Long> ends = new HashMap<>(restored.tiers().logEnds());
        if (options.file().isEmpty() && Coverage.recordsLogEnds(restored)) {
            Coverage.uploading(restored)
                    .forEach(id -> ends.put(id, Coverage.uploadedEnd(id, restored)));
        }
        return BackupEdits.withPartitions(
                BackupEdits.withClusterId(restored, clusterId)
                        .withTiers(restored.tiers().withLogEnds(ends)),
                at ->
                        new Partition(
                                at.replicas(),
                                at.leaderEpoch() + RestoredCluster.EPOCHS_LEFT_OUT,
                                at.adding(),
                                at.removing()));
    }

    /** After a restore from a file the disks have the later records, so the groups stay. */
    private ClusterBackup withResumedGroups(BucketSurvey survey, Options options)
            throws ObjectStoreException {
        ClusterBackup restored = survey.updated();
        if (isPoint()) {
            report.expiredSince(survey);
            return LoweredOffsets.of(restored, ResumePoint.at(restored, ResumePoint.Basis.COVERED));
        }
        if (options.file().isPresent() || restored.groups().isEmpty()) {
            return restored;
        }
        ResumePoint point =
                options.has(Flag.LATEST_OFFSETS)
                        ? ResumePoint.at(restored, ResumePoint.Basis.LATEST)
                        : ResumePoint.find(
                                new StoredBackups(store()), restored, node.uploadInterval());
        report.groups(point);
        return LoweredOffsets.of(restored, point);
    }

    private void refuseDamage(BucketSurvey survey, Options options) throws ObjectStoreException {
        report.damage(survey);
        Optional<String> purges = new StoredPurges(store()).damage();
        if (purges.isPresent() && !options.has(Flag.ALLOW_LOSS)) {
            throw StartRefusedException.failed(
                    "PURGE_DAMAGED",
                    purges.get(),
                    "put an intact version back; or add --allow-loss, and then delete and purge"
                            + " those records again");
        }
        purges.ifPresent(what -> outside.err().println("warning: " + what + ". [PURGE_DAMAGED]"));
        if (!survey.damage().isEmpty() && !options.has(Flag.ALLOW_LOSS)) {
            throw CommandErrors.damaged(store(), survey);
        }
    }
}
