package io.kq.broker.config;

import com.google.re2j.Pattern;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.record.ChangedDefault;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.tier.TierMode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Settings of the uploads and deletions of tiered storage; part of {@link RemoteKeys#ALL}. */
public final class TieringKeys {

    public static final ConfigKey<Duration> UPLOAD_INTERVAL =
            ConfigKey.of(
                    "remote.upload.interval",
                    ConfigType.duration(Duration.ofMillis(100), Duration.ofDays(7), "100ms .. 7d"),
                    "5m",
                    "How long a record of a tiered topic waits for its upload at most, unless the"
                        + " store is slow or a transaction before it is open. Sealed segments, and"
                        + " every 64 MiB, are uploaded at once.");

    public static final ConfigKey<Integer> UPLOAD_THREADS =
            ConfigKey.of(
                    "remote.upload.threads",
                    ConfigType.integer(1, 64),
                    "4",
                    "How many uploads and deletions a node runs at the same time.");

    public static final ConfigKey<Duration> DELETED_TOPIC_RETENTION =
            ConfigKey.absent(
                            "remote.deleted.topic.retention",
                            ConfigType.duration(Duration.ZERO, Duration.ofDays(365), "0 .. 365d"),
                            "How long a deleted topic can be restored from the object store. The"
                                + " active controller's value at the time of the deletion applies.")
                    .defaultSince(
                            ChangedDefault.DELETED_TOPICS_KEPT.level(),
                            "1d",
                            new DefaultChange.Note(
                                    "0 without the continuous backup",
                                    "1d",
                                    "Keeps [deleted"
                                        + " topics](../operate/restore.md#restore-a-deleted-topic)"))
                    .appliedByReader();

    public static final ConfigKey<Duration> DELETE_DELAY =
            ConfigKey.of(
                    "remote.delete.delay",
                    ConfigType.duration(Duration.ofMillis(100), Duration.ofDays(7), "100ms .. 7d"),
                    "5m",
                    "How long objects stay after their records were deleted or their topic was"
                            + " purged, so that reads and uploads in progress can end.");

    public static final ConfigKey<Duration> BACKUP_INTERVAL =
            ConfigKey.of(
                    "remote.backup.interval",
                    ConfigType.duration(Duration.ofMillis(100), Duration.ofDays(7), "100ms .. 7d"),
                    "1m",
                    "How often the active controller uploads a metadata backup to the store, and so"
                        + " how old a restored group's offsets can be. Changes of topics, configs,"
                        + " ACLs, users and schemas are uploaded within about 5 seconds. Restore"
                        + " points are at least this far apart.");

    public static final ConfigKey<Boolean> BACKUP_ENABLE =
            ConfigKey.of(
                            TierMode.BACKUP_SETTING,
                            ConfigType.flag(),
                            "false",
                            "Whether every topic is copied to the store, with consistent restore"
                                + " points. The active controller stores a static `true` for all"
                                + " brokers. Only setting it to `false` at runtime turns it off,"
                                + " which deletes the copies.")
                    .asClusterWide();

    public static final ConfigKey<Duration> BACKUP_RETENTION =
            ConfigKey.of(
                    "remote.backup.retention",
                    ConfigType.duration(Duration.ofSeconds(1), Duration.ofDays(365), "1s .. 365d"),
                    "7d",
                    "How long restore points are kept, and with them the records that compaction"
                            + " has removed since. The active controller's value applies.");

    public static final ConfigKey<Boolean> BACKUP_KEEP_DELETED =
            ConfigKey.absent(
                            BackupSettings.KEEP_DELETED,
                            ConfigType.flag(),
                            "Whether restore points keep deleted records and topics until their"
                                + " retention ends or they are purged. The active controller stores"
                                + " its static value for all brokers, unless they have one.")
                    .asClusterWide()
                    .enabledSince(
                            ChangedDefault.BACKUP_KEEPS_DELETED.level(),
                            "Lets restore points undo deletions. [Change your erasure procedures"
                                    + " first.](#restore-points-and-deletions)")
                    .appliedByReader();

    public static final ConfigKey<Duration> BACKUP_COMPACTION_WAIT =
            ConfigKey.of(
                            BackupSettings.COMPACTION_WAIT,
                            ConfigType.duration(
                                    Duration.ofSeconds(5), Duration.ofDays(7), "5s .. 7d"),
                            BackupSettings.COMPACTION_WAIT_DEFAULT,
                            "How long compaction waits for a restore point. Compacted topics are"
                                    + " uploaded at least four times in this period. The active"
                                    + " controller stores its static value for all brokers, unless"
                                    + " they have one.")
                    .asClusterWide();

    static final ConfigKey<Pattern> BACKUP_OFFSETS_EXCLUDE =
            ConfigKey.absent(
                    "remote.backup.connect.offsets.exclude",
                    TopicKeys.NAME_PATTERN,
                    "no topic",
                    "An RE2 expression for the whole names of topics that do not hold Kafka"
                        + " Connect's offsets, although their keys look like them. Restore points"
                        + " need no pause in their writes. The active controller's value applies.");

    /** For elections and restarts, beyond the time that two points take. */
    private static final Duration POINT_GRACE = Duration.ofMinutes(5);

    private TieringKeys() {}

    /** Tests whether the operator has declared that a topic does not hold Connect's offsets. */
    public static Predicate<String> withoutConnectOffsets(Settings settings) {
        Optional<Pattern> names = settings.find(BACKUP_OFFSETS_EXCLUDE);
        return name -> names.isPresent() && names.get().matches(name);
    }

    /** The age from which the newest restore point is stale. */
    public static Duration pointAgeMax(Settings settings) {
        return settings.get(UPLOAD_INTERVAL)
                .plus(settings.get(BACKUP_INTERVAL))
                .multipliedBy(2)
                .plus(POINT_GRACE);
    }

    /**
     * Checks changes of settings.
     *
     * @throws RejectedException INVALID_CONFIG: they turn the backup on without a store
     */
    public static void requireStore(Map<String, Optional<String>> changes, Settings settings) {
        if (changes.getOrDefault(BACKUP_ENABLE.name(), Optional.empty())
                        .filter(Boolean::parseBoolean)
                        .isPresent()
                && settings.find(RemoteKeys.URL).isEmpty()) {
            throw new RejectedException(
                            ErrorCode.INVALID_CONFIG,
                            "remote.backup.enable=true needs an object store: set"
                                    + " remote.storage.url on every node.")
                    .with("name", BACKUP_ENABLE.name());
        }
    }
}
