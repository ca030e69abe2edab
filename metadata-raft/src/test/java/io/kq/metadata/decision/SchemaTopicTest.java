package io.kq.metadata.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** How the controller keeps the registry's topic from losing records. */
class SchemaTopicTest {

    /** A cluster of these brokers, in which only broker 1 has a replica. */
    private static MetadataImage cluster(int... brokers) {
        MetadataImage image =
                Images.with(
                        Images.withBrokers(brokers),
                        new FeatureLevelChanged(
                                FeatureLevel.METADATA, FeatureLevel.METADATA_SCHEMAS));
        CreateTopic creation =
                SchemaTopic.completed(
                        new CreateTopic(
                                RegistryRecord.TOPIC, 0, 0, List.of(), Map.of(), false, true),
                        image);
        PartitionState state = new PartitionState(List.of(1), List.of(1), List.of(), 1, 0, 0);
        return Images.with(
                image,
                new TopicCreated(
                        Images.TOPIC,
                        creation.name(),
                        List.of(state),
                        creation.configs(),
                        true,
                        1));
    }

    private static TopicImage topic(MetadataImage image) {
        return image.topic(RegistryRecord.TOPIC).orElseThrow();
    }

    private static MetadataImage register(MetadataImage image, int brokerId) {
        Registration registration =
                new Registration(
                        brokerId,
                        new UUID(7, brokerId),
                        "c",
                        List.of(),
                        "",
                        List.of(),
                        false,
                        OptionalLong.empty(),
                        "test",
                        false);
        Decision<Long> decision =
                new BrokerDecisions(100)
                        .register(
                                registration,
                                100 + brokerId,
                                image,
                                new Turn(1_000, 1_000, RandomSource.seeded(1)));
        return Images.with(image, decision.records().toArray(MetadataRecord[]::new));
    }

    @Test
    void theClustersDefaultForUncleanElectionsDoesNotApply() {
        MetadataImage image = cluster(1);
        assertThat(new UncleanElectionPolicy(true).isEnabled(topic(image), image)).isFalse();
    }

    @Test
    void newBrokersGetReplicasUpToThree() {
        MetadataImage image = register(register(register(cluster(1), 2), 3), 4);
        PartitionImage partition = topic(image).partitions().get(0);
        assertThat(partition.problem()).isEmpty();
        assertThat(partition.replicas()).containsExactly(1, 2, 3);
        assertThat(partition.adding()).containsExactly(2, 3);
        assertThat(partition.leader()).isEqualTo(1);
    }

    @Test
    void aRestartDoesNotUndoAnOperatorsAssignment() {
        MetadataImage image =
                Images.with(cluster(1, 2), new MetadataRecord.BrokerFenced(2, 102, 3));
        assertThat(topic(register(image, 2)).partitions().get(0).replicas()).containsExactly(1);
    }
}
