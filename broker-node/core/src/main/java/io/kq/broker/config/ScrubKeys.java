package io.kq.broker.config;

import java.time.Duration;

/** The background check of replicas; part of {@link KeyCatalog#ALL}. */
public final class ScrubKeys {

    public static final ConfigKey<Duration> INTERVAL =
            ConfigKey.of(
                    "log.scrub.interval",
                    ConfigType.duration(Duration.ofSeconds(1), Duration.ofDays(365), "1s .. 365d"),
                    "7d",
                    "The pause between two passes of the scrubber, which checks every replica for"
                            + " damage.");

    public static final ConfigKey<Long> RATE =
            ConfigKey.of(
                    "log.scrub.bytes.per.second",
                    ConfigType.bytes(0, Long.MAX_VALUE, "at least 0"),
                    "8MiB",
                    "How fast the scrubber reads, over all data directories. 0 turns it off.");

    private ScrubKeys() {}
}
