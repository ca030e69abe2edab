package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.share.OffsetReset;
import io.kq.broker.share.ShareGroupConfig;
import io.kq.broker.share.ShareGroupConfig.Backoff;
import io.kq.broker.share.ShareGroupConfig.DeadLetters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShareGroupConfigTest {
    private static Settings node(String... overrides) {
        return ConfigSources.ofNode().read(Optional.empty(), Map.of(), List.of(overrides));
    }

    @Test
    void aGroupWithoutConfigsHasKafkasDefaults() {
        assertThat(LiveShareConfig.parse(Map.of(), node()))
                .isEqualTo(
                        new ShareGroupConfig(
                                45_000,
                                5_000,
                                30_000,
                                5,
                                2_000,
                                false,
                                true,
                                false,
                                new OffsetReset(OffsetReset.Kind.LATEST, Duration.ZERO),
                                new Backoff(Backoff.Mode.OFF, 2_000, 60_000),
                                Optional.empty(),
                                -1,
                                false));
    }

    @Test
    void aGroupsConfigsOverrideTheNodesDefaults() {
        Map<String, String> configs =
                Map.of(
                        "share.delivery.count.limit", "3",
                        "share.isolation.level", "read_committed",
                        "share.auto.offset.reset", "by_duration:PT1H",
                        "share.release.backoff.mode", "fixed",
                        "share.release.backoff.ms", "86400000",
                        "errors.deadletterqueue.topic.name", "dlq.jobs",
                        "errors.deadletterqueue.copy.record.enable", "true");

        ShareGroupConfig config =
                LiveShareConfig.parse(
                        configs,
                        node(
                                "group.share.delivery.count.limit=7",
                                "group.share.record.lock.duration.ms=20000"));

        assertThat(config.deliveryCountLimit()).isEqualTo(3);
        assertThat(config.lockDurationMillis()).isEqualTo(20_000);
        assertThat(config.readCommitted()).isTrue();
        assertThat(config.offsetReset().age()).hasHours(1);
        assertThat(config.backoff())
                .isEqualTo(new Backoff(Backoff.Mode.FIXED, 86_400_000, 86_400_000));
        assertThat(config.deadLetters())
                .contains(new DeadLetters("dlq.jobs", true, false, "dlq.", Optional.empty()));
    }

    @Test
    void limitsThatWereNarrowedLaterApplyToStoredConfigs() {
        Map<String, String> configs =
                Map.of("share.record.lock.duration.ms", "1000", "share.release.backoff.ms", "9000");

        ShareGroupConfig config =
                LiveShareConfig.parse(configs, node("group.share.max.release.backoff.ms=5000"));

        assertThat(config.lockDurationMillis()).isEqualTo(15_000);
        assertThat(config.backoff().maxMillis()).isEqualTo(5_000);
    }

    @Test
    void anEmptyPrefixAllowsAnyDeadLetterTopic() {
        assertThat(
                        ShareGroupKeys.deadLetterPrefix(
                                node("errors.deadletterqueue.topic.name.prefix=")))
                .isEmpty();
        assertThat(
                        ShareGroupKeys.deadLetterPrefix(
                                node("errors.deadletterqueue.topic.name.prefix=dead-")))
                .isEqualTo("dead-");
    }

    @Test
    void aNodeDoesNotStartWithADefaultOutsideItsLimits() {
        assertThatThrownBy(() -> node("group.share.session.timeout.ms=6000"))
                .hasMessageContaining(
                        "group.share.min.session.timeout.ms=45000 is more than"
                                + " group.share.session.timeout.ms=6000");
    }

    @Test
    void aLongLockWaitsForTheUpgradeUnlessTheOperatorAllowedIt() {
        GroupConfig lock = GroupConfig.SHARE_LOCK_DURATION;
        lock.requireApplied("60000", node(), 7);
        lock.requireApplied("60001", node(), 8);
        lock.requireApplied("60001", node("group.share.max.record.lock.duration.ms=90000"), 7);

        assertThatThrownBy(() -> lock.requireApplied("60001", node(), 7))
                .hasMessageContaining("needs metadata.version 8");
    }
}
