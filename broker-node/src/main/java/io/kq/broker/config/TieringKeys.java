package io.kq.broker.config;

import java.time.Duration;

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

    public static final ConfigKey<Duration> DELETE_DELAY =
            ConfigKey.of(
                    "remote.delete.delay",
                    ConfigType.duration(Duration.ofMillis(100), Duration.ofDays(7), "100ms .. 7d"),
                    "5m",
                    "How long objects stay after their records or their topic were deleted, so that"
                            + " reads and uploads in progress can end.");

    public static final ConfigKey<Duration> BACKUP_INTERVAL =
            ConfigKey.of(
                    "remote.backup.interval",
                    ConfigType.duration(Duration.ofMillis(100), Duration.ofDays(7), "100ms .. 7d"),
                    "1m",
                    "How often the active controller uploads a metadata backup to the store, and so"
                        + " how old a restored group's offsets can be. Changes of topics, configs,"
                        + " ACLs, users and schemas are uploaded within about 5 seconds.");

    private TieringKeys() {}
}
