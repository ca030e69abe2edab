package io.kq.mirror.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.request.admin.ConfigEdit;
import io.kq.mirror.source.SourceAdmin;
import io.kq.protocol.config.TopicConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConfigCopyTest {

    private static final SourceAdmin.Configs SOURCE =
            new SourceAdmin.Configs(
                    Map.of(
                            "retention.ms",
                            "604800000",
                            "max.message.bytes",
                            "1048588",
                            "segment.ms",
                            "604800000",
                            "min.insync.replicas",
                            "3",
                            "confluent.tier.enable",
                            "true",
                            "message.format.version",
                            "2.7",
                            "message.timestamp.difference.max.ms",
                            "5000"),
                    Set.of("min.insync.replicas", "confluent.tier.enable"));

    private final ConfigCopy copy =
            ConfigCopy.of(SOURCE, Map.of(TopicConfig.MAX_MESSAGE_BYTES, "1000"));

    @Test
    void theSourcesDefaultsOverrideThisClusters() {
        assertThat(copy.configs())
                .isEqualTo(
                        Map.of(
                                "retention.ms",
                                "604800000",
                                "max.message.bytes",
                                "1048588",
                                "message.timestamp.before.max.ms",
                                "5000",
                                "message.timestamp.after.max.ms",
                                "5000"));
        assertThat(copy.unsupported()).containsExactly("confluent.tier.enable=true");
    }

    @Test
    void configsOfThisClusterAloneAreKept() {
        Map<String, String> current = new HashMap<>(copy.configs());
        current.putAll(
                Map.of(
                        "flush",
                        "fsync",
                        "min.insync.replicas",
                        "1",
                        "segment.ms",
                        "1",
                        "retention.ms",
                        "-1"));
        assertThat(copy.edits(SOURCE, current, false))
                .containsExactly(
                        ConfigEdit.set("retention.ms", "604800000"),
                        ConfigEdit.delete("segment.ms"));
        assertThat(copy.edits(SOURCE, current, true))
                .containsExactly(ConfigEdit.delete("segment.ms"));
    }

    @Test
    void aHoldThatATopicWithJobsNoLongerSetsIsRemoved() {
        String holders = "origin=a@1,hold.ms=5,group=workers";
        SourceAdmin.Configs source =
                new SourceAdmin.Configs(Map.of("share.retention.holders", holders), Set.of());
        Map<String, String> current =
                Map.of("share.retention.holders", holders, "share.retention.hold.ms", "-1");

        assertThat(ConfigCopy.of(source, Map.of()).edits(source, current, false))
                .containsExactly(ConfigEdit.delete("share.retention.hold.ms"));
        assertThat(copy.edits(SOURCE, current, false))
                .doesNotContain(ConfigEdit.delete("share.retention.hold.ms"));
    }

    @Test
    void aPositionWaitsForTheSkipsOfItsPartition() {
        String held = "origin=a@1,hold.ms=5";
        Map<String, String> before = Map.of("share.retention.holders", held);
        Map<String, String> after = Map.of("share.retention.holders", held + ",skipped=1:9");

        assertThat(QueueSync.hasSkips(before, after, 1)).isFalse();
        assertThat(QueueSync.hasSkips(Map.of(), after, 1)).isFalse();
        assertThat(QueueSync.hasSkips(before, after, 0)).isTrue();
        assertThat(QueueSync.hasSkips(after, after, 1)).isTrue();
    }
}
