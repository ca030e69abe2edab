package io.kq.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.Settings;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.log.LogConfig;
import io.kq.log.retention.RetentionPolicy;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.config.TopicConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicSettingsTest {

    private static Settings read(String... settings) {
        return ConfigSources.ofNode().read(Optional.empty(), Map.of(), List.of(settings));
    }

    private static TopicImage topic(Map<String, String> configs, boolean internal) {
        PartitionImage partition = new PartitionImage(List.of(1), List.of(1), List.of(), 1, 0, 0);
        return new TopicImage(new UUID(1, 1), "t", List.of(partition), configs, internal, 0);
    }

    /** Everything that a partition takes from its topic's configs. */
    private static List<Object> effect(Settings node, TopicImage topic) {
        TopicSettings settings = new TopicSettings(TopicDefaultKeys.values(node));
        return List.of(
                settings.logConfig(topic, MetadataImage.EMPTY),
                settings.retention(topic),
                settings.compaction(topic));
    }

    @ParameterizedTest
    @CsvSource({
        "log.cleanup.policy=compact, cleanup.policy=compact, producer",
        "log.cleaner.min.cleanable.ratio=0.1, min.cleanable.dirty.ratio=0.1, producer",
        "log.cleaner.min.compaction.lag.ms=5, min.compaction.lag.ms=5, producer",
        "log.cleaner.max.compaction.lag.ms=1h, max.compaction.lag.ms=3600000, producer",
        "log.cleaner.delete.retention.ms=5, delete.retention.ms=5, producer",
        "log.roll.ms=5, segment.ms=5, producer",
        "log.roll.hours=2, segment.ms=7200000, producer",
        "log.retention.ms=5, retention.ms=5, producer",
        "log.retention.minutes=2, retention.ms=120000, producer",
        "log.retention.hours=2, retention.ms=7200000, producer",
        "log.retention.hours=-2, retention.ms=-1, producer",
        "log.retention.bytes=5, retention.bytes=5, producer",
        "log.segment.bytes=1MiB, segment.bytes=1048576, producer",
        "message.max.bytes=5000, max.message.bytes=5000, producer",
        "log.flush.interval.messages=1, flush.messages=1, producer",
        "log.flush.interval.ms=5, flush.ms=5, producer",
        "log.flush.scheduler.interval.ms=5, flush.ms=5, producer",
        "compression.type=zstd, compression.type=zstd, ''",
        "compression.gzip.level=1, compression.gzip.level=1, gzip",
        "compression.lz4.level=1, compression.lz4.level=1, lz4",
        "compression.zstd.level=1, compression.zstd.level=1, zstd",
        "log.message.timestamp.type=LogAppendTime, message.timestamp.type=LogAppendTime, producer",
        "log.message.timestamp.before.max.ms=5, message.timestamp.before.max.ms=5, producer",
        "log.message.timestamp.after.max.ms=5, message.timestamp.after.max.ms=5, producer",
    })
    void aDefaultActsLikeTheTopicConfigUnlessTheTopicSetsThat(
            String setting, String config, String codec) {
        String[] pair = config.split("=", 2);
        Map<String, String> base =
                new HashMap<>(
                        Map.of("cleanup.policy", "compact,delete", "compression.type", codec));
        base.remove(pair[0]);
        Map<String, String> same = new HashMap<>(base);
        same.put(pair[0], pair[1]);
        Map<String, String> overriding = new HashMap<>(base);
        overriding.put(pair[0], TopicConfig.require(pair[0]).defaultValue());
        List<Object> unaffected = effect(read(), topic(base, false));

        assertThat(effect(read(setting), topic(base, false)))
                .isEqualTo(effect(read(), topic(same, false)))
                .isNotEqualTo(unaffected);
        assertThat(effect(read(setting), topic(overriding, false))).isEqualTo(unaffected);
        assertThat(effect(read(setting), topic(base, true))).as("internal").isEqualTo(unaffected);
    }

    @Test
    void withoutSettingsATopicHasKafkasDefaults() {
        assertThat(effect(read(), topic(Map.of(), false)))
                .containsExactly(
                        LogConfig.defaults(),
                        new RetentionPolicy(604_800_000, -1),
                        Optional.empty());
    }

    @Test
    void theFinerUnitWinsWhereverItIsSet() {
        assertThat(retention(read("log.retention.ms=5", "log.retention.minutes=6"))).isEqualTo("5");
        assertThat(retention(read("log.retention.minutes=6", "log.retention.hours=7")))
                .isEqualTo("360000");
        Settings mixed =
                ConfigSources.ofNode()
                        .read(
                                Optional.empty(),
                                Map.of("KQ_CONF_LOG_RETENTION_MS", "5"),
                                List.of("log.retention.hours=7"));
        assertThat(retention(mixed)).isEqualTo("5");

        LiveSettings live = new LiveSettings(read("log.retention.hours=1"));
        live.set(Map.of("log.retention", "1s"), Map.of());
        assertThat(retention(live.now())).isEqualTo("1000");
        live.set(Map.of(), Map.of());
        assertThat(retention(live.now())).isEqualTo("3600000");
    }

    private static String retention(Settings settings) {
        return TopicDefaultKeys.values(settings).getOrDefault(TopicConfig.RETENTION_MS, "");
    }

    @Test
    void aBatchLimitAboveKqsOwnActsAsThat() {
        TopicImage topic = topic(Map.of("max.message.bytes", "2147483647"), false);

        assertThat(TopicSettings.BUILT_IN.logConfig(topic, MetadataImage.EMPTY).messageBytesMax())
                .isEqualTo(MessageLimits.BATCH_BYTES_MAX);
    }

    @Test
    void invalidDefaultsAreRejected() {
        assertThatThrownBy(() -> read("compression.type=none"))
                .hasMessageContaining("compression.type=none is not a valid value");
        assertThatThrownBy(() -> read("log.roll.hours=9223372036854775807"))
                .hasMessageContaining("out of range");
        assertThatThrownBy(() ->
                        read(
                                "log.cleaner.min.compaction.lag.ms=2",
                                "log.cleaner.max.compaction.lag.ms=1"))
                .hasMessageContaining("=2 is more than log.cleaner.max.compaction.lag.ms=1");
    }
}
