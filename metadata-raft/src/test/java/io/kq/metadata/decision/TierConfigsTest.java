package io.kq.metadata.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.heap.StoreHeap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TierConfigsTest {

    private static final String ON = "remote.storage.enable=true";

    private TierConfigs rules = new TierConfigs(true, "delete");
    private MetadataImage image =
            Images.with(
                    Images.withBrokers(1),
                    level(FeatureLevel.METADATA_0_3),
                    Images.topic(Images.TOPIC, "t", 2, 1));

    private static MetadataRecord level(int level) {
        return new FeatureLevelChanged(FeatureLevel.METADATA, level);
    }

    private void alter(String... settings) {
        Map<String, Optional<String>> changes = new HashMap<>();
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            changes.put(parts[0], Optional.of(parts[1]));
        }
        Decision<UUID> decision =
                ConfigDecisions.alter(
                        new AlterTopicConfigs("t", changes, false),
                        image,
                        StoreHeap.UNLIMITED,
                        rules);
        image = ImageTransition.applyStrictly(image, decision.records()).after();
    }

    private void assertRejected(String reason, String... settings) {
        assertThatThrownBy(() -> alter(settings))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void needsAStoreAndAnUpgradedCluster() {
        image = Images.with(image, level(FeatureLevel.METADATA_SCALE));
        assertRejected("kq cluster upgrade", ON);
        rules = TierConfigs.NO_STORE;
        assertRejected("remote.storage.url", ON);
        assertThatThrownBy(() -> rules.checkNew(Map.of("remote.storage.enable", "true"), image))
                .hasMessageContaining("remote.storage.url");
    }

    @Test
    void rejectsATopicThatIsOrWasCompacted() {
        alter("cleanup.policy=compact");
        assertRejected("never compacted", ON);
        assertRejected("has been compacted", ON, "cleanup.policy=delete");
        alter("cleanup.policy=delete");
        assertRejected("has been compacted", ON);
    }

    @Test
    void aTieredTopicKeepsItsRules() {
        alter(ON, "retention.ms=10");
        assertRejected("never compacted", "cleanup.policy=compact,delete");
        assertRejected("keeps more than retention.ms=10", "local.retention.ms=11");
        assertRejected("keeps more than retention.ms=10", "local.retention.ms=-1");
        assertRejected(
                "must be -2 or equal", "local.retention.ms=5", "remote.log.copy.disable=true");
        assertRejected("remote.log.delete.on.disable=true", "remote.storage.enable=false");
    }

    @Test
    void turningItOffLeavesATombstone() {
        alter(ON);
        image =
                Images.with(
                        image,
                        new TierChanged(
                                new TierFact.Pointer(
                                        new TopicIdPartition(Images.TOPIC, 1),
                                        TierPointer.initial(9, 0))));

        alter("remote.storage.enable=false", "remote.log.delete.on.disable=true");

        assertThat(image.tiers().pointers()).isEmpty();
        assertThat(image.tiers().tombstones()).containsExactly(new TierId(Images.TOPIC, 9));
    }
}
