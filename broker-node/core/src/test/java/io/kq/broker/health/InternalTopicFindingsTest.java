package io.kq.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.ShareStateTopic;
import io.kq.protocol.config.MinIsr;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InternalTopicFindingsTest {

    private static List<Finding> findings(
            int brokers, String clusterMinIsr, Map<String, String> configs) {
        HandMadeMetadata metadata = new HandMadeMetadata();
        IntStream.rangeClosed(1, brokers).forEach(id -> metadata.broker(id, 9092, 1));
        PartitionState state =
                new PartitionState(List.of(1, 2, 3), List.of(1, 2, 3), List.of(), 1, 0, 0);
        List<MetadataRecord> records =
                List.of(
                        new BrokerConfigChanged(
                                BrokerConfigChanged.ALL, MinIsr.KEY, Optional.of(clusterMinIsr)),
                        new TopicCreated(
                                new UUID(1, 1),
                                ShareStateTopic.NAME,
                                List.of(state),
                                configs,
                                true,
                                1));
        return InternalTopicFindings.of(
                ImageTransition.applyStrictly(metadata.image(), records).after());
    }

    @Test
    void aMinimumAboveTheClustersIsNoted() {
        assertThat(findings(3, "1", Map.of(MinIsr.KEY, "2")))
                .flatMap(Finding::nextSteps)
                .containsExactly(
                        "kq configs --alter --topic __share_group_state --delete-config"
                                + " min.insync.replicas");
        assertThat(findings(3, "1", Map.of())).isEmpty();
    }

    @Test
    void needingEveryReplicaIsNotedIfThereAreMoreBrokers() {
        assertThat(findings(5, "3", Map.of())).hasSize(1);
        assertThat(findings(3, "3", Map.of())).isEmpty();
        assertThat(findings(5, "2", Map.of())).isEmpty();
    }
}
