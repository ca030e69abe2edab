package io.kq.metadata.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.snapshot.SnapshotFile;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No decision gives a controller-only node a replica. Nodes 0 and 1 are such, 2 and 3 brokers. */
class ControllerRoleTest {

    private final PartitionLimits limits = new PartitionLimits(BrokerCapacity.UNLIMITED);
    private final BrokerDecisions brokers = new BrokerDecisions(100);
    private final TopicDecisions topics =
            new TopicDecisions(new TopicDefaults(6, TopicDefaults.BY_BROKERS), limits);
    private final RandomSource random = RandomSource.seeded(1);
    private MetadataImage image = at(FeatureLevel.METADATA_SCALE);
    private long sequence = 1_000;

    private static MetadataImage at(int level) {
        return Images.with(
                Images.withBrokers(2, 3), new FeatureLevelChanged(FeatureLevel.METADATA, level));
    }

    private Turn turn() {
        return new Turn(1_000, ++sequence, random);
    }

    private <T> T apply(Decision<T> decision) {
        image = Images.with(image, decision.records().toArray(MetadataRecord[]::new));
        return decision.reply();
    }

    /** Stops the node if it runs, and starts it in a role. */
    private void start(int id, boolean controllerOnly) {
        long previous =
                image.broker(id).map(BrokerImage::brokerEpoch).orElse(BrokerDecisions.NONE_GONE);
        apply(brokers.fence(id, previous, image, turn()));
        Registration registration =
                new Registration(
                        id,
                        random.nextUuid(),
                        "c",
                        List.of(),
                        "",
                        List.of(),
                        true,
                        OptionalLong.empty(),
                        "test",
                        controllerOnly);
        long epoch = apply(brokers.register(registration, previous, image, turn()));
        apply(brokers.unfence(id, epoch, image, turn()));
    }

    private void startControllers() {
        start(0, true);
        start(1, true);
    }

    private void create(String name, int replicationFactor, List<List<Integer>> assignments) {
        CreateTopic operation =
                new CreateTopic(name, 0, replicationFactor, assignments, Map.of(), false, false);
        apply(topics.create(operation, new ValidatedTopics(), image, turn()));
    }

    private List<PartitionImage> partitions(String topic) {
        return image.topic(topic).orElseThrow().partitions();
    }

    private static RejectedException refusal(Runnable operation) {
        return catchThrowableOfType(RejectedException.class, operation::run);
    }

    @Test
    void placementAndTheDefaultReplicationFactorCountOnlyBrokers() {
        startControllers();
        create("t", 0, List.of());
        apply(topics.addPartitions(new AddPartitions("t", 9, List.of(), false), image));

        assertThat(partitions("t"))
                .hasSize(9)
                .allSatisfy(p -> assertThat(p.replicas()).containsExactlyInAnyOrder(2, 3));
        assertThat(refusal(() -> create("u", 3, List.of())))
                .hasMessageContaining(
                        "only 2 broker(s) are registered. Controller-only nodes host no replicas.");
    }

    @Test
    void explicitAssignmentsAndReassignmentsAreRejected() {
        startControllers();
        create("t", 0, List.of(List.of(2, 3)));
        List<List<Integer>> wrong = List.of(List.of(2, 1));
        AlterReplicas move =
                new AlterReplicas(
                        List.of(
                                new Reassignment(
                                        new TopicPartition("t", 0), Optional.of(wrong.get(0)))),
                        false,
                        false);
        ReassignmentDecisions reassignments = new ReassignmentDecisions(limits);

        assertThat(
                        List.of(
                                refusal(() -> create("u", 0, wrong)),
                                refusal(() ->
                                        topics.addPartitions(
                                                new AddPartitions("t", 2, wrong, false), image)),
                                refusal(() -> reassignments.alter(move, image))))
                .allSatisfy(refusal -> {
                    assertThat(refusal.code()).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
                    assertThat(refusal)
                            .hasMessageContainingAll("node 1, which is controller-only", "[2, 3]");
                });
    }

    @Test
    void theSchemaTopicGrowsOnlyToBrokers() {
        start(0, true);
        create(RegistryRecord.TOPIC, 0, List.of());
        start(1, true);
        assertThat(partitions(RegistryRecord.TOPIC).get(0).replicas())
                .containsExactlyInAnyOrder(2, 3);

        start(1, false);
        assertThat(partitions(RegistryRecord.TOPIC).get(0).replicas())
                .containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void aControllerLimitsThePartitionsOfTheClusterButNotTheReplicas() {
        startControllers();
        limits.report(0, Optional.of(new BrokerCapacity(1, 10)));
        create("t", 0, List.of());

        assertThat(refusal(() -> create("u", 0, List.of())))
                .hasMessageContaining("max.partitions=10");
    }

    @Test
    void onlyANodeWithoutReplicasBecomesControllerOnly() {
        create("t", 0, List.of(List.of(2)));

        assertThat(refusal(() -> start(2, true)).code()).isEqualTo(ErrorCode.BROKER_IN_USE);
        start(3, true);

        assertThat(image.replicaHosts()).extracting(BrokerImage::id).containsExactly(2);
        start(2, false);
        assertThat(partitions("t").get(0).leader()).isEqualTo(2);
    }

    @Test
    void replicasOfARestoredClusterCountBeforeTheirBrokerRegisters() {
        image = Images.with(image, Images.topic(new UUID(5, 5), "t", 1, 2, 7));

        assertThat(refusal(() -> start(7, true)))
                .hasMessageContaining("it has 1 partition replica(s)");
    }

    @Test
    void theRoleNeedsMetadataVersionSix() {
        image = at(FeatureLevel.METADATA_SCALE - 1);

        assertThat(refusal(() -> start(0, true)).code()).isEqualTo(ErrorCode.UPGRADE_NEEDED);
    }

    @Test
    void theRoleSurvivesASnapshot(@TempDir Path directory) throws IOException {
        startControllers();
        Path file = directory.resolve("snapshot");
        SnapshotFile.write(file, image);

        assertThat(SnapshotFile.read(file).replicaHosts())
                .extracting(BrokerImage::id)
                .containsExactly(2, 3);
    }
}
