package io.kq.broker.request.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerRegistered;
import io.kq.metadata.record.MetadataRecord.BrokerUnfenced;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Node 0 is controller-only. Brokers 1 and 2 share a rack, and 3 has its own. */
class ReplicaStandInsTest {

    private final ReplicaStandIns standIns = new ReplicaStandIns(cluster());

    private static MetadataImage cluster() {
        List<MetadataRecord> records = new ArrayList<>();
        for (int id = 0; id < 4; id++) {
            records.add(
                    new BrokerRegistered(
                            id,
                            new UUID(1, id),
                            1,
                            List.of(),
                            id == 3 ? "b" : "a",
                            List.of(),
                            true,
                            "test",
                            1,
                            id == 0));
            records.add(new BrokerUnfenced(id, 1, 1));
        }
        return ImageTransition.applyStrictly(MetadataImage.EMPTY, records).after();
    }

    @Test
    void prefersACurrentReplicaAndThenAnotherRack() {
        assertThat(standIns.replace(List.of(1, 0), List.of(1))).containsExactly(1, 3);
        assertThat(standIns.replace(List.of(0, 1), List.of(1, 2))).containsExactly(2, 1);
    }

    @Test
    void spreadsThePartitionsOfOneRequest() {
        assertThat(standIns.forNew(List.of(List.of(0), List.of(0), List.of(0))))
                .containsExactly(List.of(1), List.of(2), List.of(3));
    }

    @Test
    void leavesValidAndUnfixableAssignmentsUnchanged() {
        List<List<Integer>> assignments =
                List.of(List.of(2, 1), List.of(0, 1, 2, 3), List.of(0, 0), List.of(9));

        assertThat(standIns.forNew(assignments)).isEqualTo(assignments);
    }
}
