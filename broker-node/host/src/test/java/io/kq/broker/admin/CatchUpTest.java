package io.kq.broker.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.census.PartitionCensus;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.metadata.image.PartitionImage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CatchUpTest {

    private static final int NODE = 2;
    private static final List<Integer> REPLICAS = List.of(1, NODE, 3);

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final CatchUp catchUp = new CatchUp(NODE, new PartitionCensus(NODE, metadata::image));

    @BeforeEach
    void isAwayWhileOthersLead() {
        metadata.topic("t", Map.of(), 1, 1);
        metadata.lead("t", 0, 1, REPLICAS, List.of(1, 3));
        metadata.lead("t", 1, 1, REPLICAS, List.of(1, 3));
    }

    @Test
    void missesSomethingUntilAllItsReplicasAreInSync() {
        metadata.lead("t", 0, 1, REPLICAS, REPLICAS);
        assertThat(catchUp.missing()).hasValue("replicas that are not in sync yet: 1");
        metadata.lead("t", 1, 1, REPLICAS, REPLICAS);
        assertThat(catchUp.missing()).isEmpty();
    }

    @Test
    void whatFallsBehindLaterDoesNotCount() {
        metadata.lead("t", 0, 1, REPLICAS, REPLICAS);
        metadata.lead("t", 1, 1, REPLICAS, REPLICAS);
        assertThat(catchUp.missing()).isEmpty();
        metadata.lead("t", 1, 1, REPLICAS, List.of(1, 3));
        assertThat(catchUp.missing()).isEmpty();
    }

    @Test
    void neitherWaitsForPartitionsWithoutALeaderNorForThoseOfOthers() {
        metadata.lead("t", 0, PartitionImage.NO_LEADER, REPLICAS, List.of(1));
        metadata.lead("t", 1, 1, List.of(1, 3), List.of(1));
        assertThat(catchUp.missing()).isEmpty();
    }
}
