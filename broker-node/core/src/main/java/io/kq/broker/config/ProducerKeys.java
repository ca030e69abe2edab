package io.kq.broker.config;

import io.kq.metadata.image.ProducerIdRange;
import io.kq.metadata.record.ChangedDefault;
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

    public static final ConfigKey<Boolean> STRICT_RETRIES =
            ConfigKey.absent(
                            ProducerIdRange.STRICT,
                            ConfigType.flag(),
                            "Whether a retry under a producer id that Kafka or an earlier release"
                                + " may have issued must have the original's timestamps. Set it for"
                                + " all brokers with `kq configs`: a node does not start with it in"
                                + " its own settings. Needs `metadata.version` 10.")
                    .asClusterWide()
                    .enabledSince(
                            ChangedDefault.STRICT_RETRIES.level(),
                            "Tells a producer that has moved here from another cluster from an"
                                + " older one with the same id, after step 6. First restart"
                                + " idempotent KafkaJS and Sarama producers, which restamp their"
                                + " retries.")
                    .appliedByReader();

    private ProducerKeys() {}
}
