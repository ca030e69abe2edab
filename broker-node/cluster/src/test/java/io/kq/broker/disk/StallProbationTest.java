package io.kq.broker.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.controller.DiskReport.Condition;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.MetadataRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StallProbationTest {
    private final SimulatedDisks world = new SimulatedDisks(1, 3, 5, true);

    /** Node 0 stalls in the last 6 s of each of four minutes. */
    private double secondsOutAfterFourthStall() {
        world.nodes.get(0).disk = at -> at < 240 && at % 60 >= 54 ? 60 - at % 60 : 0.002;
        var changes = world.runUntil(300);
        assertThat(changes).hasSize(8).last().matches(one -> one.condition() == Condition.HEALTHY);
        return changes.get(7).at() - 240;
    }

    private void createPartition(List<Integer> replicas, List<Integer> isr, int leader) {
        List<Integer> none = List.of();
        var partition =
                new PartitionImage(replicas, isr, none, leader, 0, 0, none, none, none, -1, -1, 0);
        world.apply(
                new MetadataRecord.TopicCreated(
                        new UUID(1, 1),
                        "t",
                        List.of(partition.toState()),
                        Map.of("min.insync.replicas", "2"),
                        false,
                        0));
    }

    @Test
    void redundantNodeStaysOutLonger() {
        createPartition(List.of(0, 1, 2), List.of(1, 2), 1);
        assertThat(secondsOutAfterFourthStall()).isBetween(39.0, 41.0);
    }

    @Test
    void onlyReplicaReturnsSoon() {
        createPartition(List.of(0), List.of(0), PartitionImage.NO_LEADER);
        assertThat(secondsOutAfterFourthStall()).isBetween(4.0, 6.0);
    }

    @Test
    void replicaThatTheMinimumIsrNeedsReturnsSoon() {
        createPartition(List.of(0, 1, 4), List.of(1), 1);
        assertThat(secondsOutAfterFourthStall()).isBetween(4.0, 6.0);
    }

    @Test
    void voterReturnsSoonIfAnotherIsFenced() {
        world.apply(new MetadataRecord.BrokerFenced(1, 1, 0));
        assertThat(secondsOutAfterFourthStall()).isBetween(4.0, 6.0);
    }

    @Test
    void nodeThatNobodyHasFencedReturnsSoon() {
        world.fencesStalled = false;
        assertThat(secondsOutAfterFourthStall()).isBetween(4.0, 6.0);
    }

    @Test
    void secondReplicaToStallWaitsLongerBeforeItEndsTheMinimumIsr() {
        createPartition(List.of(0, 1, 4), List.of(0, 1), 1);
        world.nodes.get(0).disk = world.stalled(5, 13);
        assertThat(world.runUntil(30)).isEmpty();
        world.nodes.get(0).disk = world.stalled(30, 100);
        assertThat(world.runUntil(40)).singleElement().matches(stall -> stall.at() >= 39);
    }

    @Test
    void partitionThatNeedsAllItsReplicasDoesNotDelayTheOthers() {
        createPartition(List.of(0, 1), List.of(0, 1), 1);
        world.nodes.get(0).disk = world.stalled(5, 100);
        assertThat(world.runUntil(9)).hasSize(1);
    }

    @Test
    void overdueWriteHoldsBackTheControllerOnlyWithStallFencing() {
        SimulatedDisks.Node node = world.nodes.get(0);
        node.disk = world.stalled(5, 100);
        world.runUntil(8);
        assertThat(node.reportsBlocked).isTrue();
        world.rules = new DiskRules(false, Duration.ofSeconds(3), false);
        world.runUntil(9);
        assertThat(node.reportsBlocked).isFalse();
    }
}
