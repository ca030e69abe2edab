package io.kq.broker.config;

import java.time.Duration;

/** Settings for idempotent producers; part of {@link KeyCatalog#ALL}. */
public final class ProducerKeys {

    public static final ConfigKey<Duration> PRODUCER_ID_EXPIRATION =
            ConfigKey.of(
                    "producer.id.expiration.ms",
                    ConfigType.duration(Duration.ofSeconds(1), Duration.ofDays(365), "1s .. 365d"),
                    "1d",
                    "How long a partition remembers an idempotent producer that sends nothing. Keep"
                            + " it above the producers' delivery timeout, or a retry can be"
                            + " appended twice.");

    private ProducerKeys() {}
}
