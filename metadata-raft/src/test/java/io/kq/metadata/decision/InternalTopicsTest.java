package io.kq.metadata.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.UpgradeMetadata.Reader;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.config.MinIsr;
import io.kq.protocol.schema.RegistryRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Internal topics follow the cluster's availability and durability. It has five brokers. */
class InternalTopicsTest {

    private static final String STATE = ShareStateTopic.NAME;

    private MetadataImage image =
            Images.with(
                    Images.withBrokers(1, 2, 3, 4, 5),
                    new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_3));

    private void apply(Decision<?> decision) {
        image = ImageTransition.applyStrictly(image, decision.records()).after();
    }

    private void createDegraded(String name, int minIsr) {
        PartitionState degraded =
                new PartitionState(List.of(1, 2, 3), List.of(1), List.of(2), 1, 5, 9);
        image =
                Images.with(
                        image,
                        new TopicCreated(
                                Images.TOPIC,
                                name,
                                List.of(degraded),
                                Map.of(MinIsr.KEY, Integer.toString(minIsr)),
                                true,
                                1));
    }

    private void alter(String name, String key, String value) {
        apply(
                ConfigDecisions.alter(
                        new AlterTopicConfigs(name, Map.of(key, Optional.of(value)), false),
                        image));
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "2, 0", "2, 3", "3, 1"})
    void theUpgradeKeepsAMinIsrThatTheOperatorMayHaveChosen(int own, int ofCluster) {
        apply(ConfigDecisions.storeStaticMinIsr(ofCluster, image));
        createDegraded(STATE, own);
        Map<Integer, Reader> readers = new HashMap<>();
        image.allBrokers()
                .forEach(broker ->
                        readers.put(
                                broker.id(),
                                new Reader(broker.incarnationId(), FeatureLevel.METADATA_0_4)));

        apply(ClusterDecisions.upgrade(readers, image));

        TopicImage topic = image.topic(STATE).orElseThrow();
        assertThat(topic.minIsr()).isEqualTo(own);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 3", "1, 1, 3", "4, 2, 4", "0, 3, 5", "7, 4, 5"})
    void theyGetEnoughReplicasForTheClustersDefaults(
            int replicationFactor, int minIsr, int expected) {
        apply(ConfigDecisions.storeStaticMinIsr(minIsr, image));
        for (String name : List.of(STATE, OffsetsTopic.NAME, RegistryRecord.TOPIC)) {
            CreateTopic asked = new CreateTopic(name, 0, 0, List.of(), Map.of(), false, true);
            assertThat(
                            InternalTopics.completed(
                                            asked, new TopicDefaults(1, replicationFactor), image)
                                    .replicationFactor())
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {STATE, OffsetsTopic.NAME, RegistryRecord.TOPIC})
    void theirMinIsrCanChangeAndTheirCleanupCannot(String name) {
        createDegraded(name, 2);
        alter(name, MinIsr.KEY, "1");
        assertThat(image.topic(name).orElseThrow().minIsr()).isOne();
        assertThatThrownBy(() -> alter(name, "cleanup.policy", "delete"))
                .hasMessageContaining("only its min.insync.replicas");
    }
}
