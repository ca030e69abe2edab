package io.kq.broker.health;

import static io.kq.broker.partition.ReplicaCondition.FAILED;
import static io.kq.broker.partition.ReplicaCondition.HALTED;
import static io.kq.broker.partition.ReplicaCondition.OPEN;
import static io.kq.broker.partition.ReplicaCondition.OPENING;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Stores;
import io.kq.broker.census.PartitionCensus;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.partition.ReplicaCondition;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.heap.MemoryPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LocalHealthTest {

    private final HandMadeMetadata metadata = new HandMadeMetadata();

    @Test
    void reportsTheReplicasOfThisNodeThatAreOpeningOrHalted() {
        metadata.topic("t", Map.of(), 1, 1, 1, 1, 2);
        List<ReplicaCondition> byPartition = List.of(OPEN, OPENING, HALTED, FAILED, OPENING);
        LocalHealth health =
                new LocalHealth(
                        1,
                        metadata,
                        Optional::empty,
                        () -> true,
                        List::of,
                        id -> byPartition.get(id.partition()),
                        Map.of(),
                        new PartitionCensus(1, metadata::image),
                        new Stores(MemoryPlan.PROCESS),
                        List::of,
                        List.of(),
                        List.of());

        assertThat(health.report().details())
                .hasValue(
                        new NodeReport.Details(
                                -1, List.of(), Map.of(), 1, List.of(new TopicPartition("t", 2))));
        assertThat(health.readinessBlocker()).hasValue("Broker 1 is still opening 1 log.");
    }
}
