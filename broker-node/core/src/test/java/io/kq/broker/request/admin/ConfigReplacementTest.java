package io.kq.broker.request.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which configs Kafka's AlterConfigs deletes because it does not name them. */
class ConfigReplacementTest {

    /** The live settings in the upgrade notes' table of defaults. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "offsets.eviction.enable",
                "group.consumer.offset.reset.enable",
                "max.store.bytes",
                "disk.stall.fencing.enable",
                "disk.slow.demotion.enable",
                "group.share.retention.hold.ms",
                "group.share.retention.strict.enable",
                "producer.retry.strict.enable",
                "remote.backup.keep.deleted"
            })
    void anOptInOfAnUpgradedClusterChangesOnlyIfItIsNamed(String name) {
        assertThat(ConfigAdmin.replacement(ConfigResource.Type.BROKER, List.of()))
                .contains(ConfigEdit.delete("log.roll.ms"))
                .doesNotContain(ConfigEdit.delete(name));

        ConfigEdit named = ConfigEdit.set(name, "1");
        assertThat(ConfigAdmin.replacement(ConfigResource.Type.BROKER, List.of(named)))
                .contains(named);
    }

    @Test
    void aTopicKeepsItsHoldOnJobs() {
        assertThat(ConfigAdmin.replacement(ConfigResource.Type.TOPIC, List.of()))
                .contains(ConfigEdit.delete("retention.ms"))
                .doesNotContain(ConfigEdit.delete("share.retention.hold.ms"));
    }
}
