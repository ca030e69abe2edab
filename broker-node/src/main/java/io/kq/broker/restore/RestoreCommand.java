package io.kq.broker.restore;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.config.StartRefusedException;
import io.kq.broker.tiering.StoreTakeover;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * {@code kq server restore}: restores a stopped node from a file or from the object store. In both
 * cases the node that bootstraps the cluster takes the store over, and reads the tiers' present
 * state from it. Nothing changes before every check has passed. Blocking.
 */
public final class RestoreCommand {

    /** Of a list in the output. */
    private static final int ITEMS_MAX = 10;

    private final StoppedNode node;
    private final Optional<ObjectStore> configured;
    private final Surroundings outside;

    /**
     * What the operator asks for.
     *
     * @param file empty: the backup is in the store, and the records on the disks are lost
     * @param execute false: a dry run
     * @param allowLoss whether to go on if objects are missing or damaged
     */
    public record Options(Optional<Path> file, boolean execute, boolean allowLoss) {}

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
            Pause pause) {}

    /** {@code store} is empty without {@code remote.storage.url}. */
    public RestoreCommand(StoppedNode node, Optional<ObjectStore> store, Surroundings outside) {
        this.node = node;
        this.configured = store.map(opened -> new RetryingStore(opened, outside));
        this.outside = outside;
    }

    /**
     * Says what the restore does, and does it unless this is a dry run.
     *
     * @throws StartRefusedException it cannot be done; if it was begun, it can be repeated
     */
    public void run(Options options) {
        try {
            restore(options);
        } catch (ObjectStoreException e) {
            throw StartRefusedException.failed(
                    "BUCKET_UNUSABLE",
                    e.getMessage(),
                    "check the store and the remote.storage settings, and run this command again");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StartRefusedException.failed(
                    "INTERRUPTED", "the restore was interrupted", "run this command again");
        }
    }

    private void restore(Options options) throws ObjectStoreException, InterruptedException {
        boolean fromBucket = options.file().isEmpty();
        ClusterRestore restore =
                fromBucket ? planFromBucket() : ClusterRestore.plan(options.file().get(), node);
        restore.describe(outside.out());
        boolean takesOver = node.isFounder() && (fromBucket || usesStore(restore));
        if (takesOver) {
            BucketSurvey survey = survey(restore.backup());
            describe(survey, fromBucket);
            refuseDamage(survey, options);
        }
        if (!options.execute()) {
            outside.err().println("Dry run: nothing changed. Add --execute to apply.");
            return;
        }
        ClusterBackup restored = takesOver ? takeOver(restore, options) : restore.backup();
        restore.execute(
                fromBucket ? LoweredOffsets.of(restored) : restored,
                outside.random(),
                outside.clock().epochMillis());
        restore.tellNext(outside.out());
    }

    private ObjectStore store() {
        return configured.orElseThrow(
                () ->
                        StartRefusedException.config(
                                "INVALID_CONFIG",
                                "--from-bucket needs remote.storage.url, which is not set",
                                "set it as the lost cluster had it"));
    }

    private ClusterRestore planFromBucket() throws ObjectStoreException {
        BucketBackup found =
                node.isFounder()
                        ? BucketBackup.newest(store())
                        : BucketBackup.originOfOwner(store(), node.founder().nodeId());
        found.skipped()
                .forEach(
                        why ->
                                outside.err()
                                        .println(
                                                "warning: "
                                                        + why
                                                        + "; using an older backup."
                                                        + " [BACKUP_UNUSABLE]"));
        return ClusterRestore.planFromBucket(found.backup(), found.key(), node);
    }

    /** Whether the store belongs to the cluster of a backup file. */
    private boolean usesStore(ClusterRestore restore) throws ObjectStoreException {
        boolean hasTiers = restore.backup().topics().stream().anyMatch(BucketSurvey::isTiered);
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

    private BucketSurvey survey(ClusterBackup backup)
            throws ObjectStoreException, InterruptedException {
        return BucketSurvey.of(
                backup,
                store(),
                new ProgressBar(
                        outside.err(), outside.terminal(), "Reading manifests", "partitions"));
    }

    private void describe(BucketSurvey survey, boolean fromBucket) {
        PrintStream out = outside.out();
        long offsets =
                survey.tiers().values().stream()
                        .map(RecoveredTier::pointer)
                        .mapToLong(at -> at.endOffset() - at.startOffset())
                        .sum();
        out.println(
                "  takes over "
                        + store().location()
                        + ": "
                        + offsets
                        + " offset(s) in "
                        + survey.tiers().size()
                        + " partition(s)");
        List<Topic> topics = survey.backup().topics();
        if (fromBucket) {
            print(
                    "needs the brokers",
                    topics.stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .flatMap(partition -> partition.replicas().stream())
                            .distinct()
                            .sorted()
                            .map(String::valueOf)
                            .toList());
            print(
                    "not tiered, so restored without records",
                    topics.stream()
                            .filter(topic -> !topic.internal() && !BucketSurvey.isTiered(topic))
                            .map(Topic::name)
                            .toList());
        }
        print("not in the backup, and left alone", survey.unknownPrefixes());
        survey.repairs().forEach(line -> out.println("  repaired: " + line));
    }

    private void print(String label, List<String> items) {
        if (!items.isEmpty()) {
            String shown = String.join(", ", items.subList(0, Math.min(ITEMS_MAX, items.size())));
            outside.out()
                    .println(
                            "  "
                                    + label
                                    + ": "
                                    + shown
                                    + (items.size() > ITEMS_MAX
                                            ? " and " + (items.size() - ITEMS_MAX) + " more"
                                            : ""));
        }
    }

    private void refuseDamage(BucketSurvey survey, Options options) {
        List<String> damage = survey.damage();
        damage.forEach(line -> outside.out().println("  damaged: " + line));
        if (!damage.isEmpty() && !options.allowLoss()) {
            throw StartRefusedException.failed(
                    "BUCKET_DAMAGED",
                    store().location()
                            + " lacks intact objects of "
                            + damage.size()
                            + " partition(s)",
                    "put the objects back, or add --allow-loss to restore the intact ones");
        }
    }

    /** Stops a former cluster that still runs, and returns the backup with what that has left. */
    private ClusterBackup takeOver(ClusterRestore restore, Options options)
            throws ObjectStoreException, InterruptedException {
        new StoredBackups(store())
                .write(StoredBackups.originOf(restore.clusterId()), restore.backup());
        new StoreTakeover(store()).handTo(restore.clusterId());
        ProgressBar progress =
                new ProgressBar(outside.err(), outside.terminal(), "Fencing the old cluster", "s");
        long seconds = StoreTakeover.SETTLES_AFTER.toSeconds();
        for (long passed = 0; passed < seconds; passed++) {
            progress.show(passed, seconds);
            outside.pause().take(Duration.ofSeconds(1));
        }
        progress.show(seconds, seconds);
        progress.end();
        BucketSurvey survey = survey(restore.backup());
        if (!options.allowLoss()) {
            refuseDamage(survey, options);
        }
        for (RecoveredTier tier : survey.tiers().values()) {
            tier.writeReplacement(store());
        }
        return survey.updated();
    }
}
