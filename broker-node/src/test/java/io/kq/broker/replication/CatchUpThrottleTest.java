package io.kq.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionMove;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.MoveReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CatchUpThrottleTest {

    private static final UUID TOPIC = new UUID(1, 1);

    private final List<Long> rates = new ArrayList<>();

    /** Broker 0 leads a partition that is moving from broker 1 to broker 2. */
    private static MetadataImage image(boolean byBalancer) {
        PartitionState moving =
                new PartitionState(
                        List.of(0, 2, 1),
                        List.of(0, 1),
                        List.of(),
                        0,
                        0,
                        0,
                        List.of(2),
                        List.of(1),
                        List.of(),
                        0);
        PartitionMove move =
                new PartitionMove(
                        new TopicIdPartition(TOPIC, 0),
                        List.of(0, 1),
                        List.of(0, 2),
                        MoveReason.REPLICA_COUNT,
                        "",
                        1);
        return ImageRecords.restore(
                List.of(
                        new TopicCreated(TOPIC, "t", List.of(moving), Map.of(), false, 0),
                        new BalancerRunChanged(
                                new BalancerRun(
                                        true, 0, byBalancer ? List.of(move) : List.of(), 0, 0))),
                1,
                1);
    }

    private long rate(int nodeId, boolean byBalancer, long catchUpRate, long balancerRate) {
        CatchUpThrottle throttle = new CatchUpThrottle(nodeId, rates::add);
        throttle.configure(catchUpRate, balancerRate);
        throttle.onImage(image(byBalancer));
        return rates.get(rates.size() - 1);
    }

    @Test
    void theLeaderOfABalancingMoveUsesTheLowerRate() {
        assertThat(rate(0, true, 0, 50)).isEqualTo(50);
        assertThat(rate(0, true, 80, 50)).isEqualTo(50);
        assertThat(rate(0, true, 20, 50)).isEqualTo(20);
        assertThat(rate(0, true, 20, 0)).isEqualTo(20);
    }

    @Test
    void otherNodesAndOtherReassignmentsAreNotSlowed() {
        assertThat(rate(1, true, 0, 50)).isZero();
        assertThat(rate(0, false, 0, 50)).isZero();
    }
}
