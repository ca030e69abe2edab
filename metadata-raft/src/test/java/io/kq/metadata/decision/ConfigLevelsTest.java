package io.kq.metadata.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigLevelsTest {

    private static MetadataImage atLevel(int level) {
        return Images.with(
                Images.withBrokers(1),
                new FeatureLevelChanged(FeatureLevel.METADATA, level),
                Images.topic(Images.TOPIC, "t", 1, 1));
    }

    private static Decision<UUID> alter(int level, String key, String value, boolean validateOnly) {
        return ConfigDecisions.alter(
                new AlterTopicConfigs("t", Map.of(key, Optional.of(value)), validateOnly),
                atLevel(level));
    }

    private static void assertNeedsUpgrade(Runnable operation) {
        assertThatThrownBy(operation::run)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UPGRADE_NEEDED));
    }

    @ParameterizedTest
    @CsvSource({
        "group.share.retention.strict.enable, true",
        "producer.retry.strict.enable, true",
        "max.connections.per.ip, 5",
        "max.connections.per.ip.overrides, 10.0.0.1:5",
        "max.connection.creation.rate, 5",
        "listener.name.out.max.connection.creation.rate, 5"
    })
    void newBrokerSettingsNeedLevelTen(String key, String value) {
        assertNeedsUpgrade(() -> ConfigLevels.requireForBroker(key, value, atLevel(9)));
        assertThatCode(() -> ConfigLevels.requireForBroker(key, value, atLevel(10)))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"max.decompressed.message.bytes", "remote.copy.lag.ms", "remote.copy.lag.bytes"})
    void configsOfKafka44NeedLevelNine(String key) {
        assertNeedsUpgrade(() -> alter(8, key, "100", false));
        assertThat(alter(9, key, "100", false).records()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "compression.type, lz4",
        "flush.messages, 1",
        "flush.ms, 1s",
        "unclean.leader.election.enable, true",
        "message.timestamp.before.max.ms, 1d",
        "message.timestamp.after.max.ms, 2h",
        "leader.replication.throttled.replicas, *",
        "follower.replication.throttled.replicas, 0:1",
        "max.message.bytes, 4128769",
        "max.message.bytes, 1023",
    })
    void valueThatAnOlderNodeCannotApplyNeedsLevelThree(String key, String value) {
        assertNeedsUpgrade(() -> alter(2, key, value, false));
        assertNeedsUpgrade(() -> alter(2, key, value, true));
        assertThat(alter(3, key, value, false).records()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "compression.type, producer",
        "message.timestamp.after.max.ms, 1h",
        "compression.zstd.level, 9",
        "unclean.leader.election.enable, false",
        "max.message.bytes, 4128768",
        "max.message.bytes, 1024",
    })
    void valueThatAnOlderNodeAcceptsNeedsNoUpgrade(String key, String value) {
        assertThat(alter(2, key, value, false).records()).hasSize(1);
    }

    @Test
    void largeBrokerDefaultNeedsLevelThree() {
        AlterBrokerConfigs large =
                new AlterBrokerConfigs(-1, Map.of("max.message.bytes", Optional.of("8MiB")), false);
        AlterBrokerConfigs usual =
                new AlterBrokerConfigs(-1, Map.of("max.message.bytes", Optional.of("2MiB")), false);

        assertNeedsUpgrade(() -> ConfigDecisions.alter(large, atLevel(2)));
        assertThat(ConfigDecisions.alter(usual, atLevel(2)).records()).hasSize(1);
        assertThat(ConfigDecisions.alter(large, atLevel(3)).records()).hasSize(1);
    }

    @Test
    void uncleanElectionAsTheClusterDefaultNeedsLevelThree() {
        AlterBrokerConfigs enable =
                new AlterBrokerConfigs(
                        -1, Map.of("unclean.leader.election.enable", Optional.of("TRUE")), false);

        assertNeedsUpgrade(() -> ConfigDecisions.alter(enable, atLevel(2)));
        assertThat(ConfigDecisions.alter(enable, atLevel(3)).records()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"max.message.bytes, 52428801", "retention.bytes, -2"})
    void valueOutsideTheEarlierRangeNeedsLevelSeven(String key, String value) {
        assertNeedsUpgrade(() -> alter(6, key, value, false));
        assertThat(alter(7, key, value, false).records()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "min.insync.replicas, 2",
        "log.cleanup.policy, compact",
        "max.message.bytes, 100MiB",
        "log.retention.bytes, -2"
    })
    void newBrokerDefaultNeedsLevelSeven(String key, String value) {
        AlterBrokerConfigs set = new AlterBrokerConfigs(-1, Map.of(key, Optional.of(value)), false);

        assertNeedsUpgrade(() -> ConfigDecisions.alter(set, atLevel(6)));
        assertThat(ConfigDecisions.alter(set, atLevel(7)).records()).hasSize(1);
    }
}
