package io.kq.broker.config;

import io.kq.metadata.record.FeatureLevel;
import java.time.Duration;

/**
 * The disk of the Raft logs, and what a node does about a faulty one; part of {@link
 * KeyCatalog#ALL}.
 */
public final class DiskKeys {
    public static final ConfigKey<String> METADATA_DIR =
            ConfigKey.absent(
                    "metadata.dir",
                    ConfigType.text(),
                    "the first of `data.dirs`",
                    "The directory of a voter's Raft logs. On a volume of its own, offset commits"
                            + " and transactions do not wait behind records. When it changes, the"
                            + " node moves the logs at its next start.");

    public static final ConfigKey<Boolean> CHECK_CRCS =
            ConfigKey.of(
                    "log.fetch.check.crcs",
                    ConfigType.flag(),
                    "true",
                    "Whether the broker checks the CRCs of a backlog that it sends from the page"
                            + " cache to a Kafka consumer without TLS. With `false` that is left to"
                            + " the consumer's `check.crcs`, which librdkafka turns off by default."
                            + " All other reads of a backlog are always checked.");

    public static final ConfigKey<Boolean> STALL_FENCING =
            ConfigKey.of(
                            "disk.stall.fencing.enable",
                            ConfigType.flag(),
                            "false",
                            "Whether a node with a stalled disk gives up its partitions and Raft"
                                + " groups, turns unready and disconnects its clients, if the other"
                                + " nodes can carry on.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_5,
                            "Fences a node with a [stalled disk](health.md#directory_stalled)");

    public static final ConfigKey<Duration> STALL_TIMEOUT =
            ConfigKey.of(
                    "disk.stall.timeout",
                    ConfigType.duration(Duration.ofSeconds(3), Duration.ofMinutes(10), "3s .. 10m"),
                    "3s",
                    "How long a synced write of one block may take before its disk counts as"
                            + " stalled.");

    public static final ConfigKey<Boolean> SLOW_DEMOTION =
            ConfigKey.of(
                            "disk.slow.demotion.enable",
                            ConfigType.flag(),
                            "false",
                            "Whether a node whose disk is much slower than its peers' loses its"
                                    + " leaderships, and leaves the ISRs that keep"
                                    + " `min.insync.replicas` and two replicas without it.")
                    .enabledSince(
                            FeatureLevel.METADATA_0_5,
                            "Demotes a node with a [slow disk](health.md#directory_slow), from"
                                    + " level 9");

    private DiskKeys() {}
}
